cluster: machines

nodes:
  host1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  host2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

layers:
  r0:     { type: drbd, over: /dev/disk/by-id/virtio-store0, prefer: host1 }
  vms:    { type: vg, over: r0 }
  system: { type: lv, over: vms, size: 4G }
  data:   { type: lv, over: vms, size: 4G }
  web:    { type: kvm, over: [system, data], image: /srv/installer.iso, firmware: uefi }

backup: { to: /mnt/backup }
