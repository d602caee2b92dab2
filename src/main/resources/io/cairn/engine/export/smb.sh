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

# The kernel accepts connections for a stopped smbd, so this sends an SMB2 NEGOTIATE request ([MS-SMB2] 2.2.1.2, 2.2.3).
answers() { # NAME FAMILY ADDRESS
  timeout 8 python3 -I -S -c '
import socket, sys
request = b"\xfeSMB\x40".ljust(64, b"\0") + b"\x24\0\x01\0\x01".ljust(36, b"\0") + b"\x10\x02"
server = socket.create_connection((sys.argv[1], 445))
server.sendall(len(request).to_bytes(4, "big") + request)
sys.exit(server.recv(8, socket.MSG_WAITALL)[4:] != b"\xfeSMB")' "$3" 2> /dev/null || fail "$3 does not answer an SMB request"
}
check() { each_address answers; }

# Prints "denied SHARE REASON" for each share in which its first user with a password could not create a file. Opening
# the directory with that right changes nothing. A failover would not help, so this is no part of the health check.
denials() {
  grants | while read -r share _ _ user; do
    hash=$(secret "$user")
    [ -z "$hash" ] || echo "$share $user $hash"
  done | awk '!seen[$1]++' | python3 -c '
import sys
from samba import NTSTATUSError
from samba.credentials import Credentials
from samba.dcerpc.security import SEC_DIR_ADD_FILE
from samba.samba3 import libsmb_samba_internal as smb, param
settings = param.get_context()
settings.load(sys.argv[1])
for share, user, secret in map(str.split, sys.stdin):
    login = Credentials()
    login.guess(settings)
    login.set_username(user)
    login.set_password_will_be_nt_hash(True)
    login.set_password(secret)
    try:
        smb.Conn("127.0.0.1", share, settings, login).create("", DesiredAccess=SEC_DIR_ADD_FILE, ShareAccess=7, CreateDisposition=1)
    except NTSTATUSError as error:
        print("denied", share, user, "cannot write:", error.args[1])' $conf
}
