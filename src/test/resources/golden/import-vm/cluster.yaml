cluster: c
nodes:
  n1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  n2: { ssh: root@10.1.0.6, address: 10.0.254.2 }
networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }
layers:
    # the storage
    vg: { type: vg, over: /dev/disk/by-id/virtio-data }
    shop:
      type: kvm
      storage: { over: vg, prefer: n1, disks: { system: 8M, data1: 8M } }
      image: "/srv/import/shop/shop.ova/Shop app-disk1.vmdk"
      images:
        shop-data1: "/srv/import/shop/shop.ova/Shop app-disk2.vmdk"
      memory: 256M
      cpus: 1
      bus: sata
      uuid: 4213a1b2-5c3d-4e6f-8a9b-0c1d2e3f4a5b
      network: lan
      mac: "00:50:56:8a:12:34"
      nic-model: e1000e
      cloud-init: false

# no fencing yet
failover: manual
