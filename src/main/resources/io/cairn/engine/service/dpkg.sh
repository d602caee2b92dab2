#!/bin/sh
# Managed by Cairn. Changes here are overwritten; change the cluster file.
#
# apt runs this in place of dpkg. On a standby the mount point of a service is immutable, and
# maintainer scripts fail when they write there: mariadb-server.postinst runs touch,
# postgresql-common.postinst and redis-tools.postinst run chown. So dpkg gets a mount namespace
# with a tmpfs on each such mount point. systemd starts services outside of that namespace, where
# the mount point stays empty and immutable.

unmounted() {
  cat /etc/systemd/system/*.service.d/cairn.conf 2> /dev/null |
    sed -n 's/^AssertPathIsMountPoint=//p' | sort -u | while read -r path; do
    if [ -d "$path" ] && ! mountpoint --quiet -- "$path" && [ -z "$(ls -A -- "$path")" ]; then
      echo "$path"
    fi
  done
}

if [ "${1-}" != --cairn-namespace ]; then
  case " $* " in
    *' --unpack '* | *' --configure '* | *' --triggers-only '* | *' --install '* | *' -i '*)
      # slave, not private: a file system that the node unmounts meanwhile must not stay mounted
      # here, or DRBD could not be demoted (mount_namespaces(7))
      [ -z "$(unmounted)" ] || exec unshare --mount --propagation slave -- "$0" --cairn-namespace "$@"
      ;;
  esac
  exec /usr/bin/dpkg "$@"
fi

shift
paths=$(unmounted)
for path in $paths; do
  mount -t tmpfs -o mode=0755 cairn "$path" || exit 2
done
# apt must not see this script end before dpkg does
trap : HUP INT QUIT TERM
/usr/bin/dpkg "$@"
status=$?
for path in $paths; do
  [ -z "$(ls -A -- "$path")" ] || echo "cairn: $path is not mounted on this node; what the packages wrote there is discarded" >&2
done
exit "$status"
