cluster: shop
nodes:
  n1: { ssh: root@10.1.0.5 }
  n2: { ssh: root@10.1.0.6 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: n1 }
  data: { type: ext4, over: r0, mount: /srv/data }
  a: { type: compose, file: compose.yaml, over: data, address: 10.1.0.30, ready: 80 }
  b: { type: compose, file: compose.yaml, over: [data, a], address: 10.1.0.31, ready: "http://localhost:8080/" }
  c: { type: compose, file: compose.yaml, over: [data, b-ip] }
  d: { type: compose, file: compose.yaml, over: data }
  proxy: { type: service, unit: nginx, over: a, ready: 8080 }
