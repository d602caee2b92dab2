cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
  far: { ssh: root@10.2.0.5 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: { a: eno2, b: enp3s0f1 } }
  lan: { subnet: 10.1.0.0/24, interface: eth0, nodes: [a, b], bridge: br0 }
  office: { subnet: 10.2.0.0/24, interface: eth0, nodes: [far], bridge: br0 }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, nodes: [a, b], prefer: a }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip: { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
