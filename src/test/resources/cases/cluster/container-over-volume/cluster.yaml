cluster: one
nodes:
  box: { ssh: root@10.1.0.5 }
  two: { ssh: root@10.1.0.6 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }
layers:
  VG1: { type: vg, over: /dev/disk/by-id/virtio-a }
  shop-data: { type: lv, over: VG1, size: 1G, nodes: [box] }
  shop: { type: lxc, over: shop-data, image: debian/13 }
  both: { type: lv, over: VG1, size: 1G }
  mail: { type: lxc, over: both, image: debian/13 }
  used: { type: lv, over: VG1, size: 1G, nodes: [box] }
  store: { type: btrfs, over: used, mount: /srv/store }
  wiki: { type: lxc, over: used, image: debian/13 }
