# Two instances with DRBD over a private network of their own, beside the one that they boot in.
cluster: drbd
provider:
  openstack: { cloud: shop, image: debian-13, flavor: 2, key: ~/.ssh/id_rsa.pub, external: public, subnet: 10.20.0.0/24 }
nodes:
  drbd0: { address: 172.16.16.4, disks: { drbd0: 100G } }
  drbd1: { address: 172.16.16.3, disks: { drbd1: 100G } }
networks:
  drbd0: { subnet: 172.16.16.0/24, interface: eth2 }
layers:
  part: { type: partition, over: { drbd0: /dev/disk/by-id/virtio-drbd0, drbd1: /dev/disk/by-id/virtio-drbd1 }, size: 1G }
  r0:   { type: drbd, over: part, protocol: C, rate: 30M, link: wan, prefer: drbd0 }
  drbd: { type: ext4, over: r0, mount: /drbd }
failover: manual
