# Written by `cairn adopt`.
cluster: handbuilt

nodes:
  alice: { ssh: root@10.0.254.1, address: 10.0.254.1, fence: { ipmi: 10.1.9.5, user: admin } }
  bob: { ssh: root@10.0.254.2, address: 10.0.254.2, fence: { ipmi: 10.1.9.6, user: admin } }

networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
  replication: { subnet: 10.0.254.0/30, interface: eth1 }

layers:
  # local storage
  hdd: { type: raid1, over: [/dev/disk/by-id/virtio-hdd1, /dev/disk/by-id/virtio-hdd2] }
  vg0: { type: vg, over: hdd }
  pool: { type: thinpool, over: vg0, size: 300M }
  files: { type: thin, over: pool, size: 1G }
  system: { type: vg, over: /dev/disk/by-id/virtio-ssd, existing: true }
  webdata: { type: lv, over: system, size: 200M }
  # Pacemaker: WebData-clone, WebSite
  web: { type: drbd, over: webdata, prefer: alice }
  www: { type: ext4, over: web, mount: /srv/www }
  ip: { type: vip, over: www, network: lan, address: 10.1.0.30/24 }
  shop: { type: service, over: [www, ip], unit: shop.service }
  postgresql: { type: service, over: [www, ip, shop], unit: postgresql.service, ready: 5432 }
  # share is promoted by hand
  share: { type: drbd, over: files, prefer: alice }
  # on share
  vgshare: { type: vg, over: share }
  home: { type: lv, over: vgshare, size: 320M }
  home2: { type: xfs, over: home, mount: /srv/home, options: [noatime] }
  lxc-wiki: { type: service, over: home2, unit: lxc@wiki.service }

failover: automatic

# `cairn apply` takes over the running cluster, and `cairn release` gives it back.
adopt: true
