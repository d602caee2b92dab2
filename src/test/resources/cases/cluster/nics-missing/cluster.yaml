cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: { a: eno2 } }
  clients: { subnet: 10.2.0.0/24, interface: eth2, nodes: [a], bridge: br0 }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: a }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip: { type: vip, over: data, network: clients, address: 10.2.0.30/24 }
  web: { type: lxc, over: data, image: debian/13, network: clients, address: 10.2.0.31/24 }
