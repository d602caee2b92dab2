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
file=@dropIn@ marker=@marker@
mkdir -p "${file%/*}" "${marker%/*}"
: > "$marker"
{ printf '%s\n' @header@; printf '%s\n' "$blocked" | sed 's/^/IPAddressDeny=/'; } > "$file.new"
sync "$file.new"
mv -f "$file.new" "$file"
sync "${file%/*}" /etc/systemd/system
apply_filter() { systemctl daemon-reload && @applyFilter@; }
## a process in the daemon's control group must be unable to send to the node; a daemon that starts later gets the filter then
is_in_force() {
  systemctl --quiet is-active corosync-qnetd.service || return 0
  group=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)$(systemctl show --property=ControlGroup --value corosync-qnetd.service)
  # shellcheck disable=SC2016,SC2086 # bash expands the script; one word for each address
  bash -ec 'echo $$ > "$0/cgroup.procs"; for address; do ! echo 2> /dev/null > "/dev/udp/$address/9" || exit 1; done' "$group" $blocked
}
## the file counts as the block, so it must not stay
{ apply_filter && is_in_force; } || {
  rm -f "$file"
  ! apply_filter || rm -f "$marker"
  refuse 'systemd does not apply the filter to the running corosync-qnetd'
}
rm -f "$marker"
