# Gives a scratch root the real LVM, and four loop devices, $a to $d, which are all that LVM sees.
# Without device-mapper no volume is active. Each report logs its call to /run/calls.
mkdir -p /sys /etc/lvm /run/lvm /run/lock /usr/local/bin
mount -t sysfs -o ro sysfs /sys
mknod /dev/loop-control c 10 237
loops=''
trap 'losetup --detach $loops' EXIT
for name in a b c d; do
  truncate --size 64M /tmp/$name
  # another test may take the free device first
  for _ in 1 2 3 4 5; do
    loop=$(losetup --find); loop=${loop%% *}
    mknod "$loop" b $(tr : ' ' < "/sys/block/${loop#/dev/}/dev")
    ! losetup "$loop" /tmp/$name || break
    rm "$loop"
  done
  [ -b "$loop" ]
  loops="$loops $loop"
  eval "$name=$loop"
done
echo 'global { activation=0 notify_dbus=0 } devices { obtain_device_list_from_udev=0 use_devicesfile=0 }' > /etc/lvm/lvm.conf
for name in lvm pvs vgs lvs; do
  cat > /usr/local/bin/$name << END
#!/bin/sh
echo $name >> /run/calls
/usr/sbin/$name "\$@" 2> /run/errors; status=\$?
grep -v 'Activation disabled' /run/errors >&2
exit \$status
END
  chmod +x /usr/local/bin/$name
done
PATH=/usr/local/bin:$PATH
volume() { lvcreate --yes --activate n --zero n --size 4M --name "$@"; }
vgcreate vg "$a" "$b"
volume two vg
volume one vg --addtag x --addtag y
lvextend --size +4M vg/two "$b"
# lvcreate would need device-mapper for this
thin_pool() {
  vgcfgbackup --file /tmp/vg vg
  common='status=["READ","WRITE","VISIBLE"] segment_count=1 segment1 { start_extent=0 extent_count=2'
  cat > /tmp/thin << END
pool { id="$(printf %032d 1)" $common type="thin-pool" metadata="pool_tmeta" pool="pool_tdata" transaction_id=1 chunk_size=128 } }
thin { id="$(printf %032d 2)" $common type="thin" thin_pool="pool" transaction_id=0 device_id=1 } }
END
  sed -i -e 's/, "VISIBLE"//; s/one {/pool_tmeta {/; s/two {/pool_tdata {/' -e '/logical_volumes {/r /tmp/thin' /tmp/vg
  vgcfgrestore --force --yes --file /tmp/vg vg
}
