cluster: routed
nodes:
  a: { ssh: root@10.1.0.5 }
  b: { ssh: root@10.1.0.6 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0:    { type: drbd, over: /dev/disk/by-id/virtio-data }
  data:  { type: ext4, over: r0, mount: /srv/data }
  wide:  { type: vip, over: data, address: 192.0.2.77/24, route: { run: set, check: get } }
  near:  { type: vip, over: data, address: 10.1.0.30, route: { run: set, check: " " } }
  plain: { type: vip, over: data, network: lan, address: 10.1.0.31, packages: [curl] }
  web:   { type: service, nodes: [a, b], unit: nginx }
  vrrp:  { type: vip, over: web, address: 192.0.2.78, route: { run: set, check: get } }
