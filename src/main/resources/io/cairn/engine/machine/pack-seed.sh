## Packs a VM's cloud-init seed image, with the node's name servers and root's SSH keys.
# shellcheck disable=SC2034 # $servers is used by the parameter addNameServers
work=$(mktemp -d)
cp -- @metaData@ @networkConfig@ "$work"
servers=/etc/resolv.conf
[ ! -e /run/systemd/resolve/resolv.conf ] || servers=/run/systemd/resolve/resolv.conf
servers=$(sed -n 's/^nameserver  *\([0-9a-fA-F.:]*\)$/"\1"/p' "$servers" 2> /dev/null | grep -v -e '"127[.]' -e '"::1"' | paste -s -d ,)
@addNameServers@
keys=$(
  for user in root "${SUDO_USER:-root}"; do
    home=$(getent passwd "$user" | cut -d : -f 6)
    cat "$home/.ssh/authorized_keys" 2> /dev/null || true
  done | tr '\t' ' ' | grep -E '^(ssh|ecdsa|sk)-' | grep -v '[[:cntrl:]]' | sort -u | sed 's/[\\"]/\\&/g; s/.*/  - "&"/'
)
printf '#cloud-config\nupdates: { network: { when: [boot] } }\n' > "$work/user-data"
if [ -n "$keys" ]; then printf 'ssh_authorized_keys:\n%s\n' "$keys" >> "$work/user-data"
else progress 'root has no SSH keys on this node: nobody will be able to log in over the network'; fi
@addUserData@
genisoimage -quiet -volid cidata -joliet -rational-rock -output @seed@.new "$work"
sync -- @seed@.new
mv --force -- @seed@.new @seed@
sync -- "$(dirname -- @seed@)"
rm -r "$work"
