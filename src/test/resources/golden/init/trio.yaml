# Proposed by `cairn init`. `cairn plan` shows the steps; nothing changes until `cairn apply`.
cluster: cluster1

nodes:
  near1: { ssh: root@10.30.0.5, address: 10.30.0.5 }
  near2: { ssh: root@10.30.0.6, address: 10.30.0.6 }
  far: { ssh: root@10.30.0.7, address: 10.30.0.7 }

networks:
  # replication traffic; a dedicated link would be faster and safer
  replication: { subnet: 10.30.0.0/24, interface: eth0 }

layers:
  # volume group of each server
  store: { type: vg, over: /dev/disk/by-id/virtio-store }
  # half of the space: each server is in two pairs
  half1: { type: lv, over: store, nodes: [near1, near2], size: 50% }
  # a replica on each server; near1 is primary until a move or failover
  r1: { type: drbd, over: half1, nodes: [near1, near2], prefer: near1 }
  # can grow online, and shrink
  data1: { type: ext4, over: r1, mount: /srv/data1 }
  half2: { type: lv, over: store, nodes: [near2, far], size: 50% }
  # a replica on each server; near2 is primary until a move or failover
  r2: { type: drbd, over: half2, nodes: [near2, far], prefer: near2 }
  data2: { type: ext4, over: r2, mount: /srv/data2 }
  half3: { type: lv, over: store, nodes: [far, near1], size: 50% }
  # a replica on each server; far is primary until a move or failover
  r3: { type: drbd, over: half3, nodes: [far, near1], prefer: far }
  data3: { type: ext4, over: r3, mount: /srv/data3 }
  # For a service, replace r1 and data1 before the first apply with one entry:
  # db: { type: service, unit: postgresql, packages: [postgresql], ready: 5432,
  #       storage: { over: half1, mount: /var/lib/postgresql } }
  # For a floating IP in the network above, add `address: IP` to it.
  # With `rehearse: { every: daily }` in a service, the standby starts a copy on a snapshot each night.
  # That shows whether it could take over. Writes are slower for those minutes.
  # It needs LVM, and 20% of the space. For that layout: cairn init --rehearse
