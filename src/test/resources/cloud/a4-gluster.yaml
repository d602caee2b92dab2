# GlusterFS 2 x 2 on SSD volumes, with two web heads that have only one of the two networks.
cluster: gluster
provider:
  openstack: { cloud: shop, image: debian-13, flavor: 4, key: ~/.ssh/id_rsa.pub, external: public, dns: [192.0.2.53] }
nodes:
  gluster-00: { address: 192.168.25.3, disks: { glusterbrick: { size: 100G, type: SSD } } }
  gluster-01: { address: 192.168.25.2, disks: { glusterbrick: { size: 100G, type: SSD } } }
  gluster-02: { address: 192.168.25.6, disks: { glusterbrick: { size: 100G, type: SSD } } }
  gluster-03: { address: 192.168.25.5, disks: { glusterbrick: { size: 100G, type: SSD } } }
  webHead0:   { flavor: 3 }
  webHead1:   { flavor: 3 }
networks:
  storageClients:    { subnet: 192.168.50.0/24, interface: ens3 }
  storageManagement: { subnet: 192.168.25.0/24, interface: eth3, nodes: [gluster-00, gluster-01, gluster-02, gluster-03] }
layers:
  xvdg1:       { type: partition, over: /dev/disk/by-id/virtio-glusterbrick, nodes: [gluster-00, gluster-01, gluster-02, gluster-03] }
  glusterpool: { type: vg, over: xvdg1 }
  glusterlv00: { type: lv, over: glusterpool, size: 50G }
  brick:       { type: ext4, over: glusterlv00, mount: /exports/glusterlv00, options: [noatime] }
  webData:     { type: gluster, over: brick, replica: 2, mount: /webData, clients: [webHead0, webHead1], network: storageManagement }
  nginx:       { type: service, over: webData, unit: nginx.service, packages: [nginx], ready: 80 }
firewall: true
