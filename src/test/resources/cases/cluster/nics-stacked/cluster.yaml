cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
  far: { ssh: root@10.1.0.7, address: 10.0.254.3 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: { a: eno1, b: eno1, far: eth0 } }
  replication: { subnet: 10.0.254.0/24, interface: { a: eno2, b: enp3s0f1, far: eno2 } }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: a, address: 10.0.254.30 }
  r1: { type: drbd, over: /dev/disk/by-id/virtio-b, prefer: a, network: lan, address: 10.1.0.30 }
