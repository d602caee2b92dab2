# A Compose application on replicated storage, behind a floating IP, with automatic failover. Manual: docs/recipes/compose.md
cluster: compose

nodes:
  app1:
    ssh: root@10.1.0.5
    address: 10.0.254.1
    fence: [{ redfish: "https://10.1.9.5/redfish/v1/Systems/1", user: cairn }, watchdog]
  app2:
    ssh: root@10.1.0.6
    address: 10.0.254.2
    fence: [{ redfish: "https://10.1.9.6/redfish/v1/Systems/1", user: cairn }, watchdog]
  arbiter: { ssh: root@10.1.0.8 } # any small machine: no disks, no fencing

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  vg:    { type: vg, over: /dev/disk/by-id/virtio-data, nodes: [app1, app2] }
  pool:  { type: thinpool, over: vg, size: 80% }
  notes: { type: compose, file: notes/compose.yaml, storage: { over: pool, size: 1G },
           address: 10.1.0.30, ready: "http://:80/notes.php" }

failover: automatic
witness: arbiter

# How `cairn lab up` builds the lab VMs; real nodes ignore it.
lab:
  system: debian/13
  memory: 1G
  disks: { data: 4G }
