cluster: enc
adopt: true
nodes:
  n1: { ssh: root@10.1.0.5 }
layers:
  crypt: { type: luks, over: /dev/disk/by-id/virtio-a }
