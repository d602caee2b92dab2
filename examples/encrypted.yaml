# Two encrypted file systems: one below DRBD that each server's TPM unlocks, and one above DRBD that needs Tang at boot.
# After the first apply, write down what `cairn luks key crypt` and `cairn luks key vault` show.
cluster: encrypted

nodes:
  node1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  node2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
  keys:  { ssh: root@10.1.0.7 }

networks:
  replication: { subnet: 10.0.254.0/29, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  crypt: { type: luks, over: /dev/disk/by-id/virtio-projects, nodes: [node1, node2], unlock: tpm }
  r0:    { type: drbd, over: crypt, prefer: node1 }
  data:  { type: ext4, over: r0, mount: /srv/data }

  part:  { type: partition, over: /dev/disk/by-id/virtio-archive, nodes: [node1, node2], size: 64M }
  r1:    { type: drbd, over: part, prefer: node1 }
  vault: { type: luks, over: r1, unlock: tang, tang: keys }
  files: { type: ext4, over: vault, mount: /srv/files }

lab:
  memory: 768M
  disks: { projects: 64M, archive: 128M }
