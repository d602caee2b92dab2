cluster: c
nodes:
  db1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  db2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: { db1: eno2, bd2: enp3s0f1 } }
  lan: { subnet: 10.1.0.0/24, interface: { db1: eno1 }, nodes: [db1, db2] }
  guests: { subnet: 10.2.0.0/24, interface: { db1: eno3, db2: "eth0; reboot" }, bridge: eno1 }
  empty: { subnet: 10.3.0.0/24, interface: eth3, nodes: [] }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: db1 }
