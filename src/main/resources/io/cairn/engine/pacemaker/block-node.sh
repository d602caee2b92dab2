## On the witness: keeps corosync-qnetd from hearing one node. systemd's own filter needs no package and no restart, is in
## force before the daemon listens, and survives a flush of the firewall (systemd.resource-control(5), IPAddressDeny=).
refuse() { echo "$1" >&2; exit 1; }
addresses() { for host; do timeout 5 getent ahosts "$host" | cut -d ' ' -f 1; done | sort -u; }
without() { printf '%s\n' "$1" | grep -v -x -F -e "$2" || true; }
own=$(addresses @hosts@) other=$(addresses @peerHosts@)
blocked=$(without "$own" "$other")
[ -n "$blocked" ] || refuse 'the node has no address of its own'
## the format is that of qnetd-ipc-cmd.c
clients=$(timeout 10 corosync-qnetd-tool -l -c @cluster@ | sed -n -E 's/.*Client address:\s*(::ffff:)?(.*):[0-9]+$/\2/p')
unknown=$(without "$(without "$clients" "$blocked")" "$(without "$other" "$own")")
[ -z "$unknown" ] || refuse "a node connects from $unknown, which is not its own address in the cluster file"
## without BPF, as in many containers, systemd only logs a warning
timeout 30 systemd-run --quiet --wait --collect --property=IPAddressDeny=any bash -c '! echo > /dev/udp/127.0.0.1/9' ||
  refuse 'systemd cannot filter addresses on this host'
[ -z "$(systemctl show --property=IPAddressAllow --value corosync-qnetd.service)" ] ||
  refuse 'IPAddressAllow= of corosync-qnetd.service would override the block'
file=@dropIn@
mkdir -p "${file%/*}"
{ printf '%s\n' @header@; printf '%s\n' "$blocked" | sed 's/^/IPAddressDeny=/'; } > "$file.new"
sync "$file.new"
mv -f "$file.new" "$file"
sync "${file%/*}" /etc/systemd/system
## a process in the daemon's control group must be unable to send to the node; a daemon that starts later gets the filter then
in_force() {
  systemctl daemon-reload && @applyFilter@ &&
    group=$(systemctl show --property=ControlGroup --value corosync-qnetd.service) || return 1
  for address in ${group:+$blocked}; do
    # shellcheck disable=SC2016 # bash expands the script
    bash -c 'echo $$ > "/sys/fs/cgroup$0/cgroup.procs" && ! echo 2> /dev/null > "/dev/udp/$1/9"' "$group" "$address" || return 1
  done
}
## the file counts as the block, so it must not stay
in_force || { rm -f "$file"; systemctl daemon-reload; refuse 'systemd does not apply the filter to the running corosync-qnetd'; }
