#!/bin/sh
# Two fresh nodes that take over from each other as the documentation of Pacemaker and DRBD sets it up: an ext4 over DRBD,
# an address and log.service, with default times; for bench/run failover. Ends when db1 has all of it in use.
# Sources: "Clusters from Scratch" (Pacemaker 2.1), "The DRBD User's Guide" for 8.4, "Integrating DRBD with Pacemaker clusters".
# usage: pacemaker-by-hand.sh SSH_CONFIG bmc|watchdog BMC_PASSWORD [COUNT]
# With COUNT, that many services of scenarios/fixtures/apps.sh, each on a logical volume, replace log.service,
# and the timeouts and monitor intervals suit an emulated CPU with that many agents.
set -eu
config=$1
fencing=$2
password=$3
apps=${4:-}
patience=${apps:+300s}
# the two roles of a clone need different intervals
interval=${apps:+120s} unpromoted_interval=${apps:+121s}
case $fencing in
  bmc) packages=fence-agents daemons='corosync pacemaker' quorum='two_node: 1' boards='board-db1 board-db2' ;;
  watchdog) packages='sbd corosync-qdevice' daemons='corosync corosync-qdevice pacemaker' boards='' quorum='device {
    model: net
    votes: 1
    net {
      host: 10.1.0.9
      algorithm: ffsplit
      tls: off
    }
  }' ;;
esac
on() { ssh -F "$config" "$1" 'sh -seu'; } # NODE: runs standard input there

for_each() { # FUNCTION that prints the text for one service
  for n in $(seq "${apps:-1}"); do
    disk=/dev/disk/by-id/virtio-data directory=/srv/data address=10.1.0.30 unit=log
    [ -z "$apps" ] || disk=/dev/vg/r$n directory=/srv/app$n address=10.1.0.$((100 + n)) unit=app$n
    $1
  done
}
replica() {
  cat <<END
${apps:+lvcreate -q --size 16M --name r$n vg}
cat > /etc/drbd.d/r$n.res <<'FILE'
resource r$n {
  disk { fencing resource-and-stonith; }
  handlers {
    fence-peer "/usr/lib/drbd/crm-fence-peer.sh";
    after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
  }
  device /dev/drbd$n;
  disk $disk;
  meta-disk internal;
  on db1 { address 10.0.254.1:$((7788 + n)); }
  on db2 { address 10.0.254.2:$((7788 + n)); }
}
FILE
drbdadm create-md --force r$n
drbdadm up r$n
mkdir -p $directory
END
}
file_system() {
  cat <<END
until grep -q '^ *$n: cs:Connected' /proc/drbd; do sleep 1; done
drbdadm new-current-uuid --clear-bitmap r$n/0
drbdadm primary r$n
mkfs.ext4 -q /dev/drbd$n
drbdadm secondary r$n
END
}
resources() {
  cat <<END
    <clone id="drbd-clone$n">
      <meta_attributes id="drbd-clone-meta$n">
        <nvpair id="drbd-clone-promotable$n" name="promotable" value="true"/>
        <nvpair id="drbd-clone-promoted-max$n" name="promoted-max" value="1"/>
        <nvpair id="drbd-clone-clone-max$n" name="clone-max" value="2"/>
        <nvpair id="drbd-clone-notify$n" name="notify" value="true"/>
      </meta_attributes>
      <primitive id="drbd$n" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="drbd-set$n"><nvpair id="drbd-resource$n" name="drbd_resource" value="r$n"/></instance_attributes>
        <operations>
          <op id="drbd-start$n" name="start" interval="0s" timeout="240s"/>
          <op id="drbd-stop$n" name="stop" interval="0s" timeout="100s"/>
          <op id="drbd-monitor-promoted$n" name="monitor" interval="${interval:-29s}" role="Promoted"/>
          <op id="drbd-monitor$n" name="monitor" interval="${unpromoted_interval:-31s}" role="Unpromoted"/>
        </operations>
      </primitive>
    </clone>
    <group id="all$n">
      <primitive id="fs$n" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="fs-set$n">
          <nvpair id="fs-device$n" name="device" value="/dev/drbd$n"/>
          <nvpair id="fs-directory$n" name="directory" value="$directory"/>
          <nvpair id="fs-type$n" name="fstype" value="ext4"/>
        </instance_attributes>
        <operations><op id="fs-monitor$n" name="monitor" interval="${interval:-20s}" timeout="${patience:-40s}"/></operations>
      </primitive>
      <primitive id="ip$n" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-set$n">
          <nvpair id="ip-address$n" name="ip" value="$address"/>
          <nvpair id="ip-prefix$n" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations><op id="ip-monitor$n" name="monitor" interval="${interval:-30s}"/></operations>
      </primitive>
      <primitive id="log$n" class="systemd" type="$unit">
        <operations><op id="log-monitor$n" name="monitor" interval="${interval:-60s}"/></operations>
      </primitive>
    </group>
END
}
constraints() {
  cat <<END
    <rsc_colocation id="with-drbd$n" score="INFINITY" rsc="all$n" with-rsc="drbd-clone$n" with-rsc-role="Promoted"/>
    <rsc_order id="after-drbd$n" first="drbd-clone$n" first-action="promote" then="all$n" then-action="start"/>
    <rsc_location id="prefer-db1$n" rsc="all$n" node="db1" score="50"/>
END
}
started() {
  cat <<END
until crm_resource --locate --resource log$n 2> /dev/null | grep -q 'running on: db1'; do sleep 10; done
END
}

prepare() { # last byte of the address for the copies
  cat <<END
printf 'auto eth1\niface eth1 inet static\n  address 10.0.254.$1/30\n' > /etc/network/interfaces.d/eth1
ifup eth1
printf '10.0.254.1 db1\n10.0.254.2 db2\n' >> /etc/hosts
export DEBIAN_FRONTEND=noninteractive
# nothing is started before it is set up
printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d
chmod 755 /usr/sbin/policy-rc.d
apt-get -qq update
apt-get -qq install --no-install-recommends drbd-utils corosync pacemaker pacemaker-cli-utils resource-agents psmisc $packages > /dev/null
rm /usr/sbin/policy-rc.d
modprobe drbd
${apps:+vgcreate -q vg /dev/disk/by-id/virtio-data}
$(for_each replica)
cat > /etc/corosync/corosync.conf <<'FILE'
totem {
  version: 2
  cluster_name: stock
  transport: knet
  ${apps:+token: 20000}
  crypto_cipher: aes256
  crypto_hash: sha256
}
quorum {
  provider: corosync_votequorum
  $quorum
}
nodelist {
  node {
    name: db1
    nodeid: 1
    ring0_addr: 10.0.254.1
  }
  node {
    name: db2
    nodeid: 2
    ring0_addr: 10.0.254.2
  }
}
logging {
  to_syslog: yes
}
FILE
END
}

board() { # NODE, seconds that its power is cut later: only one of two may be quick
  [ "$fencing" = bmc ] || return 0
  cat <<END
    <primitive id="board-$1" class="stonith" type="fence_redfish">
      <instance_attributes id="board-$1-set">
        <nvpair id="board-$1-ip" name="ip" value="169.254.77.4"/>
        <nvpair id="board-$1-port" name="ipport" value="443"/>
        <nvpair id="board-$1-insecure" name="ssl_insecure" value="1"/>
        <nvpair id="board-$1-system" name="systems_uri" value="/redfish/v1/Systems/$1"/>
        <nvpair id="board-$1-user" name="username" value="cairn"/>
        <nvpair id="board-$1-password" name="password" value="$password"/>
        <nvpair id="board-$1-hosts" name="pcmk_host_list" value="$1"/>
        <nvpair id="board-$1-delay" name="pcmk_delay_base" value="$2"/>
      </instance_attributes>
    </primitive>
END
}

prepare 1 | on db1 & first=$!
prepare 2 | on db2
wait $first
key=$(echo 'corosync-keygen -l > /dev/null; base64 -w 0 /etc/corosync/authkey' | on db1)
echo "echo $key | base64 -d > /etc/corosync/authkey; chmod 400 /etc/corosync/authkey" | on db2
if [ "$fencing" = watchdog ]; then
  echo 'apt-get -qq update; DEBIAN_FRONTEND=noninteractive apt-get -qq install corosync-qnetd > /dev/null < /dev/null' | on client
  # The watchdog's timeout must exceed qdevice's sync_timeout of 30 s: crmsh takes 35 s (crmsh/sbd.py,
  # SBD_WATCHDOG_TIMEOUT_DEFAULT_WITH_QDEVICE). stonith-watchdog-timeout is twice that.
  for node in db1 db2; do echo 'echo SBD_WATCHDOG_TIMEOUT=35 >> /etc/default/sbd; systemctl enable -q sbd' | on $node; done
fi
start() { echo "systemctl add-wants -q multi-user.target $daemons; systemctl restart $daemons" | on "$1"; }
start db1 & first=$!
start db2
wait $first
on db1 <<END
$(for_each file_system)
until crm_mon -1 2> /dev/null | grep -q 'Online: \[ db1 db2 \]'; do sleep 1; done
[ $fencing = bmc ] || crm_attribute --name stonith-watchdog-timeout --update 70
cat > /root/stock.xml <<'FILE'
<configuration>
  <resources>
$(for_each resources)
$(board db1 5s)
$(board db2 0s)
  </resources>
  <constraints>
$(for_each constraints)
$(for id in $boards; do echo "    <rsc_location id='$id-elsewhere' rsc='$id' node='${id#board-}' score='-INFINITY'/>"; done)
  </constraints>
</configuration>
FILE
${patience:+crm_attribute --type op_defaults --name timeout --update $patience}
cibadmin --modify --allow-create --scope configuration --xml-file /root/stock.xml
$(for_each started)
crm_attribute --type rsc_defaults --name resource-stickiness --update 200
crm_resource --wait --timeout=1800
for board in $boards; do
  # the agents' metadata is waited for only some seconds, which an emulated node may not meet
  until crm_resource --locate --resource \$board 2> /dev/null | grep -q 'is running on'; do
    crm_resource --cleanup --resource \$board > /dev/null 2>&1 || true
    sleep 10
  done
done
END
