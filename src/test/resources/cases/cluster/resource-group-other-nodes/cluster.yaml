cluster: database

nodes:
  db1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  db2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
  db3: { ssh: root@10.1.0.7, address: 10.0.254.3 }

networks:
  replication: { subnet: 10.0.254.0/24, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], prefer: db1 }
  r1:   { type: drbd, over: /dev/disk/by-id/virtio-wal, nodes: [db1, db3] }
  data: { type: ext4, over: r0, mount: /var/lib/postgresql }
  wal:  { type: ext4, over: r1, mount: /srv/wal }
  db:   { type: service, over: [data, wal], unit: postgresql.service }
