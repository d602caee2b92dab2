cluster: enc
nodes:
  n1: { ssh: root@192.168.10.11 }
  n2: { ssh: root@192.168.10.12 }
  n3: { ssh: root@192.168.10.13 }
networks:
  office: { subnet: 192.168.10.0/24, interface: eth0 }
layers:
  crypt: { type: luks, over: /dev/disk/by-id/virtio-projects, nodes: [n1, n2], unlock: tpm }
  r0: { type: drbd, over: crypt, network: office, prefer: n1 }
  data: { type: ext4, over: r0, mount: /srv/data }
  archive-r: { type: drbd, over: /dev/disk/by-id/virtio-archive, nodes: [n1, n2], network: office, prefer: n1 }
  vault: { type: luks, over: archive-r, unlock: tang, tang: n3 }
  files: { type: ext4, over: vault, mount: /srv/files }
