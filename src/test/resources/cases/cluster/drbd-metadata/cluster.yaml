cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/24, interface: eth1 }
layers:
  vg0: { type: vg, over: /dev/disk/by-id/d0 }
  one: { type: lv, over: vg0, size: 1G }
  two: { type: lv, over: vg0, size: 4M }
  r0: { type: drbd, over: one, metadata: two, resync-snapshot: true }
  r1: { type: drbd, over: /dev/disk/by-id/d1, metadata: two }
  r2: { type: drbd, over: /dev/disk/by-id/d2, metadata: /dev/disk/by-id/d2 }
  r3: { type: drbd, over: /dev/disk/by-id/d3, metadata: { a: /dev/disk/by-id/d3-part1 } }
  r4: { type: drbd, over: /dev/disk/by-id/d4, metadata: r4 }
  r5: { type: drbd, over: /dev/disk/by-id/d5, metadata: nothing }
