## The NFS part of export.sh. An export is: MOUNT DIRECTORY OWNER enforce|create
# shellcheck shell=sh disable=SC2154,SC2317,SC2329
# The package's postinst restarts the server under this alias even if it is disabled, which on a standby would promote DRBD.
# invoke-rc.d(8) skips a masked name.
configure() {
  ln --symbolic --force /dev/null /etc/systemd/system/nfs-kernel-server.service
  configure_statd
}
unconfigure() { rm --force /etc/systemd/system/nfs-kernel-server.service; }
start() { each_export make_directory; }
reload() { start; exportfs -r; }
stopped() { rm --force -- "$applied.unnotified"; }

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

# The file system with the database is no longer exported: a restart moves the database. The versions change only at a start.
needs_restart() {
  state=''
  each_export find_state
  [ "$state" != "$(cat "$applied.state" 2> /dev/null)" ] || ! grep --quiet --fixed-strings -e "$version3" /proc/fs/nfsd/versions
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
# An adopted server keeps its scope, and for one start its grace period: its clients still have their longer lease.
serve() { # SCOPE
  state=$(cat "$applied.state")
  [ ! -s "$state/scope" ] || set -- "$(cat "$state/scope")"
  [ ! -s "$state/grace" ] || set -- "$1" --grace-time "$(cat "$state/grace")"
  unshare --uts sh "$0" start_threads "$@"
  rm --force -- "$state/grace"
}
start_threads() { # SCOPE OPTION...
  [ "$(readlink /proc/self/ns/uts)" != "$(readlink /proc/$PPID/ns/uts)" ] || fail 'this would rename the node'
  echo "$1" > /proc/sys/kernel/hostname
  shift
  rpc.nfsd "$@"
  threads=$(cat /proc/fs/nfsd/threads)
  null_request 127.0.0.1 "$threads" || echo "$threads" > /proc/fs/nfsd/threads
}

# Linux 6.12 defers a request while mountd is slow. The thread that resumes the request takes "from a reserved port" from its own
# last request, and else the client gets EPERM (net/sunrpc/svc_xprt.c: svc_deferred_recv does not set RQ_SECURE).
# So this NULL call (RFC 5531) comes from a reserved port, unlike that of rpcinfo. With THREADS it also reaches each new thread:
# the last to become idle is woken first (net/sunrpc/svc.c, svc_pool_wake_idle_thread).
null_request() { # ADDRESS [THREADS]
  # shellcheck disable=SC2016
  timeout 8 perl -MSocket=:DEFAULT,getaddrinfo -e '
    my ($address, $threads) = @ARGV;
    sub at { (getaddrinfo($address, shift, {socktype => SOCK_STREAM}))[1] }
    socket(my $nfs, at(2049)->{family}, SOCK_STREAM, 0) or exit 1;
    setsockopt($nfs, SOL_SOCKET, SO_LINGER, pack("ii", 1, 0));
    for my $port (700 .. 860) { last if bind($nfs, at($port)->{addr}) }
    connect($nfs, at(2049)->{addr}) or exit 1;
    for my $count (1 .. $threads || 1) {
      if ($threads) {
        open(my $file, ">", "/proc/fs/nfsd/threads") or exit 1;
        syswrite($file, "$count\n") or exit 1;
        select(undef, undef, undef, 0.02);
      }
      syswrite($nfs, pack("N11", 0x80000028, $count, 0, 2, 100003, 4, 0, 0, 0, 0, 0));
      read($nfs, my $reply, 28);
      $reply eq pack("N7", 0x80000018, $count, 1, 0, 0, 0, 0) or exit 1;
      select(undef, undef, undef, 0.01) if $threads;
    }' "$@"
}

# The kernel accepts connections even without a thread to serve them.
answers() { null_request "$3" || fail "$3 does not answer an NFS request"; } # NAME FAMILY ADDRESS
is_exported() { grep --quiet --fixed-strings -- "$2	" /var/lib/nfs/etab || fail "$2 is not exported"; }
check() {
  systemctl is-active --quiet nfs-mountd.service || fail 'rpc.mountd does not run'
  tracker_has '*/nfsd/cld' && tracker_has '*/.cairn-nfs/*' || fail 'nfsdcld does not record the clients on the replicated file system'
  each_export is_exported
  each_address answers
  [ "$version3" = -3 ] || check_version3
}

# NFSv3 has no sessions, so this lists connections. Those from the server's own address are health checks.
sessions() {
  ss --no-header --numeric --tcp state established "sport = :$port" |
    awk '{ sub(/:[0-9]+$/, "", $3); sub(/:[0-9]+$/, "", $4) } $3 != $4 && !seen[$4]++ { print "client " $4 }'
}

# NFSv3, in the notation of /proc/fs/nfsd/versions. Its ports are those of NfsVersion3.java.
version3=-3
if grep --quiet --no-messages --line-regexp vers3=y /etc/nfs.conf.d/cairn.conf; then
  # shellcheck disable=SC2034 # for close_port
  version3=+3 side_ports='meta l4proto { tcp, udp } th dport { 111, 20048, 32764, 32765 }'
fi
# A statd must not outlive its settings: it would record the clients on this node, or keep the file system busy.
configure_statd() {
  drop_in=/etc/systemd/system/rpc-statd.service.d/cairn-export.conf
  [ -e $drop_in ] || return 0
  [ "$version3" = +3 ] && [ -e "$applied" ] || systemctl stop rpc-statd.service
  [ "$version3" = +3 ] || rm $drop_in
}
find_records() { records=$(cat "$applied.state")/statd; }
track_locks() {
  find_records
  mkdir --parents -- "$records/sm" "$records/sm.bak"
  exec rpc.statd --state-directory-path "$records"
}
# sm-notify(8) tells the recorded clients to reclaim their locks, and goes on in the background. It needs a name for its
# address (nfs-utils, utils/statd/sm-notify.c, smn_verify_my_name). Without it the server still works, so 'status' reports that.
notify() { # NAME FAMILY ADDRESS
  { echo "$3 $3"; cat /etc/hosts; } > "$applied.hosts"
  # shellcheck disable=SC2016
  if unshare --mount --propagation slave sh -c 'mount --bind "$0" /etc/hosts && exec sm-notify -f -P "$1" -v "$2"' "$applied.hosts" "$records" "$3"
  then sync -- "$records"; else : > "$applied.unnotified"; fi
}
denials() { [ ! -e "$applied.unnotified" ] || echo 'obstacle sm-notify failed at the last start, so NFSv3 clients have lost their locks'; }
started() { [ "$version3" = -3 ] || { find_records; each_address notify; }; }
stopping() {
  [ "$version3" = +3 ] && [ -e "$applied" ] || return 0
  # Closed behind the gate, lockd's connection stays in FIN-WAIT-1 without a timer (seen with Linux 6.1). The client keeps
  # its source port, so that socket would swallow the reclaim when the floating IP returns to this node.
  ss --kill --tcp --numeric state connected '( sport = :32764 or sport = :2049 )' > /dev/null || :
  # lockd has statd forget its clients when it stops (fs/lockd/host.c, nlm_shutdown_hosts_net); sm-notify also reads sm.bak
  find_records
  [ -d "$records" ] || return 0
  cp --archive --link --force -- "$records/sm/." "$records/sm.bak" && sync --file-system -- "$records"
}
check_version3() {
  grep --quiet --no-messages --fixed-strings .cairn-nfs "/proc/$(systemctl show --property=MainPID --value rpc-statd.service)/cmdline" ||
    fail 'rpc.statd does not record the clients on the replicated file system'
  [ "$(timeout 8 rpcinfo -p 127.0.0.1 | grep --count --extended-regexp ' 1000(03|05|21) +3 +tcp +(2049|20048|32764) ')" = 3 ] ||
    fail 'nfsd, mountd or lockd does not offer NFSv3 on its port'
  timeout 8 sh -c 'rpcinfo -t 127.0.0.1 nlockmgr 4 && rpcinfo -t 127.0.0.1 status 1' > /dev/null 2>&1 || fail 'lockd or rpc.statd does not answer'
}
