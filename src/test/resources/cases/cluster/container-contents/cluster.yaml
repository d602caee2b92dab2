cluster: one
nodes:
  box: { ssh: root@10.1.0.5 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0, bridge: br0 }
layers:
  store: { type: ext4, over: /dev/disk/by-id/virtio-a, mount: /srv/store }
  app: { type: service, over: store, unit: app, files: { /etc/motd: { content: node } } }
  shop:
    type: lxc
    over: store
    image: debian/13
    ssh-keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA anna]
    files:
      /etc/motd: { content: shop }
      /srv/store/index.html: { content: shop }
      /etc/hosts: { content: "" }
      /root/.ssh/authorized_keys: { content: "" }
  mail:
    type: lxc
    over: store
    image: debian/13
    ssh-keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAA, ~/.ssh/id_ed25519.pub]
    files:
      /etc/motd: { content: mail, restart: true }
