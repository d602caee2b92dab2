cluster: t
nodes:
  n1: { ssh: root@10.1.0.5 }
layers:
  crypt: { type: luks, over: /dev/disk/by-id/virtio-a }
  vg:    { type: vg, over: crypt }
  lv:    { type: lv, over: vg, size: 1G }
  data:  { type: ext4, over: lv, mount: /srv/data }
backup: { to: "sftp:cairn@backup.example.com:/srv/cairn" }
