## The NFS part of export.sh. An export is: MOUNT DIRECTORY OWNER enforce|create
# shellcheck shell=sh disable=SC2154,SC2317,SC2329
# The package's postinst restarts the server under this alias even if it is disabled, which on a standby would promote DRBD.
# invoke-rc.d(8) skips a masked name.
configure() { ln --symbolic --force /dev/null /etc/systemd/system/nfs-kernel-server.service; }
unconfigure() { rm --force /etc/systemd/system/nfs-kernel-server.service; }
start() { each_export make_directory; }
reload() { start; exportfs -r; }
stopped() { :; }

# nfsdcld records which clients may reclaim their locks (nfsdcld(8)). Its database stays on the file system that has it.
# A client that may write to the root of a file system could put a directory of its own there.
is_private() { [ ! -L "$1" ] && [ "$(stat --format=%u:%a -- "$1" 2> /dev/null)" = 0:700 ]; }
find_state() { [ -n "$state" ] || ! is_private "$1/.cairn-nfs" || state=$1/.cairn-nfs; }
make_state() {
  [ -z "$state" ] || return 0
  mountpoint --quiet -- "$1" || fail "$1 is not mounted"
  state=$1/.cairn-nfs
  if [ -e "$state" ] || [ -L "$state" ]; then mv --no-target-directory -- "$state" "$state.$(date +%s)"; fi
  former=$(cat "$applied.state" 2> /dev/null) || :
  if [ -n "$former" ] && is_private "$former"; then mv -- "$former" "$state"; else mkdir --mode=0700 -- "$state"; fi
  sync --file-system -- "$state"
}

# The file system with the database is no longer exported: a restart moves the database.
needs_restart() {
  state=''
  each_export find_state
  [ "$state" != "$(cat "$applied.state" 2> /dev/null)" ]
}

# At each start nfsdcld writes a new table (nfs-utils, utils/nfsdcld/sqlite.c, sqlite_grace_start). On a full file system that
# would fail, and with it every reclaim. So each start on a full one gives up a part of a reserve.
adjust_reserve() {
  free=$(($(stat --file-system --format='%a * %S' -- "$state") >> 20))
  if [ $free -ge 32 ]; then fallocate --length 8M -- "$state/reserve"
  elif [ $free -lt 1 ]; then truncate --no-create --size=-1M -- "$state/reserve" && sync --file-system -- "$state"; fi
}
track_clients() {
  state=''
  each_export find_state
  each_export make_state
  adjust_reserve || :
  mkdir --parents -- "${applied%/*}"
  echo "$state" > "$applied.state"
  exec nfsdcld --foreground --storagedir "$state"
}

tracker_has() { # PATTERN of an open file
  [ -n "$(find "/proc/$(systemctl show --property=MainPID --value nfsdcld.service)/fd" -lname "$1" 2> /dev/null)" ]
}

# The kernel waits only a second for nfsdcld, and then keeps its own records (fs/nfsd/nfs4recover.c, nfsd4_cld_tracking_init).
# nfsdcld watches for the kernel's pipe once its database is open (nfs-utils, utils/nfsdcld/nfsdcld.c).
await_tracker() {
  until tracker_has '*inotify'; do
    kill -0 "$MAINPID"
    sleep 0.1
  done
}

# A client reclaims its locks only from a server with the same scope (RFC 8881, 8.4.2.1), and the kernel takes the scope
# from the host name of the process that starts it (fs/nfsd/nfssvc.c, nfsd_svc).
serve() { # SCOPE
  # shellcheck disable=SC2016
  exec unshare --uts sh -c 'echo "$0" > /proc/sys/kernel/hostname && exec rpc.nfsd' "$1"
}

# The kernel accepts connections even without a thread to serve them. 8.1 is port 2049 (RFC 5665, 5.2.3.3).
answers() { # NAME FAMILY ADDRESS
  transport=tcp
  [ "$2" = ip ] || transport=tcp6
  timeout 8 rpcinfo -a "$3.8.1" -T $transport 100003 4 > /dev/null 2>&1 || fail "$3 does not answer an NFS request"
}
is_exported() { grep --quiet --fixed-strings -- "$2	" /var/lib/nfs/etab || fail "$2 is not exported"; }
check() {
  systemctl is-active --quiet nfs-mountd.service || fail 'rpc.mountd does not run'
  tracker_has '*/nfsd/cld' && tracker_has '*/.cairn-nfs/*' || fail 'nfsdcld does not record the clients on the replicated file system'
  each_export is_exported
  each_address answers
}
