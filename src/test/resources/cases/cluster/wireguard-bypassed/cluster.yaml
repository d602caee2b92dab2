cluster: c
nodes:
  a: { ssh: root@198.51.100.5, address: 10.0.254.1 }
  b: { ssh: root@198.51.100.6, address: 10.0.254.2 }
  c: { ssh: root@203.0.113.9, address: 10.99.0.3 }
networks:
  replication: { subnet: 10.0.254.0/24, interface: eth1, nodes: [a, b] }
  wan: { subnet: 10.99.0.0/24, interface: wan0, wireguard: { port: 51820, address: { a: 10.99.0.1, b: 10.99.0.2 } } }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, address: 10.0.254.30 }
