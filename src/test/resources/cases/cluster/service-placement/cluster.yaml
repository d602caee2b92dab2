cluster: web
nodes:
  web1: { ssh: root@10.1.0.5 }
  web2: { ssh: root@10.1.0.6 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  nginx: { type: service, nodes: [web1, web2], unit: nginx.service, packages: [nginx], ready: 80 }
  ip:    { type: vip, over: nginx, network: lan, address: 10.1.0.30/24 }
  proxy: { type: service, over: ip, unit: haproxy }
  php:   { type: service, over: nginx, nodes: [web1], unit: php-fpm }
  cache: { type: service, unit: varnish }
failover: automatic
