# MariaDB in a system container on a replicated file system, with manual failover. The container keeps its
# address 10.1.0.20 on either node. Manual: docs/recipes/container.md
cluster: container

nodes:
  node1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  node2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0, bridge: br0, gateway: 10.1.0.1 }

layers:
  r0:    { type: drbd, over: /dev/disk/by-id/virtio-store, nodes: [node1, node2], prefer: node1 }
  store: { type: btrfs, over: r0, mount: /srv/store }
  mysql:
    type: lxc
    over: store
    image: debian/13
    network: lan
    address: 10.1.0.20/24
    packages: [mariadb-server]
    ready: 3306
    files:
      /etc/mysql/mariadb.conf.d/90-lan.cnf:
        content: |
          [mysqld]
          bind-address = 0.0.0.0
        validate: runuser -u mysql -- mariadbd --help --verbose > /dev/null
        on-change: systemctl restart mariadb

failover: manual

# How `cairn lab up` builds the lab VMs; real nodes ignore it.
lab:
  memory: 1G
  disks: { store: 2G }
