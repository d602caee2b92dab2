cluster: shop
provider:
  openstack: { cloud: shop, image: debian-13, flavor: 2 }
nodes:
  web1: { ssh: root@10.1.0.5 }
