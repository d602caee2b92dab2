## The SMB part of export.sh. An export is: MOUNT DIRECTORY OWNER enforce|create
# shellcheck shell=sh disable=SC2154,SC2317,SC2329
conf=/etc/samba/cairn.conf

add_account() { useradd --system --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin "$@"; }

# 'force user' takes a name, and an existing account with that UID may have another name on each node.
add_owner() {
  uid=${3%:*} gid=${3#*:}
  if [ "$3" != 65534:65534 ] && ! getent passwd "smb-$uid-$gid" > /dev/null; then
    getent group "$gid" > /dev/null || groupadd --gid "$gid" "smb-$gid"
    add_account --non-unique --uid "$uid" --gid "$gid" "smb-$uid-$gid"
  fi
}

# Samba needs a Unix account for each user. The files belong to the share's owner, so these UIDs may differ between nodes.
add_accounts() {
  for user in $users; do
    getent passwd "$user" > /dev/null || add_account --gid nogroup "$user"
  done
  each_export add_owner
}

configure() {
  systemctl disable --quiet --now --no-reload nmbd.service 2> /dev/null || :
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

start() { each_export make_directory; add_accounts; write_passwords; }

# smbd checks the users of a share only when a client connects (smbcontrol(1), close-denied-share).
reload() {
  start
  smbcontrol --configfile=$conf smbd reload-config
  for share in $(sed -n 's/^\[\(.*\)\]$/\1/p' $conf | grep -v -x global); do
    smbcontrol --configfile=$conf smbd close-denied-share "$share"
  done
}

stopped() { rm --force /run/cairn/smbpasswd; }
