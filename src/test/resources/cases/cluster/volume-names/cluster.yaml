cluster: erp
nodes:
  node1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  node2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }
layers:
  md0: { type: raid1, over: [/dev/disk/by-id/virtio-a, /dev/disk/by-id/virtio-b] }
  d7: { type: raid1, over: [/dev/disk/by-id/virtio-c, /dev/disk/by-id/virtio-d] }
  a-name-that-is-a-bit-too-long: { type: raid1, over: [/dev/disk/by-id/virtio-e, /dev/disk/by-id/virtio-f] }
  cairn-d7: { type: raid1, over: [/dev/disk/by-id/virtio-k, /dev/disk/by-id/virtio-l] }
  mapper: { type: vg, over: /dev/disk/by-id/virtio-g }
  sda: { type: vg, over: /dev/disk/by-id/virtio-h }
  VG1: { type: vg, over: /dev/disk/by-id/virtio-i }
  snapshot1: { type: lv, over: VG1, size: 1G }
  pvmove: { type: lv, over: VG1, size: 1G }
  pool_tdata: { type: thinpool, over: VG1, size: 1G }
  a_vorigin_b: { type: thin, over: pool, size: 1G }
  pool: { type: thinpool, over: VG1, size: 1G }
  pool.old: { type: lv, over: VG1, size: 1G }
  two--dashes: { type: lv, over: VG1, size: 1G }
  VG-------------------------------------: { type: vg, over: /dev/disk/by-id/virtio-j }
  lv-------------------------------------: { type: lv, over: VG-------------------------------------, size: 1G }
