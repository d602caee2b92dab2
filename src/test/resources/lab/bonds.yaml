# Two servers with different NIC names, each with one bond: the LAN is untagged, replication is a VLAN with jumbo frames
cluster: bonds
lab:
  system: debian/13
  memory: 768M
  disks: { data: 256M }
nodes:
  node1: { ssh: root@10.6.0.5, address: 10.6.254.1 }
  node2: { ssh: root@10.6.0.6, address: 10.6.254.2 }
networks:
  lan:
    subnet: 10.6.0.0/24
    interface: { node1: bond0, node2: trunk }
    bond: { members: { node1: [eth0, eth1], node2: [eno1, eno2] }, mode: active-backup }
    gateway: 10.6.0.1
    mtu: 9000
  replication: { subnet: 10.6.254.0/30, interface: { node1: bond0, node2: trunk }, vlan: 20, mtu: 8000 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: node1 }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip:   { type: address, over: data, network: lan, address: 10.6.0.30/24 }
