## Step: comments out the fstab lines of one mount point.
cp -p /etc/fstab /etc/fstab.cairn-new
mount_point=@mountPoint@ awk -v prefix=@prefix@ '
  { directory = $2; sub(/\/+$/, "", directory) }
  $1 !~ /^#/ && directory == ENVIRON["mount_point"] { printf "%s", prefix }
  { print }' /etc/fstab > /etc/fstab.cairn-new
sync /etc/fstab.cairn-new
mv /etc/fstab.cairn-new /etc/fstab
sync /etc
