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
  # room for the files, and for their growth
  r0-disk: { type: lv, over: vg0, size: 412M }
  # the files are copied from the preferred node
  r0: { type: drbd, over: r0-disk, prefer: db1 }
  # one resource keeps the order of all writes
  r0-vg: { type: vg, over: r0 }
  # for /var/lib/postgresql
  lib-postgresql-lv: { type: lv, over: r0-vg, size: 200M }
  # gets a copy of the directory, which is kept with the suffix .before-cairn
  lib-postgresql: { type: ext4, over: lib-postgresql-lv, mount: /var/lib/postgresql }
  # for /srv/wal
  srv-wal-lv: { type: lv, over: r0-vg, size: 188M }
  srv-wal: { type: ext4, over: srv-wal-lv, mount: /srv/wal }
  # stopped once; db2 gets its packages and its configuration
  postgresql:
    type: service
    over: [lib-postgresql, srv-wal]
    unit: postgresql.service
    packages: [postgresql, postgresql-17, postgresql-client-17, postgresql-client-common, postgresql-common, postgresql-common-dev]
    ready: "postgresql://:5432"

failover: manual
protect: r0
