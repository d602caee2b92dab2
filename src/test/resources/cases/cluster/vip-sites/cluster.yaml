cluster: dr
nodes:
  a1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  a2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
  dr: { ssh: root@10.2.0.5, address: 10.0.254.3 }
networks:
  replication: { subnet: 10.0.254.0/24, interface: eth1 }
  lan:   { subnet: 10.1.0.0/24, interface: eth0, nodes: [a1, a2] }
  drlan: { subnet: 10.2.0.0/25, interface: eno1, nodes: [dr] }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [a1, a2, dr], address: 10.0.254.30 }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip:
    type: vip
    over: data
    network: { a1: lan, a2: lan, dr: drlan }
    address: { a1: 10.1.0.30/24, a2: 10.1.0.30, dr: 10.2.0.30 }
  nfs:  { type: nfs, over: [data, ip], clients: [10.1.0.0/24] }
  one:  { type: vip, over: data, network: lan, address: 10.1.0.31 }
  few:  { type: vip, over: data, network: { a1: lan, dr: drlan }, address: { a1: 10.1.0.32, a2: 10.1.0.32, dr: 10.2.0.32 } }
  out:  { type: vip, over: data, network: { a1: lan, a2: lan, dr: drlan }, address: 10.1.0.33 }
  typo: { type: vip, over: data, network: { a1: lan, a2: lan, dx: drlan }, address: { a1: nothing } }
