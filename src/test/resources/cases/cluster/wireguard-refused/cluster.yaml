cluster: c
nodes:
  a: { ssh: root@198.51.100.5 }
  b: { ssh: root@b.example.com }
  c: { ssh: root@198.51.100.7, address: 10.99.0.3 }
networks:
  lan: { subnet: 198.51.100.0/24, interface: eth0 }
  wan:
    subnet: 10.99.0.0/24
    interface: eth0
    bridge: br0
    wireguard:
      port: 51820
      address: { b: 10.98.0.2, c: 10.99.0.4 }
      endpoint: { c: 198.51.100.5 }
