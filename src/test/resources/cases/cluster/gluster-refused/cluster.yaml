cluster: c
nodes:
  g1: { ssh: root@10.1.0.11 }
  g2: { ssh: root@10.1.0.12 }
  g3: { ssh: root@10.1.0.13 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }
  san: { subnet: 10.2.0.0/24, interface: eth1 }
layers:
  brick: { type: xfs, over: /dev/disk/by-id/virtio-a, mount: /srv/brick }
  odd: { type: gluster, over: brick, replica: 2, mount: /srv/odd }
  two: { type: gluster, over: brick, replica: 1, arbiter: true, mount: /srv/two }
  disk: { type: gluster, over: /dev/disk/by-id/virtio-b, replica: 3, mount: /srv/disk }
  www: { type: gluster, over: brick, replica: 3, mount: /srv/www, clients: [web9] }
  far: { type: gluster, over: brick, replica: 3, mount: /srv/far, network: san }
  www-volume: { type: ext4, over: /dev/disk/by-id/virtio-c, mount: /srv/c }
  web: { type: lxc, over: odd, image: debian/13, network: lan }
