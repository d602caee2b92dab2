cluster: jobs
adopt: true
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data }
  data: { type: ext4, over: r0, mount: /srv/data }
  tidy: { type: timer, over: data, every: daily, run: tidy }
