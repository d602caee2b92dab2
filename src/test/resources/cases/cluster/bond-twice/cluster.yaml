cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: bond-to-switch, bond: { members: [eno1, eno2] } }
  replication: { subnet: 10.0.254.0/30, interface: bond-to-switch, vlan: 20, bond: { members: [eno1, eno2] } }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: a }
