# One node on which everything is changed in use: caches come and go, a volume gets another name and becomes smaller.
cluster: changes

nodes:
  box: { ssh: root@10.12.0.5 }

layers:
  VG:    { type: vg, over: [/dev/disk/by-id/virtio-hdd, /dev/disk/by-id/virtio-ssd] }
  vol:   { type: lv, over: VG, on: /dev/disk/by-id/virtio-hdd, size: 320M }
  data:  { type: ext4, over: vol, mount: /srv/data }
  pool:  { type: thinpool, over: VG, on: /dev/disk/by-id/virtio-hdd, size: 400M }
  thin:  { type: thin, over: pool, size: 150M, snapshots: { every: 15min, keep: 2 } }
  docs:  { type: ext4, over: thin, mount: /srv/docs }

lab:
  system: debian/12
  memory: 512M
  disks: { hdd: 1G, ssd: 256M }
