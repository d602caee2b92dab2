# A1: containers in a thin pool on stacked DRBD resources, on a cached volume. Snapshots below DRBD cover all containers, and
# snapshots above it one container. Manual: docs/reference-systems.md
#
# The design starts with one server and placeholder peers, and this file is its final state. To begin with one server, see
# docs/recipes/one-server.md. The installer has created md0 and VG1; a0-install.sh does that in the lab.
cluster: testcase3

nodes:
  livenode5: { ssh: root@10.1.0.35, address: 10.1.1.35 }
  livenode6: { ssh: root@10.1.0.36, address: 10.1.1.36 }
  livenode7: { ssh: root@10.1.0.37, address: 10.1.1.37 }

networks:
  intn: { subnet: 10.1.1.0/24, interface: eth1 }
  lan:  { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }

layers:
  sdc1:     { type: partition, over: /dev/disk/by-id/virtio-ssd1 }
  sdd1:     { type: partition, over: /dev/disk/by-id/virtio-ssd2 }
  md0:      { type: raid1, existing: true, over: [/dev/disk/by-id/virtio-hdd1, /dev/disk/by-id/virtio-hdd2] }
  md1:      { type: raid1, over: [sdc1, sdd1] }
  VG1:      { type: vg, existing: true, over: [md0, md1] }
  cachedlv: { type: lv, over: VG1, on: md0, size: 3G, cache: { on: md1, size: 256M, mode: writethrough } }
  DRBDVG:   { type: vg, over: cachedlv }
  DRBDpool: { type: thinpool, over: DRBDVG, size: 2560M }
  DRBDLV1:  { type: thin, over: DRBDpool, size: 1536M, snapshots: { every: 1d, keep: 2 } }
  r0:       { type: drbd, over: DRBDLV1, nodes: [livenode5, livenode6], prefer: livenode5 }
  r0-U:     { type: drbd, over: { livenode5: r0, livenode6: r0, livenode7: DRBDLV1 }, prefer: livenode5, address: 10.1.1.30, protocol: A }
  DRBDVG2:  { type: vg, over: r0-U }
  VPSthinpool:     { type: thinpool, over: DRBDVG2, size: 50%, metadata: 16M, autoextend: { at: 50%, by: 10% } }
  my-container-lv: { type: thin, over: VPSthinpool, size: 500M }
  my-container:    { type: lxc, over: my-container-lv, image: debian/13, network: lan, address: 10.1.0.41/24 }

failover: manual

lab:
  memory: 1G
  disks: { hdd1: 5G, hdd2: 5G, ssd1: 512M, ssd2: 512M }
