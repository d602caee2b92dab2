# Written by `cairn protect`.
cluster: cases

nodes:
  node1: { ssh: root@10.1.0.5, address: 10.1.0.5 }
  node2: { ssh: root@10.1.0.6, address: 10.1.0.6 }

networks:
  replication: { subnet: 10.1.0.0/24, interface: eth0 } # DRBD does not encrypt

layers:
  # its other volumes stay unchanged
  vg0: { type: vg, existing: true, nodes: [node2] }
  # the second replica
  r0-disk: { type: lv, over: vg0, size: 400M }
  # its DRBD metadata
  r0-meta: { type: lv, over: vg0, size: 4M }
  # the data is copied from the source
  r0:
    type: drbd
    over: { node1: /dev/disk/by-id/virtio-store1-part1, node2: r0-disk }
    metadata: { node1: /dev/disk/by-id/virtio-store1-part2, node2: r0-meta }
    prefer: node1
    source: node1
  # the existing file system; this name becomes its label
  r0-data: { type: xfs, over: r0, mount: /srv/data }
  # stopped once; node2 gets its packages and its configuration
  iperf3: { type: service, over: r0-data, unit: iperf3.service, packages: [iperf3] }

failover: manual
protect: r0
