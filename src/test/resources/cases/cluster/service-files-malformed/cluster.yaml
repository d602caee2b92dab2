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
      etc/app.conf: { content: a }
      /etc/app/*.conf: { content: a }
      /etc/app/../shadow: { content: a }
      /etc/app/nothing: { owner: app }
      /etc/app/mode: { content: a, mode: rw-r--r--, owner: 500 }
