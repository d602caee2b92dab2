# The job that bench/ansible.sh gives to Cairn; pair-playbook.yml is the same job for Ansible.
cluster: bench-pair
nodes:
  alpha: { ssh: root@192.168.10.11 }
  beta:  { ssh: root@192.168.10.12 }
networks:
  office: { subnet: 192.168.10.0/24, interface: eth0 }
layers:
  r0:       { type: drbd, over: /dev/disk/by-id/virtio-a, prefer: alpha }
  r1:       { type: drbd, over: /dev/disk/by-id/virtio-b, prefer: alpha }
  projects: { type: ext4, over: r0, mount: /srv/projects }
  vg0:      { type: vg, over: r1 }
  lv0:      { type: lv, over: vg0, size: 400M }
  archive:  { type: xfs, over: lv0, mount: /srv/archive }
lab: { system: debian/12, memory: 768M, disks: { a: 512M, b: 512M } }
