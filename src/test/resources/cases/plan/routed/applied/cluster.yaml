cluster: test-routed
nodes:
  a1: { ssh: root@198.51.100.5, address: 10.0.254.1 }
  a2: { ssh: root@198.51.100.6, address: 10.0.254.2 }
  dr: { ssh: root@203.0.113.9 }
networks:
  lan:         { subnet: 198.51.100.0/24, interface: eth0, gateway: 198.51.100.1, nodes: [a1, a2] }
  replication: { subnet: 10.0.254.0/24, interface: eth1, nodes: [a1, a2] }
  drlan:       { subnet: 203.0.113.0/24, interface: eth0, gateway: 203.0.113.1, nodes: [dr] }
  wan:
    subnet: 10.99.0.0/24
    interface: wan0
    wireguard: { port: 51820, address: { a1: 10.99.0.1, a2: 10.99.0.2, dr: 10.99.0.3 } }
layers:
  crypt: { type: luks, over: /dev/disk/by-id/virtio-data }
  r0:   { type: drbd, over: crypt, nodes: [a1, a2, dr], prefer: a1, address: 10.99.0.30, protocol: { dr: A }, link: { dr: wan }, rate: { dr: 8M }, max-lag: 20s }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip:
    type: vip
    over: data
    network: { a1: lan, a2: lan, dr: drlan }
    address: { a1: 198.51.100.30, a2: 198.51.100.30, dr: 203.0.113.30 }
  log:  { type: service, over: [data, ip], unit: log.service, ready: 7000 }
firewall: true
lab:
  system: debian/13
  memory: 768M
  disks: { data: 128M }
