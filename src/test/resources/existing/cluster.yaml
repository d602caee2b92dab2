# Rented servers with two disks, as install.sh leaves them.
cluster: rented
nodes:
  alice: { ssh: root@10.1.0.5 }
  bob:   { ssh: root@10.1.0.6 }
layers:
  a2:    { type: partition, existing: true, over: /dev/disk/by-id/virtio-a, number: 2 }
  b2:    { type: partition, existing: true, over: /dev/disk/by-id/virtio-b, number: 2 }
  md0:   { type: raid1, existing: true, over: [a2, b2] }
  vg0:   { type: vg, existing: true, over: md0 }
  home:  { type: lv, existing: true, over: vg0 }
  # a new volume in the system's group
  disk:  { type: lv, over: vg0, size: 64M }
  r0:    { type: drbd, over: disk, prefer: alice }
  data:  { type: ext4, over: r0, mount: /srv/data }
  # a new partition behind the system's on alice, a blank existing volume on bob
  tail:  { type: partition, over: /dev/disk/by-id/virtio-a, nodes: [alice], size: 32M }
  spare: { type: lv, existing: true, over: vg0, nodes: [bob] }
  local: { type: ext4, over: { alice: tail, bob: spare }, mount: /srv/local }
