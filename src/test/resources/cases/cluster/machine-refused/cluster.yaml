cluster: machines

nodes:
  host1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  host2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  vg:    { type: vg, over: /dev/disk/by-id/virtio-data }
  disk:  { type: lv, over: vg, size: 10G }
  twice: { type: kvm, over: disk, image: debian/13 }
  inner: { type: kvm, over: vg, image: debian/13 }
  other: { type: lv, over: vg, size: 10G, nodes: [host1] }
  alone: { type: kvm, over: other, image: debian/13, size: 20G, network: lan, address: 10.1.0.40 }
  cd:    { type: lv, over: vg, size: 10G, nodes: [host1] }
  store: { type: ext4, over: cd, mount: /srv/store }
  disc:  { type: kvm, over: store, image: /srv/images/debian.iso }
  one:   { type: kvm, over: store, image: debian/13, nics: { network: replication, address: 10.1.0.41 } }
  two:   { type: kvm, over: store, image: debian/13, network: lan, nics: [{ network: lan, address: 10.1.0.40 }] }
