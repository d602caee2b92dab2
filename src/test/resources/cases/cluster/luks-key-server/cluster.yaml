cluster: enc
nodes:
  n1: { ssh: root@10.1.0.5 }
layers:
  a: { type: luks, over: /dev/disk/by-id/virtio-a, unlock: tang }
  b: { type: luks, over: /dev/disk/by-id/virtio-b, unlock: tang, tang: n1 }
  c: { type: luks, over: /dev/disk/by-id/virtio-c, unlock: tang, tang: n9 }
  d: { type: luks, over: /dev/disk/by-id/virtio-d, tang: "http://tang.example.com" }
  e: { type: luks, over: /dev/disk/by-id/virtio-e, unlock: tang, tang: "http://tang.example.com" }
