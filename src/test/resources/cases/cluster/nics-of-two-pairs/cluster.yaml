cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: { redfish: "https://10.9.0.1/redfish/v1/Systems/1", user: cairn } }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { redfish: "https://10.9.0.2/redfish/v1/Systems/1", user: cairn } }
  c: { ssh: root@10.1.0.7, address: 10.0.253.2, fence: { redfish: "https://10.9.0.3/redfish/v1/Systems/1", user: cairn } }
  d: { ssh: root@10.1.0.8, address: 10.0.253.3, fence: { redfish: "https://10.9.0.4/redfish/v1/Systems/1", user: cairn } }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
  direct: { subnet: 10.0.254.0/30, interface: eth1, nodes: [a, b] }
  routed: { subnet: 10.0.253.0/24, interface: eth1, nodes: [c, d], gateway: 10.0.253.1 }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-a, nodes: [a, b], prefer: a }
  r1: { type: drbd, over: /dev/disk/by-id/virtio-a, nodes: [c, d], prefer: c }
failover: automatic
