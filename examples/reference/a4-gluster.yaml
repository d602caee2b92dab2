# A4 with GlusterFS: four cloud instances store a 2 x 2 volume, and heal it over a network of their own. Two web heads
# serve it. Manual: docs/reference-systems.md
#
# With two replicas, a pair's files are unavailable while its first server is down (GL-01): Cairn prefers that to a split brain.
cluster: webheads

provider:
  openstack: { cloud: shop, image: debian-13, flavor: m1.small, external: public }

nodes:
  gluster-00: { address: 192.168.25.3, disks: { glusterbrick: 1G } }
  gluster-01: { address: 192.168.25.2, disks: { glusterbrick: 1G } }
  gluster-02: { address: 192.168.25.6, disks: { glusterbrick: 1G } }
  gluster-03: { address: 192.168.25.5, disks: { glusterbrick: 1G } }
  webHead0:   { flavor: m1.small }
  webHead1:   { flavor: m1.small }

networks:
  storageClients:    { subnet: 192.168.50.0/24, interface: ens3 }
  storageManagement: { subnet: 192.168.25.0/24, interface: storage0, nodes: [gluster-00, gluster-01, gluster-02, gluster-03] }

layers:
  xvdg1:       { type: partition, over: /dev/disk/by-id/virtio-glusterbrick, nodes: [gluster-00, gluster-01, gluster-02, gluster-03] }
  glusterpool: { type: vg, over: xvdg1 }
  glusterlv00: { type: lv, over: glusterpool, size: 512M }
  brick:       { type: ext4, over: glusterlv00, mount: /exports/glusterlv00, options: [noatime] }
  webData:     { type: gluster, over: brick, replica: 2, network: storageManagement, mount: /webData, clients: [webHead0, webHead1] }
  nginx:
    type: service
    over: webData
    unit: nginx.service
    packages: [nginx]
    ready: 80
    files:
      /etc/nginx/sites-available/default:
        validate: nginx -t
        content: |
          server {
            listen 80 default_server;
            root /webData;
            # answers the health check, even while the file system waits for a failed node
            location = / { default_type text/plain; return 200 "$hostname\n"; }
          }

firewall: true

lab: { memory: 640M }
