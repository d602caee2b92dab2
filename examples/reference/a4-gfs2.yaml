# A4 with GFS2: the same two instances, both primary, serve one web root. Manual: docs/reference-systems.md
#
# The design's fence device is a dummy that always reports success, so both nodes may write without locks. Here the cloud's API
# powers a failed instance off.
cluster: pacemaker

provider:
  openstack: { cloud: shop, image: debian-13, flavor: m1.small, external: public, fence: cairn }

nodes:
  drbd0: { address: 172.16.16.4, disks: { drbd0: 2G } }
  drbd1: { address: 172.16.16.3, disks: { drbd1: 2G } }

networks:
  lan:   { subnet: 10.1.0.0/24, interface: ens3 }
  drbd0: { subnet: 172.16.16.0/24, interface: repl0 }

layers:
  part: { type: partition, over: { drbd0: /dev/disk/by-id/virtio-drbd0, drbd1: /dev/disk/by-id/virtio-drbd1 }, size: 1G }
  r0:   { type: drbd, over: part, protocol: C, rate: 30M, link: wan, primaries: 2 }
  pcmk: { type: gfs2, over: r0, mount: /clustered, options: [noatime] }
  nginx:
    type: service
    over: pcmk
    unit: nginx.service
    packages: [nginx]
    ready: 80
    files:
      /etc/nginx/sites-available/default:
        validate: nginx -t
        content: |
          server {
            listen 80 default_server;
            root /clustered;
            # answers the health check, even while the file system waits for a failed node
            location = / { default_type text/plain; return 200 "$hostname\n"; }
          }

failover: automatic

lab: { memory: 1G }
