# A GlusterFS volume with three replicas, mounted by two web servers that share two floating IPs. It needs no
# fencing. Manual: docs/shared-file-systems.md
cluster: gluster
nodes:
  g1:   { ssh: root@10.1.0.11 }
  g2:   { ssh: root@10.1.0.12 }
  g3:   { ssh: root@10.1.0.13 }
  web1: { ssh: root@10.1.0.21 }
  web2: { ssh: root@10.1.0.22 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  brick: { type: xfs, over: /dev/disk/by-id/virtio-brick, nodes: [g1, g2, g3], mount: /srv/brick }
  www:   { type: gluster, over: brick, replica: 3, mount: /srv/www, clients: [web1, web2] }
  nginx:
    type: service
    over: www
    unit: nginx.service
    packages: [nginx]
    ready: 80
    files:
      /etc/nginx/sites-available/default:
        validate: nginx -t
        content: |
          server {
            listen 80 default_server;
            root /srv/www;
            # answers the health check, even while the file system waits for a failed node
            location = / { default_type text/plain; return 200 "$hostname\n"; }
          }
  ip1:   { type: vip, over: nginx, network: lan, address: 10.1.0.31/24 }
  ip2:   { type: vip, over: nginx, network: lan, address: 10.1.0.32/24 }
firewall: true
lab: { system: debian/12, memory: 640M, disks: { brick: 1G } }
