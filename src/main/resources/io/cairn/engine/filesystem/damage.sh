## Functions for the survey and the alerts, about the file system that is mounted at $path from $source. They write nothing,
## and open neither the device nor a file.
## Inputs: path source
kernel_name() { device=$(readlink -f -- "$source"); echo "${device##*/}"; }
## The count is in the superblock, so it moves with the file system, and only e2fsck resets it (fs/ext4/sysfs.c).
ext4_errors() { { read -r count < "/sys/fs/ext4/$(kernel_name)/errors_count"; } 2> /dev/null && [ "$count" != 0 ] && echo "$count"; }
## The mount options still say rw, with Linux 6.12 even after errors=remount-ro (fs/ext4/super.c, ext4_handle_error). But XFS
## fails stat(2), and ext4 fails the getxattr(2) behind %C (xfs_iops.c, xfs_vn_getattr; fs/ext4/xattr.c, ext4_xattr_get).
is_shut_down() { case $(LC_ALL=C stat --format=%C -- "$path" 2>&1) in *'Input/output error'*) ;; *) is_aborted ;; esac; }
## With Linux 6.1.176 only writes fail. ext4_handle_error logs this line again after such writes, so the log keeps it.
is_aborted() {
  ext4_errors > /dev/null && dmesg 2> /dev/null | grep -E "EXT4-fs \($(kernel_name)\): (mounted|unmounting|Remounting) filesystem" |
    tail -n 1 | grep -q 'Remounting filesystem read-only'
}
## XFS keeps no record, and stays mounted after it has read corrupt metadata (fs/xfs/xfs_error.c, xfs_buf_verifier_error).
needs_xfs_repair() {
  dmesg 2> /dev/null | grep -E "XFS \($(kernel_name)\): (Mounting V|Unmount and run xfs_repair)" | tail -n 1 | grep -q xfs_repair
}
