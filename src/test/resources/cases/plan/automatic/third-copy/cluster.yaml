cluster: sites
nodes:
  db1: { ssh: root@10.1.0.5, address: 10.1.1.5, fence: { redfish: "https://10.1.9.5/redfish/v1/Systems/1", user: cairn } }
  db2: { ssh: root@10.1.0.6, address: 10.1.1.6, fence: { redfish: "https://10.1.9.6/redfish/v1/Systems/1", user: cairn } }
  far: { ssh: root@10.1.0.7, address: 10.1.1.7 }
networks:
  replication: { subnet: 10.1.1.0/24, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2, far], prefer: db1, address: 10.1.1.30, protocol: { far: A }, link: { far: wan }, rate: { far: 35M } }
  data: { type: ext4, over: r0, mount: /srv/data }
failover: automatic
lab: { system: debian/12, memory: 1G, disks: { data: 128M } }
