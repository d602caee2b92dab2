# Only the lab VMs for pair.sh; this file is never applied.
cluster: handbuilt
nodes:
  alice: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  bob:   { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  hdd: { type: raid1, over: [/dev/disk/by-id/virtio-hdd1, /dev/disk/by-id/virtio-hdd2] }
  system: { type: vg, over: /dev/disk/by-id/virtio-ssd }
lab: { memory: 768M, disks: { hdd1: 700M, hdd2: 700M, ssd: 400M } }
