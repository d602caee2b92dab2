cluster: pair
nodes:
  a: { ssh: root@10.1.0.5 }
  b: { ssh: root@10.1.0.6 }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-data, max-lag: 5m }
