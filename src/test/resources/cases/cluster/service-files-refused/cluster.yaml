cluster: shop
nodes:
  n1: { ssh: root@10.1.0.5 }
  n2: { ssh: root@10.1.0.6 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: n1 }
  data: { type: ext4, over: r0, mount: /srv/data }
  app:
    type: service
    over: data
    unit: app
    files:
      /etc/app/both.conf: { content: a, from: latin1.conf }
      /etc/app/latin1.conf: { from: latin1.conf }
      /etc/app/binary: { from: binary }
      /etc/app/password: { content: a, secret: true }
      /etc/app/empty: { from: empty, secret: true }
      /srv/data/app.conf: { content: a }
      /etc/systemd/system/app.service.d/cairn.conf: { content: a }
      /run/app.conf: { content: a }
  other: { type: service, over: data, unit: other, files: { /etc/app/both.conf: { content: b } } }
