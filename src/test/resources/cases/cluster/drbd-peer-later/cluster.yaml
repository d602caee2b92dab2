cluster: later
nodes:
  one: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { ipmi: 10.1.9.5, user: cairn } }
  two: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { ipmi: 10.1.9.6, user: cairn } }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, peer: later }
  r1: { type: drbd, over: /dev/disk/by-id/virtio-b, nodes: [one], peer: later, protocol: A }
failover: automatic
