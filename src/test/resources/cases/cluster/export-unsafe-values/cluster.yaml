cluster: c
nodes:
  a: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  b: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: a }
  data: { type: ext4, over: r0, mount: /srv/data }
  ip:   { type: vip, over: data, network: lan, address: 10.1.0.30/24 }
  home: { type: nfs, over: [data, ip], clients: ["*"], options: [async], path: ../etc, owner: www-data }
  docs: { type: smb, over: [data, ip], users: ["a b"], path: /srv/data/docs }
  lun0: { type: iscsi, over: [r0, ip], initiators: [host1] }
