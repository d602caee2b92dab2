## The SMB part of export.sh. An export is: MOUNT DIRECTORY OWNER enforce|create
# shellcheck shell=sh disable=SC2154,SC2317,SC2329
conf=/etc/samba/cairn.conf

add_account() { useradd --system --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin "$@"; }

# 'force user' takes a name, and an account with that UID may have another name on each node.
write_owner() {
  uid=${3%:*} gid=${3#*:}
  getent group "$gid" > /dev/null || groupadd --gid "$gid" "smb-$gid"
  getent passwd "$uid" > /dev/null || add_account --uid "$uid" --gid "$gid" "smb-$uid"
  printf 'force user = %s\nforce group = %s\n' "$(id --name --user "$uid")" "$(getent group "$gid" | cut -d : -f 1)" \
    > /run/cairn/smb-owner.new
  mv /run/cairn/smb-owner.new "/run/cairn/smb-owner-$uid-$gid.conf"
}

# Samba needs a Unix account for each user. The files belong to the share's owner, so these UIDs may differ between nodes.
add_accounts() {
  for user in $users; do
    getent passwd "$user" > /dev/null || add_account --gid nogroup "$user"
  done
}

configure() {
  [ ! -L /etc/systemd/system/multi-user.target.wants/nmbd.service ] || systemctl disable --quiet --now --no-reload nmbd.service
  add_accounts
}

# smbpasswd(5); a user without a password is left out, and cannot log in.
write_passwords() {
  (
    umask 077
    for user in $users; do
      hash=$(secret "$user")
      [ -z "$hash" ] || printf '%s:%s:XXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXX:%s:[UX         ]:LCT-00000001:\n' "$user" "$(id -u "$user")" "$hash"
    done > /run/cairn/smbpasswd.new
    mv /run/cairn/smbpasswd.new /run/cairn/smbpasswd
  )
}

# Only the NT hash is stored.
encode_password() {
  python3 -c '
import sys
from samba.credentials import Credentials
login = Credentials()
login.set_password(sys.stdin.buffer.readline().decode().rstrip("\r\n"))
print(login.get_nt_hash().hex().upper())'
}

# Samba caches the SID of each UID for a week. The smbd that the package starts leaves the guest's SID there for nobody, and
# a forced user is then denied its own files. A new SMB user changes a SID in the same way.
prepare() {
  each_export make_directory
  add_accounts
  each_export write_owner
  write_passwords
  net --configfile=$conf cache flush
}

# Prints "SHARE PATH OWNER USER" for each user of each share.
grants() {
  awk '/^\[/ { share = substr($0, 2, length($0) - 2) } $1 == "path" { path = $3 } $1 == "include" { owner = $3 }
    $1 == "valid" { for (i = 4; i <= NF; i++) print share, path, owner, $i }' $conf
}

start() { prepare; grants > "$applied.grants"; }

# smbd checks a user only when the client connects, so a share that has lost a grant is closed for all its clients.
# close-denied-share would test the forced user, and close every share (source3/smbd/conn_msg.c).
reload() {
  prepare
  smbcontrol --configfile=$conf smbd reload-config
  for share in $(grants | grep -v -x -F -f - "$applied.grants" | cut -d ' ' -f 1 | uniq); do
    smbcontrol --configfile=$conf smbd close-share "$share"
  done
  grants > "$applied.grants"
}

stopped() { rm --force /run/cairn/smbpasswd; }

# The health check also connects to the port.
check() { :; }
