cluster: rented
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
layers:
  vg0:  { type: vg, existing: true }
  disk: { type: lv, over: vg0, size: 50% }
  r0:   { type: drbd, over: disk }
  data: { type: ext4, over: r0, mount: /srv/data }
  d2:   { type: lv, over: vg0, size: 1G, on: /dev/disk/by-id/virtio-a }
  r1:   { type: drbd, over: d2 }
  up:   { type: vg, existing: true, over: r1 }
  none: { type: vg, existing: false }
