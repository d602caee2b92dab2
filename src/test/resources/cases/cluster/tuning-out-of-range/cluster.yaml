cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  r0:
    type: drbd
    over: /dev/disk/by-id/virtio-store1
    protocol: A
    on-congestion: { b: pull-ahead }
    options:
      al-extents: 257
      sndbuf-size: 0
      rcvbuf-size: 16M
      c-fill-target: 1.5K
      c-min-rate: 0
