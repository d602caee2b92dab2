## The NFS part of export.sh. An export is: MOUNT DIRECTORY OWNER enforce|create
# shellcheck shell=sh disable=SC2154,SC2317,SC2329
configure() { :; }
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
  mkdir --mode=0700 -- "$state"
}
track_clients() {
  state=''
  each_export find_state
  each_export make_state
  exec nfsdcld --storagedir "$state"
}

# A client reclaims its locks only from a server with the same scope (RFC 8881, 8.4.2.1), and the kernel takes the scope
# from the host name of the process that starts it (fs/nfsd/nfssvc.c, nfsd_svc).
serve() { # SCOPE
  # shellcheck disable=SC2016
  exec unshare --uts sh -c 'hostname "$0" && exec rpc.nfsd' "$1"
}

# The kernel accepts connections even without a thread to serve them. 8.1 is port 2049 (RFC 5665, 5.2.3.3).
answers() { # NAME FAMILY ADDRESS
  transport=tcp
  [ "$2" = ip ] || transport=tcp6
  timeout 8 rpcinfo -a "$3.8.1" -T $transport 100003 4 > /dev/null 2>&1 || fail "$3 does not answer an NFS request"
}
is_exported() { grep --quiet --fixed-strings -- "$2	" /var/lib/nfs/etab || fail "$2 is not exported"; }
check() {
  for daemon in nfs-mountd nfsdcld; do
    systemctl is-active --quiet $daemon.service || fail "$daemon does not run"
  done
  each_export is_exported
  each_address answers
}
