cluster: jobs
nodes:
  n1: { ssh: root@10.1.0.5 }
layers:
  data: { type: ext4, over: /dev/disk/by-id/virtio-data, mount: /srv/data }
  app:  { type: service, over: data, unit: app }
  tidy: { type: timer, over: app, run: tidy }
  cert: { type: timer, over: app, unit: certbot.timer, run: certbot renew }
  same: { type: timer, over: data, unit: app.timer }
