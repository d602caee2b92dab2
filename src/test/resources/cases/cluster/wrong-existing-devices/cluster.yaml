cluster: rented
nodes:
  n1: { ssh: root@10.1.0.5 }
layers:
  a1:    { type: partition, existing: true, over: /dev/disk/by-id/ata-a, number: 1, size: 1G }
  again: { type: partition, existing: true, over: /dev/disk/by-id/ata-a, number: 1 }
  b1:    { type: partition, existing: true, over: /dev/disk/by-id/ata-b }
  c1:    { type: partition, over: /dev/disk/by-id/ata-c, number: 1, size: 1G }
  md0:   { type: raid1, existing: true }
  vm:    { type: kvm, over: home, image: debian/13, memory: 1G }
  ssd:   { type: raid1, existing: false }
  own:   { type: vg, over: c1 }
  home:  { type: lv, existing: true, over: own }
  tmp:   { type: lv, existing: false, over: own }
