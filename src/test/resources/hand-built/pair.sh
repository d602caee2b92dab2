# A pair as the guides of LINBIT and ClusterLabs build it, without Cairn, and with the usual mistakes.
# The first argument names the stage to run on this node.
#
#   disk -> system -> logs -> ext4 from fstab
#                  -> webdata -> DRBD web -> ext4, floating IP, a service and PostgreSQL under Pacemaker
#   raid1 hdd -> vg0 -> pool -> files -> DRBD share -> vgshare -> home -> XFS from fstab, and a container
# shellcheck disable=SC2016 # systemd-run passes scripts on
set -eu

resource() { # NAME MINOR PORT DISK
  cat > "/etc/drbd.d/$1.res" <<END
resource $1 {
  protocol C;
  device /dev/drbd$2;
  disk $4;
  meta-disk internal;
  net { cram-hmac-alg sha1; shared-secret "Kx7-not-for-output"; }
  on alice { address 10.0.254.1:$3; }
  on bob { address 10.0.254.2:$3; }
}
END
}

reject() { printf 'devices {\n  scan_lvs = 1\n  global_filter = [ "r|%s|" ]\n}\n' "$1" > /etc/lvm/lvmlocal.conf; }

storage() {
  mdadm --create /dev/md/hdd --run --assume-clean --level=1 --raid-devices=2 /dev/disk/by-id/virtio-hdd1 /dev/disk/by-id/virtio-hdd2
  reject /dev/vg0/files
  vgcreate vg0 /dev/md/hdd
  vgcreate system /dev/disk/by-id/virtio-ssd
  lvcreate --size 20M --name logs system
  mkfs.ext4 -q /dev/system/logs
  mkdir /srv/logs
  echo '/dev/system/logs /srv/logs ext4 defaults 0 2' >> /etc/fstab
  mount /srv/logs
  lvcreate --size 200M --name webdata system
  lvcreate --size 300M --thinpool pool vg0
  lvcreate --virtualsize 1G --thin --name files vg0/pool
  ip address add "10.0.254.$([ "$(uname -n)" = alice ] && echo 1 || echo 2)/30" dev eth1 2> /dev/null || true
  ip link set eth1 up
  sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf
  resource web 3 7801 /dev/system/webdata
  resource share 5 7805 /dev/vg0/files
  sed -i 's/net { /net { after-sb-0pri discard-younger-primary; /' /etc/drbd.d/share.res
  /usr/share/mdadm/mkconf > /etc/mdadm/mdadm.conf
  drbdadm create-md --force all
  drbdadm up all
  mkdir -p /srv/www /srv/home /var/lib/lxc/wiki
  echo '/dev/vgshare/home /srv/home xfs noatime,nofail 0 0' >> /etc/fstab
  cat > /var/lib/lxc/wiki/config <<'END'
lxc.rootfs.path = dir:/srv/home/wiki
lxc.mount.entry = /usr usr none ro,bind,create=dir 0 0
lxc.net.0.type = empty
lxc.apparmor.profile = unconfined
lxc.init.cmd = /usr/bin/sleep infinity
lxc.signal.halt = SIGKILL
lxc.start.auto = 1
END
  printf '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' > /etc/systemd/system/shop.service
  systemctl enable shop.service
}

data() {
  drbdadm wait-connect all
  drbdadm new-current-uuid --clear-bitmap web/0
  drbdadm new-current-uuid --clear-bitmap share/0
  drbdadm primary all
  mkfs.ext4 -q /dev/drbd3
  mount /dev/drbd3 /mnt
  cp -a /root/db /mnt/db
  umount /mnt
  drbdadm secondary web
  vgcreate vgshare /dev/drbd5
  lvcreate --size 320M --name home vgshare
  mkfs.xfs -q /dev/vgshare/home
  mount /srv/home
  mkdir /srv/home/wiki /srv/home/wiki/proc /srv/home/wiki/dev
  ln -s usr/lib usr/lib64 /srv/home/wiki
  lxc-start --name wiki
}

pacemaker() {
  mkdir -p /etc/corosync
  cat > /etc/corosync/corosync.conf <<'END'
totem {
  version: 2
  cluster_name: shop
  token: 30000
}
nodelist {
  node {
    name: alice
    nodeid: 1
    ring0_addr: 10.0.254.1
  }
  node {
    name: bob
    nodeid: 2
    ring0_addr: 10.0.254.2
  }
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
END
  apt-get -qq update
  DEBIAN_FRONTEND=noninteractive apt-get -qq -y -o Dpkg::Options::=--force-confold install --no-install-recommends corosync pacemaker pacemaker-cli-utils resource-agents
  systemctl start pacemaker
}

# the database's files go to the replicated file system later
postgres() {
  mkdir -p /etc/postgresql-common
  echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf
  DEBIAN_FRONTEND=noninteractive apt-get -qq -y -o Dpkg::Options::=--force-confold install --no-install-recommends postgresql
  systemctl disable --now postgresql.service
  pg_createcluster --datadir=/srv/www/db -o listen_addresses='*' -o max_wal_size=32MB -o min_wal_size=32MB "$(ls /usr/lib/postgresql)" main -- --no-sync
  echo 'host all all 10.1.0.0/24 trust' >> "$(ls /etc/postgresql/*/main/pg_hba.conf)"
  mv /srv/www/db /root/db
}

resources() {
  until crm_node --quorum 2> /dev/null | grep -qx 1 && crmadmin --dc_lookup > /dev/null 2>&1; do sleep 2; done
  crm_attribute --name stonith-enabled --update false
  crm_attribute --type op_defaults --name timeout --update 180s
  crm_attribute --type rsc_defaults --name resource-stickiness --update 100
  version=$(ls /usr/lib/postgresql)
  cibadmin --replace --scope resources --xml-pipe <<END
<resources>
  <clone id="WebData-clone">
    <meta_attributes id="WebData-meta">
      <nvpair id="WebData-promotable" name="promotable" value="true"/>
      <nvpair id="WebData-notify" name="notify" value="true"/>
    </meta_attributes>
    <primitive id="WebData" class="ocf" provider="linbit" type="drbd">
      <instance_attributes id="WebData-set"><nvpair id="WebData-resource" name="drbd_resource" value="web"/></instance_attributes>
    </primitive>
  </clone>
  <group id="WebSite">
    <meta_attributes id="WebSite-meta"><nvpair id="WebSite-role" name="target-role" value="Stopped"/></meta_attributes>
    <primitive id="WebFS" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="WebFS-set">
        <nvpair id="WebFS-device" name="device" value="/dev/drbd3"/>
        <nvpair id="WebFS-directory" name="directory" value="/srv/www"/>
        <nvpair id="WebFS-fstype" name="fstype" value="ext4"/>
      </instance_attributes>
    </primitive>
    <primitive id="ClusterIP" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="ClusterIP-set">
        <nvpair id="ClusterIP-ip" name="ip" value="10.1.0.30"/>
        <nvpair id="ClusterIP-mask" name="cidr_netmask" value="32"/>
      </instance_attributes>
    </primitive>
    <primitive id="Shop" class="systemd" type="shop"/>
    <primitive id="DB" class="ocf" provider="heartbeat" type="pgsql">
      <instance_attributes id="DB-set">
        <nvpair id="DB-pgctl" name="pgctl" value="/usr/lib/postgresql/$version/bin/pg_ctl"/>
        <nvpair id="DB-pgdata" name="pgdata" value="/srv/www/db"/>
        <nvpair id="DB-config" name="config" value="/etc/postgresql/$version/main/postgresql.conf"/>
        <nvpair id="DB-socketdir" name="socketdir" value="/var/run/postgresql"/>
      </instance_attributes>
    </primitive>
  </group>
</resources>
END
  constraint '<rsc_colocation id="fs-with-drbd" rsc="WebSite" with-rsc="WebData-clone" with-rsc-role="Promoted" score="INFINITY"/>'
  constraint '<rsc_location id="cli-prefer-WebSite" rsc="WebSite" role="Started" node="alice" score="INFINITY"/>'
  until drbdadm role web | grep -q ^Primary; do sleep 2; done
  crm_resource --resource WebSite --meta --delete-parameter target-role
  until crm_resource --resource DB --locate 2> /dev/null | grep -q 'is running on'; do sleep 2; done
}

constraint() { cibadmin --create --scope constraints --xml-text "$1"; }

# on one node only
drift() {
  reject /dev/sdb1
  sed -i 's/net { /net { max-buffers 8000; /' /etc/drbd.d/web.res
  mdadm /dev/md/hdd --fail /dev/disk/by-id/virtio-hdd2 --remove /dev/disk/by-id/virtio-hdd2
}

# the fixes that the findings give
repair_node() {
  sed -i 's/max-buffers 8000; //; s/discard-younger-primary/disconnect/' /etc/drbd.d/*.res
  sed -i 's|^  net {|  disk { fencing resource-only; }\n&|' /etc/drbd.d/web.res
  sed -i 's|handlers {|& fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";|' /etc/drbd.d/global_common.conf
  drbdadm adjust all
  sed -i 's/noatime,nofail/noatime,noauto/' /etc/fstab
  sed -i 's/lxc.start.auto = 1/lxc.start.auto = 0/' /var/lib/lxc/wiki/config
  systemctl disable shop.service drbd.service
  sed -i 's|^devices {|&\n\tscan_lvs = 1\n\tfilter = [ "r#/dev/vg0/files#" ]|' /etc/lvm/lvm.conf
  echo 'activation { thin_pool_autoextend_threshold = 70 }' > /etc/lvm/lvmlocal.conf
  if grep -q '\[U_\]' /proc/mdstat; then
    mdadm /dev/md/hdd --add /dev/disk/by-id/virtio-hdd2
    while grep -q '\[U_\]' /proc/mdstat; do sleep 1; done
  fi
}

repair_cib() {
  cibadmin --delete --xpath "//rsc_location[@id='cli-prefer-WebSite']"
  constraint '<rsc_order id="fs-after-drbd" first="WebData-clone" first-action="promote" then="WebSite" then-action="start"/>'
  for node in alice:5 bob:6; do
    id=fence-${node%:*}
    cibadmin --create --scope resources --xml-pipe <<END
<primitive id="$id" class="stonith" type="fence_ipmilan">
  <instance_attributes id="$id-set">
    <nvpair id="$id-host" name="pcmk_host_list" value="${node%:*}"/>
    <nvpair id="$id-ip" name="ip" value="10.1.9.${node#*:}"/>
    <nvpair id="$id-user" name="username" value="admin"/>
    <nvpair id="$id-password" value="Kx7-not-for-output" name="password"/>
  </instance_attributes>
</primitive>
END
  done
  crm_attribute --name stonith-enabled --update true
  # no BMC answers at these addresses
  until crm_mon --one-shot --output-as=xml | grep -q '<failure '; do sleep 2; done
}

# on bob: a client that notes each acknowledged row
client() {
  psql -h 10.1.0.30 -U postgres -c 'create table t (n int)'
  systemd-run --unit=client sh -c 'n=0; while sleep 3; do n=$$((n + 1))
    PGCONNECT_TIMEOUT=20 timeout 60 psql -q -h 10.1.0.30 -U postgres -c "insert into t values ($$n)" && echo "$$n $$(date +%s)" >> /root/acknowledged
  done'
}

lost_rows() {
  cut -d ' ' -f 1 /root/acknowledged | sort > /root/wanted
  psql -At -h 10.1.0.30 -U postgres -c 'select n from t' > /root/stored
  [ -s /root/wanted ]
  sort /root/stored | comm -23 /root/wanted -
}

# on alice: ends when a file system or the floating IP goes away
watcher() {
  systemd-run --unit=watcher sh -ec 'exec 3> /srv/www/open 4> /srv/home/open
    while sleep 1; do echo >&3; echo >&4; ip -oneline address show to 10.1.0.30 | grep -q .; done'
}

"$1"
