# PostgreSQL on two rented servers, behind the provider's failover IP. Manual: docs/recipes/rented-servers.md
cluster: rented

nodes:
  db1: { ssh: root@203.0.113.10, address: 192.168.100.1 }
  db2: { ssh: root@198.51.100.20, address: 192.168.100.2 }

networks:
  vswitch: { subnet: 192.168.100.0/24, interface: eth0, vlan: 4000, mtu: 1400 }

layers:
  r0:   { type: drbd, over: /dev/disk/by-id/virtio-data, nodes: [db1, db2], prefer: db1 }
  data: { type: ext4, over: r0, mount: /var/lib/postgresql }
  public:
    type: vip
    over: data
    address: 192.0.2.77
    packages: [curl, ca-certificates]
    files:
      /etc/robot.netrc: { from: robot.netrc, secret: true }
    route:
      run: |
        curl -fsS --netrc-file /etc/robot.netrc -d "active_server_ip=$CAIRN_SSH_HOST" \
          "https://robot-ws.your-server.de/failover/$CAIRN_ADDRESS"
      check: |
        answer=$(curl -fsS --max-time 20 --netrc-file /etc/robot.netrc \
          "https://robot-ws.your-server.de/failover/$CAIRN_ADDRESS")
        echo "$answer" | tr -d ' ' | grep -qF "\"active_server_ip\":\"$CAIRN_SSH_HOST\""
  db:   { type: service, over: [data, public], unit: postgresql.service, packages: [postgresql], ready: 5432 }

failover: manual
