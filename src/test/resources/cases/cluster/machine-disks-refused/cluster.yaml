cluster: machines

nodes:
  host1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  host2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

layers:
  r0:    { type: drbd, over: /dev/disk/by-id/virtio-store0, prefer: host1 }
  r1:    { type: drbd, over: /dev/disk/by-id/virtio-store1, prefer: host1 }
  two:   { type: kvm, over: [r0, r1], image: debian/13 }
  r2:    { type: drbd, over: /dev/disk/by-id/virtio-store2, prefer: host1 }
  vms:   { type: vg, over: r2 }
  a:     { type: lv, over: vms, size: 4G }
  local: { type: vg, over: /dev/disk/by-id/virtio-data }
  b:     { type: lv, over: local, size: 4G }
  mixed: { type: kvm, over: [a, b], image: debian/13 }
  c:     { type: lv, over: vms, size: 4G }
  files: { type: ext4, over: c, mount: /srv/files }
  a-name-of-21-letters1: { type: lv, over: vms, size: 4G }
  file:  { type: kvm, over: [files, a-name-of-21-letters1], image: debian/13 }
  d:     { type: lv, over: vms, size: 4G }
  e:     { type: lv, over: vms, size: 4G }
  each:  { type: kvm, over: { host1: [d, e], host2: d }, image: debian/13 }
  xen:   { type: xen, over: [d, e], image: debian/13, firmware: uefi }
