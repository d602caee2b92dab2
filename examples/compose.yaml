# A Compose application on a replicated file system, behind a floating IP. Manual: docs/recipes/compose.md
cluster: compose

nodes:
  app1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  app2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [app1, app2], prefer: app1 }
  data: { type: ext4, over: r0, mount: /srv/app }
  ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
  app:
    type: service
    over: [data, ip]
    unit: app.service
    packages: [docker.io, docker-compose]
    ready: http://:80/
    files:
      /etc/app/compose.yaml:
        content: |
          services:
            web:
              image: docker.io/library/nginx:1.28.0
              network_mode: host
              volumes: ["/srv/app/logs:/var/log/nginx"]
        validate: docker-compose --file /etc/app/compose.yaml config --quiet
      /etc/systemd/system/app.service:
        content: |
          [Unit]
          Requires=docker.service
          After=docker.service

          [Service]
          ExecStart=/usr/bin/docker-compose --file /etc/app/compose.yaml up --abort-on-container-exit --remove-orphans
          ExecStopPost=/usr/bin/docker-compose --file /etc/app/compose.yaml down

failover: manual

# How `cairn lab up` builds the lab VMs; real nodes ignore it.
lab:
  memory: 1G
  disks: { data: 512M }
