# A node for WatcherTest: the installed script with a clock, a /proc/drbd and tools that the test sets.
set +eu
mkdir -p /kernel /sys/block /dev/md /etc/drbd.d /usr/local/bin /run/cairn/lock /var/lib/cairn/holder /var/lib/cairn/backup /tools
mount -t proc proc /kernel
mount -t tmpfs proc /proc
ln -s /kernel/sys /proc/sys

# tool NAME OUTPUT [STATUS]
tool() {
  printf '%s\n' "$2" > "/tools/$1"
  printf '#!/bin/sh\necho "%s $*" >> /tools/calls\ncat /tools/%s\nexit %s\n' "$1" "$1" "${3:-0}" > "/usr/local/bin/$1"
  chmod +x "/usr/local/bin/$1"
}
for name in attrd_updater cibadmin corosync-quorumtool crm_resource stonith_admin dmsetup journalctl systemctl ping; do tool $name '' 1; done
printf '#!/bin/sh\n' > /usr/local/bin/smartctl
chmod +x /usr/local/bin/smartctl

# space LINE...: the rows of df, as in '/ 20% 3%'
space() {
  printf '%s\n' 'Mounted on Use% IUse%' "$@" > /tools/df
  printf '#!/bin/sh\ncat /tools/df\n' > /usr/local/bin/df
  chmod +x /usr/local/bin/df
}
space '/ 20% 3%' '/ 20% 3%'

# resource NAME [PORT]
resource() {
  for host in db1 db2; do
    printf '  on %s {\n    device /dev/drbd1 minor 1;\n    address ipv4 127.0.0.1:%s;\n  }\n' $host "${2:-0}"
  done > "/etc/drbd.d/$1.res"
}

# drbd CONNECTION ROLES DISKS [FLAGS]
drbd() {
  printf 'version: 8.4.11 (api:1/proto:86-101)\nsrcversion: 96ED19D4C144624490A9AB1\n\n 1: cs:%s ro:%s ds:%s C %s\n' \
    "$1" "$2" "$3" "${4:-r-----}" > /proc/drbd
  echo '    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0' >> /proc/drbd
}
active() { drbd Connected Primary/Secondary UpToDate/UpToDate; }
standby() { drbd Connected Secondary/Primary UpToDate/UpToDate; }
alone() { drbd WFConnection "$1/Unknown" UpToDate/DUnknown "${2-}"; }

# members RING 'FLAGS NAME'...
members() {
  text=$(printf 'Nodes:            2\nRing ID:          1.%s\n\n    Nodeid      Votes    Qdevice Name' "$1")
  shift
  for line; do text=$(printf '%s\n         1          1    %s' "$text" "$line"); done
  tool corosync-quorumtool "$text
         0          1            Qdevice"
}

# fencing ACTION TARGET ORIGIN STATUS DELEGATE WHEN
fencing() {
  printf '    <fence_event action="%s" target="%s" client="pacemaker-controld.8723" origin="%s" status="%s" delegate="%s" completed="%s"/>\n' \
    "$1" "$2" "$3" "$4" "$5" "$(date -u --date="$6" '+%F %T.315387Z')"
}

cairn_begins() { exec 9>> /run/cairn/lock/cairn.lock; flock 9; echo "$1 by root on desk, since $clock" > /run/cairn/lock/cairn.lock.holder; }
cairn_ends() { exec 9>&-; }

# boot UPTIME: what is in /run is lost.
boot() {
  rm -rf /run/cairn/notify
  clock=$1 began=$1
  # shellcheck disable=SC1091
  . /usr/local/lib/cairn/notify.sh
}

# pass SECONDS: prints each new event with the seconds since the watcher's start.
shown=0
pass() {
  end_of_pass=$((clock + $1))
  while [ $clock -lt $end_of_pass ]; do
    echo "$clock.42 0.00" > /proc/uptime
    poll > /dev/null
    wait
    if [ -e /var/lib/cairn/notify/history ]; then
      tail -n +$((shown + 1)) /var/lib/cairn/notify/history | sed -E \
        "s/.*\"event\":\"([^\"]*)\",\"severity\":\"([^\"]*)\".*\"title\":\"ha: ([^\"]*)\".*\"command\":\"([^\"]*)\".*/$((clock - began)) \2 \1: \3 [\4]/"
      shown=$(wc -l < /var/lib/cairn/notify/history)
    fi
    clock=$((clock + 5))
  done
}
resource r0
active
boot 1000
