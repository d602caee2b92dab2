## An alert's condition: prints a sentence while the mounted file system is damaged.
# shellcheck disable=SC2034 # the functions use the variables
path=@mountPoint@
source=$(@printSource@) || exit 0
@functions@
## Since Linux 5.14 (btrfs(5), "Sysfs interface").
btrfs_errors() {
  for each in /sys/fs/btrfs/*/devices/"$(kernel_name)"; do
    grep -h -s -v ' 0$' "${each%/devices/*}"/devinfo/*/error_stats
  done | paste -s -d , | grep .
}
if @hasShutDown@; then
  echo "$path has shut down, and fails all writes."
elif @isWritable@ && findmnt --noheadings --first-only --output OPTIONS --mountpoint "$path" | grep -q -E '(^|,)(emergency_)?ro(,|$)'; then
  echo "$path is read-only."
elif @isXfs@ && needs_xfs_repair; then
  echo "XFS has detected corruption in $path."
elif errors=$(ext4_errors || btrfs_errors); then
  echo "Errors recorded in $path: $errors."
fi
