# A2: two servers with two DRBD resources, each active on another server, with Btrfs and a database in a container.
# The RAID arrays are the controller's. Manual: docs/reference-systems.md
#
# The design promotes the resources at every boot. Cairn starts a resource only once its replica is known to be up to date.
cluster: crosswise

nodes:
  node1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  node2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
  vault: { ssh: root@10.1.0.7 } # the backup server; listed only so that the lab creates a VM for it

networks:
  internet: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0, gateway: 10.1.0.1 }
  peer:     { subnet: 10.0.254.0/30, interface: eth1, nodes: [node1, node2] }

layers:
  sdb1:   { type: partition, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2] }
  sdc1:   { type: partition, over: /dev/disk/by-id/virtio-store2, nodes: [node1, node2] }
  r0:     { type: drbd, over: sdb1, protocol: C, rate: 200M, prefer: node1 }
  r1:     { type: drbd, over: sdc1, protocol: C, rate: 200M, prefer: node2 }
  store1: { type: btrfs, over: r0, mount: /srv/store1 }
  store2: { type: btrfs, over: r1, mount: /srv/store2 }
  mysql:
    type: lxc
    over: store1
    image: debian/13
    network: internet
    address: 10.1.0.20/24
    packages: [mariadb-server]
    ready: 3306
    files:
      /etc/mysql/mariadb.conf.d/90-lan.cnf:
        content: |
          [mysqld]
          bind-address = 0.0.0.0
        on-change: systemctl restart mariadb
    before-backup: mysqldump --all-databases --result-file=/var/backups/all.sql

backup: { to: "sftp:root@10.1.0.7:/srv/backup" }

failover: manual

lab:
  memory: 1G
  disks: { store1: 2G, store2: 1G }
