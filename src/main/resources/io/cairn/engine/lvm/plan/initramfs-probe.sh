## A check: each initramfs that Cairn rebuilds has mdadm, and the modules for these arrays and their disks. With MODULES=dep it
## has only those of the root file system's own disks (initramfs.conf(5)).
modules() { # ARRAY
  array=$(readlink --canonicalize -- "$1")
  array=/sys/class/block/${array##*/}
  sed 's/^raid[56]$/raid456/' "$array/md/level"
  for member in "$array"/slaves/*; do
    parent=$(readlink --canonicalize -- "$member")
    case $parent in
      ## with native multipath, the namespace of a local NVMe disk is a virtual device too (drivers/nvme/host/multipath.c)
      */nvme-subsystem/*)
        if grep -q -s -x pcie "${parent%%/nvme[0-9]*}"/nvme*/transport; then echo nvme; else echo "remote:${member##*/}"; fi ;;
      */virtual/* | */session[0-9]*) echo "remote:${member##*/}" ;;
    esac
    while [ "$parent" != /sys/devices ] && [ -n "$parent" ]; do
      [ ! -e "$parent/driver/module" ] || basename "$(readlink "$parent/driver/module")"
      parent=${parent%/*}
    done
  done
}
needed=$(set -- @arrays@; for each; do modules "$each"; done | sort -u)
for module in $needed; do
  case $module in remote:*) echo "${module#*:} is not a local disk"; exit 1 ;; esac
done
## mdadm.conf(5): mdadm ignores a device that no DEVICE line covers
lines=$(grep -i '^dev' /etc/mdadm/mdadm.conf) || lines=partitions
case $lines in *partitions*) ;; *) echo "the DEVICE line of mdadm.conf lacks the word 'partitions'"; exit 1 ;; esac
for kernel in $({ uname -r; linux-version list | linux-version sort | tail -n 1; } | sort -u); do
  image=/boot/initrd.img-$kernel
  [ -e "$image" ] || [ "$kernel" != "$(uname -r)" ] || continue
  content=$(lsinitramfs "$image")
  printf '%s\n' "$content" | grep -q 'sbin/mdadm$' || { echo "$image lacks mdadm"; exit 1; }
  for module in $needed; do
    file=$(modinfo --set-version "$kernel" --field filename -- "$module" 2> /dev/null) || continue
    file=${file##*/}
    [ "$file" = '(builtin)' ] || printf '%s\n' "$content" | grep -q -F "/${file%%.ko*}.ko" ||
      { echo "$image lacks the module $module; add it to /etc/initramfs-tools/modules"; exit 1; }
  done
done
