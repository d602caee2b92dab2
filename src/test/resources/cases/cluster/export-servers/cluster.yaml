cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: a }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
  r1:   { type: drbd, over: /dev/disk/by-id/virtio-b, prefer: b }
  more: { type: ext4, over: r1, mount: /srv/more }
  ip2:  { type: vip, over: more, network: lan, address: 10.1.0.31/24 }
  home: { type: nfs, over: [data, ip], clients: [10.1.0.0/24] }
  work: { type: nfs, over: [more, ip2], clients: [10.1.0.0/24] }
  docs: { type: smb, over: [data, ip], users: [accounting] }
  smb:  { type: service, over: [data, ip], unit: smbd }
