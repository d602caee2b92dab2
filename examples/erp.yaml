# Two servers, each active for one container and the standby for the other: an ERP's database and
# its web front end. Replication is synchronous: a write completes only when both nodes have it.
# Both containers are plain Debian systems; container.yaml shows one with MariaDB installed.
cluster: erp

nodes:
  node1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  node2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0, bridge: br0, gateway: 10.1.0.1 }

layers:
  r0:     { type: drbd,  over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
  r1:     { type: drbd,  over: /dev/disk/by-id/virtio-store2, nodes: [node1, node2], prefer: node2 }
  store1: { type: btrfs, over: r0, mount: /srv/store1 }
  store2: { type: btrfs, over: r1, mount: /srv/store2 }
  mysql:  { type: lxc,   over: store1, image: debian/13, network: lan, address: 10.1.0.20/24 }
  web:    { type: lxc,   over: store2, image: debian/13, network: lan, address: 10.1.0.21/24 }

failover: manual

# How `cairn lab up` builds the lab VMs; real nodes ignore it.
lab:
  system: debian/12
  memory: 768M
  disks: { store1: 1G, store2: 1G }
