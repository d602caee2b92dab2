# A3: Xen guests on LVM on DRBD, at two sites with one NIC each. The standby takes over by itself, stops its own work meanwhile,
# and gives the guests back. After the first `cairn apply` has installed Xen, reboot both servers, and apply again.
# Manual: docs/reference-systems.md
#
# The design takes over without fencing, so a cut WAN link starts the guests at both sites. Here a witness at a third site decides,
# and the server that loses its vote resets itself by its watchdog. To simulate the link in the lab:
#   cairn lab link delay milo1 milo2 --ms 40 --mbit 100
cluster: milo

nodes:
  milo1:   { ssh: root@192.168.0.1, fence: watchdog }
  milo2:   { ssh: root@192.168.0.2, fence: watchdog }
  witness: { ssh: root@192.168.0.3 }

networks:
  wan: { subnet: 192.168.0.0/24, interface: eth0, bridge: xen-br0 }

layers:
  r1:      { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [milo1, milo2], protocol: C, link: wan, rate: 10M, prefer: milo1 }
  my_vg:   { type: vg, over: r1 }
  test_lv: { type: lv, over: my_vg, size: 64M }
  lvm1:    { type: ext4, over: test_lv, mount: /mnt/lvm1 }
  web1_lv: { type: lv, over: my_vg, size: 64M }
  web2_lv: { type: lv, over: my_vg, size: 64M }
  web1:    { type: xen, over: web1_lv, image: debian/12, memory: 256M, network: wan, address: 192.168.0.11/24 }
  web2:    { type: xen, over: web2_lv, image: debian/12, memory: 256M, network: wan, address: 192.168.0.12/24 }
  scratch: { type: ext4, over: /dev/disk/by-id/virtio-scratch, nodes: [milo2], mount: /srv/scratch }
  busy:
    type: service
    over: scratch
    unit: busy.service
    yields: r1
    files:
      /etc/systemd/system/busy.service:
        content: |
          [Service]
          ExecStart=/bin/sh -c 'while sleep 60; do date >> /srv/scratch/work; done'
          [Install]
          WantedBy=multi-user.target

failover: automatic
witness: witness
failback: true
node-timeout: 20s

# The lab's guest image is a small program that counts its boots. Debian's needs volumes of 4G.
lab:
  system: debian/12
  memory: 2G
  disks: { data: 256M, scratch: 64M }
