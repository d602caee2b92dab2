# The volumes of a VM are one archive, which restores all of them or none, also as another VM.
# LVM is imitated: the volume system is in two segments, on both sides of the volume data.
volume pv 16M
scribble 0 16
pv=$device
extents() { dd if="$pv" bs=1M skip="$1" count="$2" status=none; }
system=$({ extents 9 4; extents 1 4; } | sha256sum) data=$(extents 5 4 | sha256sum)
program pvs <<END
case \$* in *'options origin'*) cat $work/origins; exit ;; esac
cat $work/segments
END
: > origins
layout() { # VM
  printf '1048576 4194304 %s\n' "1 1 linear ../run $1-data" "2 1 linear ../run $1-system" "0 1 linear ../run $1-system" > segments
  volume "$1-data" 4M; ln -s "$device" "/run/$1-data"
  volume "$1-system" 8M; ln -s "$device" "/run/$1-system"
}
layout vm
echo "about() { boot=system trial='sha256sum < \"\$copy\" > $work/started'; }" >> $home/settings
node run vm "$pv" volumes
node verify vm "$pv" volumes
same "$(cat started)" "$system"
same "$(restic dump "$(ids vm)" /vm.tar | tar --list | xargs)" 'data.img system.img'

echo 'real-restic "$@" | head -c 6M; exit 1' > before-dump
refused 'cannot be read' node find-volumes vm latest "$pv"
rm before-dump
node find-volumes vm latest "$pv"
echo 'exit 1' > before-dump
refused 'nothing was written' node write-volumes vm latest "$pv"
cmp --bytes=4M /run/vm-data /dev/zero
rm before-dump
node find-volumes vm latest "$pv"
echo 'real-restic "$@" | head -c 6M; exit 1' > before-dump
refused 'could not be read completely' node write-volumes vm latest "$pv"
for disk in data system; do head -c 4096 /run/vm-$disk | grep -q -a 'not finished' || failed "$disk has no mark"; done
refused 'was interrupted' node run vm "$pv" volumes
rm before-dump
node write-volumes vm latest "$pv"
same "$(sha256sum < /run/vm-system) $(sha256sum < /run/vm-data)" "$system $data"

layout copy
node write-volumes copy latest "$pv" vm
same "$(sha256sum < /run/copy-system) $(sha256sum < /run/copy-data)" "$system $data"
sed -i /-data/d segments
refused 'the backup has the disk data' node find-volumes copy latest "$pv" vm
echo copy-system > origins
refused 'not a plain linear' node run copy "$pv" volumes
