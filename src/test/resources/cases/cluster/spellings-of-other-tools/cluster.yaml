cluster: nas
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1, mtu: "9000" }
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
  lan6: { subnet: "fd00::/64", interface: eth0, gateway: "fe80::1" }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: n1 }
  vg: { type: vg, over: r0 }
  lv: { type: lv, over: vg, size: 1G }
  disk: { type: lv, over: vg, size: 1G }
  data: { type: ext4, over: lv, mount: /srv/data }
  ip: { type: vip, over: r0, network: lan, address: 10.1.0.30/24 }
  lun: { type: iscsi, over: [disk, ip], initiators: [IQN.2026-01.COM.EXAMPLE:A], chap: "iqn.2026-01.com.example:a" }
  home: { type: nfs, over: [data, ip], clients: 0.0.0.0/0, owner: 1000, options: [sec=sys, no_wdelay] }
  web: { type: service, over: data, unit: nginx, ready: /health }
notify: { webhook: "https://chat.example.com/hooks/abcdef" }
