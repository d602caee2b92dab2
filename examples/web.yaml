# Two nginx servers behind one floating IP, without storage. Both run all the time, and keepalived keeps the
# address on a healthy one. Manual: docs/recipes/nginx-pair.md
cluster: web
nodes:
  web1: { ssh: root@10.1.0.5 }
  web2: { ssh: root@10.1.0.6 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  nginx: { type: service, nodes: [web1, web2], unit: nginx.service, packages: [nginx], ready: 80 }
  ip:    { type: vip, over: nginx, network: lan, address: 10.1.0.30/24 }
