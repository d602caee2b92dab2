cluster: c
nodes:
  g1: { ssh: root@g1.example.com, address: 10.2.0.11 }
  g2: { ssh: root@g2.example.com, address: 10.2.0.12 }
  web: { ssh: root@web.example.com }
networks:
  gluster_net: { subnet: 10.2.0.0/24, interface: eth1, nodes: [g1, g2] }
layers:
  brick: { type: xfs, over: /dev/disk/by-id/virtio-a, nodes: [g1, g2], mount: /srv/brick }
  www: { type: gluster, over: brick, replica: 2, mount: /srv/www, clients: [web], network: gluster_net }
