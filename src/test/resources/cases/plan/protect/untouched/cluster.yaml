# Written by `cairn protect`.
cluster: test-server

nodes:
  db1: { ssh: root@10.1.0.5, address: 10.1.0.5 }
  db2: { ssh: root@10.1.0.6, address: 10.1.0.6 }

networks:
  replication: { subnet: 10.1.0.0/24, interface: eth0 } # DRBD does not encrypt

layers:
  # its other volumes stay unchanged
  vg0: { type: vg, existing: true }
  # the current size, plus DRBD's metadata
  pg: { type: lv, over: vg0, size: 204M }
  # the data is copied from the source
  r0: { type: drbd, over: pg, prefer: db1, source: db1 }
  # the existing file system; this name becomes its label
  r0-data: { type: ext4, over: r0, mount: /var/lib/postgresql, options: [noatime] }
  # stopped once; db2 gets its packages and its configuration
  postgresql:
    type: service
    over: r0-data
    unit: postgresql.service
    packages: [postgresql, postgresql-17, postgresql-client-17, postgresql-client-common, postgresql-common, postgresql-common-dev]
    ready: "postgresql://:5432"

failover: manual
protect: r0
