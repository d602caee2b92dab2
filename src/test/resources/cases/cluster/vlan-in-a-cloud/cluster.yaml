cluster: shop
provider:
  openstack: { cloud: shop, image: debian-13, flavor: m1.medium }
nodes:
  web1: { disks: { www: 2G } }
  web2: { disks: { www: 2G } }
networks:
  lan: { subnet: 10.20.0.0/24, interface: ens3 }
  san: { subnet: 10.30.0.0/24, interface: eth1 }
  dmz: { subnet: 10.40.0.0/24, interface: ens3, vlan: 40 }
layers:
  r0:  { type: drbd, over: /dev/disk/by-id/virtio-www, network: san, prefer: web1 }
  www: { type: ext4, over: r0, mount: /srv/www }
