#!/bin/sh
# The client of examples/exports.yaml, with the kernel's own NFS, SMB and iSCSI clients: sh client.sh ACTION [ARGUMENT...]
set -eu
server=10.1.0.30 target=iqn.2003-01.org.linux-iscsi.exports:lun0
disk=/dev/disk/by-path/ip-$server:3260-iscsi-$target-lun-0

install() {
  # open-iscsi would have the initramfs rebuilt, which takes minutes here
  echo update_initramfs=no > /etc/initramfs-tools/update-initramfs.conf
  apt-get -q update
  apt-get -qy install --no-install-recommends nfs-common cifs-utils open-iscsi
  mkdir -p /mnt/nfs /mnt/smb /mnt/other
} > /dev/null

mount_smb() { # DIRECTORY PASSWORD
  mount -t cifs -o "user=accounting,password=$2,nosharesock" //$server/docs "$1"
}

log_in() { # INITIATOR SECRET
  echo "InitiatorName=iqn.2026-01.com.example:$1" > /etc/iscsi/initiatorname.iscsi
  systemctl restart iscsid.service
  iscsiadm -m node -T $target -p $server -o new > /dev/null
  iscsiadm -m node -T $target -p $server -o update -n node.session.auth.authmethod -v CHAP \
    -n node.session.auth.username -v host1 -n node.session.auth.password -v "$2" -n node.session.timeo.replacement_timeout -v 900
  iscsiadm -m node -T $target -p $server --login
}

connect() { # PASSWORD
  mount -t nfs $server:/srv/data/home /mnt/nfs
  mount_smb /mnt/smb "$1"
  log_in host1 "$1"
  until [ -b $disk ]; do sleep 1; done
  for protocol in nfs smb iscsi; do
    setsid -f sh "$0" write $protocol > /dev/null 2>> /root/$protocol.errors < /dev/null
  done
}

record() { printf '%s %s\n' "$1" "$(echo "$1" | sha256sum)"; }
put_nfs() { dd conv=fsync status=none >&7; }
put_smb() { dd of="/mnt/smb/$1" conv=fsync status=none; }
put_iscsi() { dd of=$disk bs=4096 seek="$1" conv=sync,fsync oflag=direct status=none; }
get_nfs() { grep -x -F "$(record "$1")" /root/nfs.read | head -n 1; }
get_smb() { cat "/mnt/smb/$1"; }
get_iscsi() { dd if=$disk bs=4096 skip="$1" count=1 iflag=direct status=none | tr -d '\0'; }

# The NFS writer keeps one file open and locked: a write fails if the lock is lost.
write() { # PROTOCOL
  if [ "$1" = nfs ]; then exec 7>> /mnt/nfs/log; flock 7; fi
  n=0
  while [ ! -e /root/stop ]; do
    n=$((n + 1))
    if record $n | "put_$1" $n; then echo "$n $(date +%s)" >> "/root/$1.acknowledged"; fi
    sleep 1
  done
  : > "/root/$1.stopped"
}

await() {
  for protocol in nfs smb iscsi; do
    touch /root/$protocol.acknowledged
    wanted=$(($(wc -l < /root/$protocol.acknowledged) + 3))
    until [ "$(wc -l < /root/$protocol.acknowledged)" -ge $wanted ]; do
      # an SMB client may see errors during a failover, but not before its first write
      if [ -s /root/$protocol.errors ] && { [ $protocol != smb ] || [ $wanted = 3 ]; }; then cat /root/$protocol.errors; exit 1; fi
      sleep 1
    done
    awk -v name=$protocol 'NR > 1 && $2 - last > 5 { pauses = pauses " " $2 - last } { last = $2 }
      END { print name ": pauses in seconds:" pauses }' /root/$protocol.acknowledged
  done
}

# Prints each acknowledged record that the server does not have, and each error of NFS and iSCSI.
verify() {
  touch /root/stop
  for protocol in nfs smb iscsi; do until [ -e /root/$protocol.stopped ]; do sleep 1; done; done
  umount /mnt/nfs /mnt/smb
  mount -t nfs $server:/srv/data/home /mnt/nfs
  mount_smb /mnt/smb "$1"
  cat /mnt/nfs/log > /root/nfs.read
  for protocol in nfs smb iscsi; do
    while read -r n _; do
      [ "$("get_$protocol" "$n")" = "$(record "$n")" ] || echo "$protocol has lost $n"
    done < /root/$protocol.acknowledged
  done
  cat /root/nfs.errors /root/iscsi.errors
}

identity() {
  device=/sys/block/$(basename "$(realpath $disk)")/device
  echo 1 > "$device/rescan"
  cat "$device/wwid"
}

# The node must not assemble this array.
make_array() {
  mdadm --create --run --level=1 --raid-devices=2 --metadata=1.2 /dev/md0 $disk missing
  udevadm settle
  mdadm --stop /dev/md0
}

read_all() {
  echo back | dd of=/mnt/nfs/back conv=fsync status=none
  dd if=$disk of=/dev/null bs=4096 count=1 iflag=direct status=none
  until mount_smb /mnt/other 'another one'; do sleep 1; done
  umount /mnt/other
}

size() { identity > /dev/null; blockdev --getsize64 $disk; }

"$@"
