cluster: nas
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1, mtu: "9000" }
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: n1 }
  vg: { type: vg, over: r0 }
  lv: { type: lv, over: vg, size: 1G }
  disk: { type: lv, over: vg, size: 1G }
  data: { type: ext4, over: lv, mount: /srv/data }
  ip: { type: vip, over: r0, network: lan, address: 10.1.0.30/24 }
  ip2: { type: vip, over: r0, network: lan, address: 10.1.0.31/24 }
  a: { type: nfs, over: [data, ip], clients: 10.1.0.0/24, versions: [3, 4], fsid: 7 }
  b: { type: nfs, over: [data, ip], clients: 10.1.0.0/24, fsid: 7 }
  c: { type: nfs, over: [data, ip], clients: 10.1.0.0/24, versions: [3] }
  d: { type: nfs, over: [data, ip2], clients: 10.1.0.0/24, versions: [3, 4] }
