cluster: shop
provider:
  openstack: { cloud: shop, image: debian-13, flavor: 2, subnet: 10.20.0.0/16 }
nodes:
  web1: { flavor: 3 }
networks:
  lan: { subnet: 10.20.0.0/24, interface: ens3 }
  san: { subnet: 10.30.0.0/24, interface: san0, gateway: 10.30.0.1 }
