# Two small servers on which everything is wrong that can be, one thing at a time: see PreflightLabTest.
cluster: preflight

nodes:
  left:  { ssh: root@10.7.0.5, address: 10.7.254.1 }
  right: { ssh: root@10.7.0.6, address: 10.7.254.2 }

networks:
  replication: { subnet: 10.7.254.0/30, interface: eth1 }
  lan:         { subnet: 10.7.0.0/24, interface: eth0 }

layers:
  r0:    { type: drbd, over: /dev/disk/by-id/virtio-store, nodes: [left, right], prefer: left }
  store: { type: btrfs, over: r0, mount: /srv/store }
  half:  { type: partition, over: /dev/disk/by-id/virtio-halves, nodes: [right], size: 40M }
  extra: { type: ext4, over: half, mount: /srv/extra }
  local: { type: ext4, over: /dev/disk/by-id/virtio-local, nodes: [right], mount: /srv/local }

failover: manual

lab:
  system: debian/12
  memory: 768M
  disks: { store: 160M, halves: 96M, local: 64M }
