# Two servers that report a lost replica or disk, a split brain, a failover and a filling pool.
# `cairn apply` asks for the webhook URL of Slack, Mattermost or ntfy; `cairn notify --test` tries it.
cluster: alerts

nodes:
  node1: { ssh: root@10.1.0.5, address: 10.0.254.1 }
  node2: { ssh: root@10.1.0.6, address: 10.0.254.2 }

networks:
  replication: { subnet: 10.0.254.0/30, interface: eth1 }
  lan:         { subnet: 10.1.0.0/24, interface: eth0 }

layers:
  vg0:  { type: vg, over: /dev/disk/by-id/virtio-data }
  pool: { type: thinpool, over: vg0, size: 60% }
  vol:  { type: thin, over: pool, size: 512M }
  r0:   { type: drbd, over: vol, prefer: node1 }
  data: { type: ext4, over: r0, mount: /srv/data }

notify:
  webhook: secret         # or the URL itself, if it has no token
  # mail: ops@example.com # needs a sendmail command on the nodes

# How `cairn lab up` builds the lab VMs; real nodes ignore it.
lab:
  memory: 768M
  disks: { data: 2G }
