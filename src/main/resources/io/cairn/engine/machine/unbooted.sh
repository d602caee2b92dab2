#!/bin/sh
# Functions of a survey. They print "unbooted SECONDS" for a VM that has neither written to its disk nor sent a packet since
# it was started, as when a boot loader waits or loops; nothing if the disk's counter cannot be read.

# Packets that a VM sends count as received on its interface on the node.
has_sent() { { read -r packets < "/sys/class/net/$1/statistics/rx_packets"; } 2> /dev/null && [ "$packets" != 0 ]; }

# QEMU writes to no storage but the VM's disks: its log goes to virtlogd (libvirt's qemu.conf, stdio_handler), and
# UEFI variables go to a tmpfs. If they go to a volume, machine.sh has recorded the boot disk's counter instead.
# proc(5): write_bytes in /proc/PID/io; starttime is field 22 of /proc/PID/stat, in hundredths of a second.
qemu_unbooted() { # PID STATUS_XML COUNTER_AT_START
  if { read -r stat before < "$3"; } 2> /dev/null; then
    { read -r _ _ _ _ _ _ sectors _ < "$stat"; } 2> /dev/null && [ "$sectors" = "$before" ] || return 0
  else
    grep -q -s -x 'write_bytes: 0' "/proc/$1/io" || return 0
  fi
  ! has_sent "$(sed -n "s/.*<target dev='\(vnet[0-9]*\)'.*/\1/p" "$2" | head -n 1)" || return 0
  read -r now _ < /proc/uptime
  awk -v now="$now" '{ printf "unbooted %d\n", now - $22 / 100 }' "/proc/$1/stat"
}

# 51712 is xvda (xen-vbd-interface(7)); wr_req: Linux, Documentation/ABI/stable/sysfs-bus-xen-backend. Each boot is a new
# domain with a new start_time (Xen, docs/misc/xenstore-paths.pandoc).
xen_unbooted() { # NAME UUID
  domain=$(xl domid "$1" 2> /dev/null) || return 0
  grep -q -s -x 0 "/sys/bus/xen-backend/devices/vbd-$domain-51712/statistics/wr_req" || return 0
  ! has_sent "vif$domain.0" || return 0
  started=$(xenstore-read "/vm/$2/start_time" 2> /dev/null) || return 0
  echo "unbooted $(($(date +%s) - ${started%.*}))"
}
