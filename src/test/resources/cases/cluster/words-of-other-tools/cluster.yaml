cluster: nas
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1, fence: sbd, disks: [/dev/sdb] }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2, fence: { ipmi: 10.1.9.6, user: a, password: abcdef } }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1, mtu: "9000" }
  lan: { subnet: 10.1.0.0/24, interface: bond0, bond: { slaves: [eno1, eno2], mode: lacp } }
layers:
  r0: { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: n1 }
  vg: { type: vg, over: r0 }
  lv: { type: lv, over: vg, size: 1G }
  disk: { type: lv, over: vg, size: 1G }
  data: { type: ext4, over: lv, mount: /srv/data }
  ip: { type: vip, over: r0, network: lan, address: 10.1.0.30/24 }
  crypt: { type: dm-crypt, over: lv }
  home: { type: nfs, over: [data, ip], clients: ["*", host1], options: [fsid=0, crossmnt], path: /srv/data/home }
  docs: { type: smb, over: [data, ip], users: [Anna, "@staff"], realm: EXAMPLE }
  cron: { type: service, over: data, unit: cron.timer, ready: true, files: { /etc/a: { src: a, owner: "root:adm" } } }
  vm: { type: kvm, over: disk, image: debian/13, network: lan, nics: [lan], tpm2: true }
failover: auto
witness: 10.1.0.8
