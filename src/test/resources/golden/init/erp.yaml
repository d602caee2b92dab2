# Proposed by `cairn init`. `cairn plan` shows the steps; nothing changes until `cairn apply`.
cluster: node

nodes:
  node1: { ssh: root@10.1.0.5, address: 10.1.0.5 }
  node2: { ssh: root@10.1.0.6, address: 10.1.0.6 }

networks:
  # replication traffic; a dedicated link would be faster and safer
  replication: { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  # a replica on each server; node1 is primary until a move or failover
  r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
  # can grow online, and shrink
  data: { type: ext4, over: r0, mount: /srv/data }
  # For a service, replace r0 and data before the first apply with one entry:
  # db: { type: service, unit: postgresql, packages: [postgresql], ready: 5432,
  #       storage: { over: /dev/disk/by-id/virtio-store1, mount: /var/lib/postgresql } }
  # For a floating IP in the network above, add `address: IP` to it.
  # With `rehearse: { every: daily }` in a service, the standby starts a copy on a snapshot each night.
  # That shows whether it could take over. Writes are slower for those minutes.
  # It needs LVM, and 20% of the space. For that layout: cairn init --rehearse

# For automatic failover, add any small third server to the nodes, write `fence: watchdog` for both servers, and:
# failover: automatic
# witness: NAME
