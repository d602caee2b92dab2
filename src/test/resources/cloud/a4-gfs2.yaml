# Two instances with GFS2 on dual-primary DRBD. They fence each other through the cloud.
cluster: pacemaker
provider:
  openstack: { cloud: shop, image: debian-13, flavor: 2, key: ~/.ssh/id_rsa.pub, external: public, fence: cairn }
nodes:
  drbd0: { address: 172.16.16.4, disks: { drbd0: 100G } }
  drbd1: { address: 172.16.16.3, disks: { drbd1: 100G } }
networks:
  service: { subnet: 10.20.0.0/24, interface: ens3 }
  drbd0:   { subnet: 172.16.16.0/24, interface: eth2 }
layers:
  part:  { type: partition, over: { drbd0: /dev/disk/by-id/virtio-drbd0, drbd1: /dev/disk/by-id/virtio-drbd1 }, size: 1G }
  r0:    { type: drbd, over: part, protocol: C, rate: 30M, link: wan, primaries: 2 }
  pcmk:  { type: gfs2, over: r0, mount: /clustered, options: [noatime] }
  nginx: { type: service, over: pcmk, unit: nginx.service, packages: [nginx], ready: 80 }
failover: automatic
