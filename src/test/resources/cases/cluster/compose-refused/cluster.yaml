cluster: shop
nodes:
  n1: { ssh: root@10.1.0.5 }
  n2: { ssh: root@10.1.0.6 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: n1 }
  data: { type: ext4, over: r0, mount: /srv/data }
  app: { type: compose, file: compose.yaml, over: data }
  b: { type: compose, file: b.yaml, over: data }
  c: { type: compose, file: c.yaml, over: data }
  d: { type: compose, file: d.yaml, over: data }
