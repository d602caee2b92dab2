cluster: snaps
nodes:
  node1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  node2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  vg0:   { type: vg, over: /dev/disk/by-id/virtio-store1 }
  pool:  { type: thinpool, over: vg0, size: 80% }
  low:   { type: thin, over: pool, size: 4G, snapshots: { every: 1h, keep: 24 } }
  r0:    { type: drbd, over: { node1: low, node2: /dev/disk/by-id/virtio-store2 }, prefer: node1 }
  files: { type: ext4, over: r0, mount: /srv/files }
  web:   { type: lxc, over: files, image: debian/13, snapshots: { every: 1h, keep: 24 } }
  under: { type: thin, over: pool, size: 4G, snapshots: { every: 1h, keep: 24 } }
  vg1:   { type: vg, over: under }
  alike: { type: thin, over: pool, size: 4G, snapshots: { every: 1h, keep: 24 } }
  r1:    { type: drbd, over: alike }
  bare:  { type: thin, over: pool, size: 4G, snapshots: { every: 1h, keep: 24 } }
  r2:    { type: drbd, over: bare, metadata: /dev/disk/by-id/virtio-meta }
