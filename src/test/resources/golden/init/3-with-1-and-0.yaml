# Proposed by `cairn init`. `cairn plan` shows the steps; nothing changes until `cairn apply`.
cluster: db

nodes:
  db1: { ssh: root@db1, address: 10.2.0.1 }
  db2: { ssh: root@db2, address: 10.2.0.2 }
  db3: { ssh: root@db3, address: 10.2.0.3 }

networks:
  # dedicated link for replication traffic
  replication: { subnet: 10.2.0.0/24, interface: eno2 }

layers:
  # volume group of each server
  store:
    type: vg
    over: { db1: /dev/disk/by-id/ata-HDD_10, db2: /dev/disk/by-id/ata-HDD_20, db3: /dev/disk/by-id/ata-HDD_30 }
  # half of the space: each server is in two pairs
  half1: { type: lv, over: store, nodes: [db1, db2], size: 50% }
  # a replica on each server; db1 is primary until a move or failover
  r1: { type: drbd, over: half1, nodes: [db1, db2], prefer: db1 }
  # can grow online, and shrink
  data1: { type: ext4, over: r1, mount: /srv/data1 }
  half2: { type: lv, over: store, nodes: [db2, db3], size: 50% }
  # a replica on each server; db2 is primary until a move or failover
  r2: { type: drbd, over: half2, nodes: [db2, db3], prefer: db2 }
  data2: { type: ext4, over: r2, mount: /srv/data2 }
  half3: { type: lv, over: store, nodes: [db3, db1], size: 50% }
  # a replica on each server; db3 is primary until a move or failover
  r3: { type: drbd, over: half3, nodes: [db3, db1], prefer: db3 }
  data3: { type: ext4, over: r3, mount: /srv/data3 }
  # For a service, replace r1 and data1 before the first apply with one entry:
  # db: { type: service, unit: postgresql, packages: [postgresql], ready: 5432,
  #       storage: { over: half1, mount: /var/lib/postgresql } }
  # For a floating IP, add `address: IP` to it, and the clients' network to `networks`.
  # With `rehearse: { every: daily }` in a service, the standby starts a copy on a snapshot each night.
  # That shows whether it could take over. Writes are slower for those minutes.
  # It needs LVM, and 20% of the space. For that layout: cairn init --rehearse
