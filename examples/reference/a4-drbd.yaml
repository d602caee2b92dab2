# A4 with DRBD: two cloud instances with a volume each, replicated over a private network. Manual: docs/reference-systems.md
cluster: drbd

provider:
  openstack: { cloud: shop, image: debian-13, flavor: m1.small, external: public }

nodes:
  drbd0: { address: 172.16.16.4, disks: { drbd0: 2G } }
  drbd1: { address: 172.16.16.3, disks: { drbd1: 2G } }

networks:
  lan:   { subnet: 10.1.0.0/24, interface: ens3 }
  drbd0: { subnet: 172.16.16.0/24, interface: repl0 }

layers:
  part: { type: partition, over: { drbd0: /dev/disk/by-id/virtio-drbd0, drbd1: /dev/disk/by-id/virtio-drbd1 }, size: 1G }
  r0:   { type: drbd, over: part, protocol: C, rate: 30M, link: wan, prefer: drbd0 }
  drbd: { type: ext4, over: r0, mount: /drbd }

failover: manual

lab: { memory: 640M }
