cluster: shop
provider:
  openstack: { cloud: shop, image: debian-13, flavor: 2, fence: cairn }
nodes:
  web1: { flavor: 3, host: blade1 }
  web2: { flavor: 3, address: 172.16.16.4 }
  web3: { flavor: 3, ssh: root@10.1.0.5 }
