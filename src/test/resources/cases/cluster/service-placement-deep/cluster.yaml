cluster: web
nodes:
  web1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  web2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  php:   { type: service, nodes: [web1, web2], unit: php-fpm }
  nginx: { type: service, over: php, unit: nginx }
  ip:    { type: vip, over: nginx, network: lan, address: 10.1.0.30/24 }
  proxy: { type: service, over: ip, unit: haproxy }
  r0:    { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [web1, web2] }
  data:  { type: ext4, over: r0, mount: /srv/data }
  app:   { type: service, over: data, unit: app }
  moves: { type: vip, over: app, network: lan, address: 10.1.0.31/24 }
  mail:  { type: service, over: moves, unit: postfix }
failover: manual
