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
    options:
      protocol: A
      fencing: dont-care
      after-sb-0pri: discard-younger-primary
      shared-secret: not-for-output
      csums-alg: md5
      disk-flushes: no
      max-bufers: 16000
      al-extents: 65534
      max-epoch-size: "8000; allow-two-primaries yes"
      sndbuf-size: "1M; } net { protocol A"
      c-min-rate: 4096
