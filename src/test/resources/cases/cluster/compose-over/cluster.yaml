cluster: shop
nodes:
  n1: { ssh: root@10.1.0.5 }
  n2: { ssh: root@10.1.0.6 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: n1 }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip:   { type: vip, over: data, network: lan, address: 10.1.0.30 }
  app: { type: compose, file: compose.yaml, over: ip }
  b: { type: compose, file: compose.yaml, over: [data, ip], address: 10.1.0.31 }
  c: { type: compose, file: compose.yaml, over: data, jobs: [migrate] }
