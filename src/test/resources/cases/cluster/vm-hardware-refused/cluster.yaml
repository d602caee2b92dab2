cluster: machines

nodes:
  host1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  host2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

layers:
  vg: { type: vg, over: /dev/disk/by-id/virtio-data }
  a:  { type: kvm, storage: { over: vg, size: 4G }, image: debian/13, secure-boot: true, tpm: true, uuid: 4213a1b2-5c3d-4e6f-8a9b-0c1d2e3f4a5b }
  b:  { type: kvm, storage: { over: vg, size: 4G }, image: debian/13, mac: "00:50:56:8a:12:34", uuid: 4213A1B2-5C3D-4E6F-8A9B-0C1D2E3F4A5B }
  c:  { type: kvm, storage: { over: vg, size: 4G }, image: debian/13, os: windows, user-data: users.yaml }
  d:  { type: kvm, storage: { over: vg, disks: { system: 4G, data: 4G } }, image: debian/13, images: { data: /srv/data.vmdk } }
  e:  { type: kvm, storage: { over: vg, disks: { system: 4G, tpm: 4G } }, image: /srv/../e.vmdk }
  f:  { type: kvm, storage: { over: vg, disks: { system: 4G } }, image: debian/13, dedicated: false }
  r0:       { type: drbd, over: /dev/disk/by-id/virtio-store0, prefer: host1 }
  vms:      { type: vg, over: r0 }
  g-system: { type: lv, over: vms, size: 4G }
  g-data:   { type: lv, over: vms, size: 4G }
  other:    { type: lv, over: vms, size: 4G }
  g:        { type: kvm, over: [g-system, g-data], image: debian/13, dedicated: true, nvram-volume: g-data, tpm-volume: g-system }
