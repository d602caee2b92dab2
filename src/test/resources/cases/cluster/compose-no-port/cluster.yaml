cluster: t
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan: { subnet: 10.1.0.0/24, interface: eth0, gateway: 10.1.0.1 }
layers:
  vg: { type: vg, over: /dev/disk/by-id/virtio-data }
  app: { type: compose, file: compose.yaml, storage: { over: vg, size: 5G }, address: 10.1.0.31 }
