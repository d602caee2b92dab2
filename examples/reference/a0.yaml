# A0: three servers that boot from a volume group on mirrored hard disks. A volume in that group is cached on mirrored SSDs,
# and holds a thin pool with containers and a DRBD resource on all three servers. Manual: docs/reference-systems.md
#
# The installer has created md0 and VG1; a0-install.sh does that in the lab. Cairn adds md1, and leaves the system's volumes unchanged.
cluster: live

nodes:
  livenode1: { ssh: root@10.1.0.31, address: 10.1.1.31 }
  livenode2: { ssh: root@10.1.0.32, address: 10.1.1.32 }
  livenode3: { ssh: root@10.1.0.33, address: 10.1.1.33 }

networks:
  intn: { subnet: 10.1.1.0/24, interface: eth1 }
  lan:  { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }

layers:
  md0:      { type: raid1, existing: true, over: [/dev/disk/by-id/virtio-hdd1, /dev/disk/by-id/virtio-hdd2] }
  md1:      { type: raid1, over: [/dev/disk/by-id/virtio-ssd1, /dev/disk/by-id/virtio-ssd2] }
  VG1:      { type: vg, existing: true, over: [md0, md1] }
  bootlv:   { type: lv, existing: true, over: VG1 }
  swaplv:   { type: lv, existing: true, over: VG1 }
  rootlv:   { type: lv, existing: true, over: VG1 }
  cachedlv: { type: lv, over: VG1, on: md0, size: 4G, cache: { on: md1, size: 256M, mode: writethrough } }
  DRBDVG:   { type: vg, over: cachedlv }
  cachedDRBDthinpool: { type: thinpool, over: DRBDVG, size: 3G }
  DRBDLV1:  { type: thin, over: cachedDRBDthinpool, size: 128M }
  r0:       { type: drbd, over: DRBDLV1, nodes: [livenode1, livenode2, livenode3], prefer: livenode1, address: 10.1.1.30 }
  vm:       { type: kvm, over: r0, image: debian/13, memory: 128M }
  LXC_CLIENT1LV: { type: thin, over: cachedDRBDthinpool, size: 600M, nodes: [livenode1] }
  LXC_CLIENT2LV: { type: thin, over: cachedDRBDthinpool, size: 600M, nodes: [livenode1] }
  client1:  { type: lxc, over: LXC_CLIENT1LV, image: debian/13, network: lan, address: 10.1.0.41/24 }
  client2:  { type: lxc, over: LXC_CLIENT2LV, image: debian/13, network: lan, address: 10.1.0.42/24 }

failover: manual

# The lab's VM image is a small program that counts its boots. Debian's needs a DRBDLV1 of 4G, and more memory.
lab:
  memory: 1G
  disks: { hdd1: 6G, hdd2: 6G, ssd1: 512M, ssd2: 512M }
