# A file and block server: an NFS export, an SMB share and an iSCSI target behind one floating IP, with manual failover.
cluster: exports

nodes:
  nas1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  nas2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  r0:    { type: drbd, over: /dev/disk/by-id/virtio-data, prefer: nas1 }
  store: { type: vg, over: r0 }
  ip:    { type: vip, over: r0, network: lan, address: 10.1.0.30/24 }

  lv1:   { type: lv, over: store, size: 128M }
  data:  { type: ext4, over: lv1, mount: /srv/data }
  home:  { type: nfs, over: [data, ip], clients: [10.1.0.0/24] }

  lv2:   { type: lv, over: store, size: 128M }
  files: { type: ext4, over: lv2, mount: /srv/files, options: [sync] }
  docs:  { type: smb, over: [files, ip], users: [accounting] }

  disk:  { type: lv, over: store, size: 128M }
  lun0:  { type: iscsi, over: [disk, ip], initiators: ["iqn.2026-01.com.example:host1"], chap: host1 }

failover: manual

# How `cairn lab up` builds the lab VMs; real nodes ignore it.
lab:
  memory: 768M
  disks: { data: 512M }
