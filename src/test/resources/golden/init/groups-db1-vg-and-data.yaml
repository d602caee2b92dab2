# Proposed by `cairn init`. `cairn plan` shows the steps; nothing changes until `cairn apply`.
cluster: db

nodes:
  db1: { ssh: root@db1, address: 10.2.0.1 }
  db2: { ssh: root@db2, address: 10.2.0.2 }

networks:
  # dedicated link for replication traffic
  replication: { subnet: 10.2.0.0/24, interface: eno2 }

layers:
  # no free disk: Cairn adds a volume to this volume group, and changes nothing else in it
  db1-vg: { type: vg, existing: true, nodes: [db1] }
  # 80% of the free space; the rest is for the system and for snapshots
  volume1: { type: lv, over: db1-vg, size: 80G }
  data: { type: vg, existing: true, nodes: [db2] }
  volume2: { type: lv, over: data, size: 80G }
  # a replica on each server; db1 is primary until a move or failover
  r0: { type: drbd, over: { db1: volume1, db2: volume2 }, nodes: [db1, db2], prefer: db1 }
  # can grow online, and shrink
  data-1: { type: ext4, over: r0, mount: /srv/data }
  # For a service, replace r0 and data-1 before the first apply with one entry:
  # db: { type: service, unit: postgresql, packages: [postgresql], ready: 5432,
  #       storage: { over: { db1: volume1, db2: volume2 }, mount: /var/lib/postgresql } }
  # For a floating IP, add `address: IP` to it, and the clients' network to `networks`.
  # With `rehearse: { every: daily }` in a service, the standby starts a copy on a snapshot each night.
  # That shows whether it could take over. Writes are slower for those minutes.

# For automatic failover, add any small third server to the nodes, write `fence: watchdog` for both servers, and:
# failover: automatic
# witness: NAME
