# MariaDB behind a floating IP, with manual failover. It runs on the DRBD primary, and clients connect to
# 10.1.0.30. Manual: docs/recipes/mariadb.md
cluster: mariadb

nodes:
  db1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  db2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], prefer: db1 }
  data: { type: ext4, over: r0, mount: /var/lib/mysql }
  ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
  db:
    type: service
    over: [data, ip]
    unit: mariadb.service
    packages: [mariadb-server]
    ready: 3306
    files:
      /etc/mysql/mariadb.conf.d/90-lan.cnf:
        content: |
          [mysqld]
          bind-address = 0.0.0.0
        validate: runuser -u mysql -- mariadbd --help --verbose > /dev/null

failover: manual

# How `cairn lab up` builds the lab VMs; real nodes ignore it.
lab:
  memory: 768M
  disks: { data: 1G }
