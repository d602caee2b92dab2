cluster: erp
nodes:
  node1: { ssh: root@10.1.0.5 }
  node2: { ssh: root@10.1.0.6 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-store1, prefer: node1 }
  data: { type: btrfs, over: r0, mount: /srv/data }
backup: { to: /srv/data/backup }
