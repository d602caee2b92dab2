# PostgreSQL behind a floating IP, with manual failover. It runs on the DRBD primary, and clients connect to
# 10.1.0.30. Manual: docs/recipes/postgresql.md
cluster: database

nodes:
  db1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  db2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], prefer: db1 }
  data: { type: ext4, over: r0, mount: /var/lib/postgresql }
  ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
  db:
    type: service
    over: [data, ip]
    unit: postgresql.service
    packages: [postgresql]
    ready: 5432
    files:
      /etc/postgresql/*/main/conf.d/lan.conf:
        content: listen_addresses = '*'
        validate: runuser -u postgres -- /usr/lib/postgresql/*/bin/postgres -C port -D /etc/postgresql/*/main
        restart: true
      /etc/postgresql/*/main/pg_hba.conf:
        content: |
          local all all              peer
          host  all all 127.0.0.1/32 scram-sha-256
          host  all all ::1/128      scram-sha-256
          host  all all 10.1.0.0/24  scram-sha-256
        restart: true # a reload ignores a mistake in this file, but the next start fails

failover: manual

# How `cairn lab up` builds the lab VMs; real nodes ignore it.
lab:
  memory: 768M
  disks: { data: 1G }
