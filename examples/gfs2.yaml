# Two web servers that serve and write the same files: GFS2 on dual-primary DRBD. GFS2 requires automatic
# failover, with a fence device for each node. Manual: docs/shared-file-systems.md
cluster: farm
nodes:
  web1: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { redfish: "https://10.1.9.5/redfish/v1/Systems/1", user: cairn } }
  web2: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { redfish: "https://10.1.9.6/redfish/v1/Systems/1", user: cairn } }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0:    { type: drbd, over: /dev/disk/by-id/virtio-www, primaries: 2 }
  www:   { type: gfs2, over: r0, mount: /srv/www }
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
failover: automatic
lab: { system: debian/12, memory: 1G, disks: { www: 1G } }
