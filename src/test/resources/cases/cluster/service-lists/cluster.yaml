cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: a }
  data: { type: ext4, over: r0, mount: /var/lib/mysql }
  ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
  db:   { type: service, over: [data, ip], unit: mariadb, ready: mariadb-admin ping }
  smb:  { type: service, over: [data, ip], unit: [smbd, nmbd], ready: [445, 139] }
  r1:   { type: drbd, over: /dev/disk/by-id/virtio-b, primaries: 2 }
  vm:   { type: kvm, over: r1, image: debian/13, memory: 1G }
