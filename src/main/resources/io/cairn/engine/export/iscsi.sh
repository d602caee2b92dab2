## The iSCSI part of export.sh. An export is: NAME DEVICE IQN SERIAL CHAP_USER INITIATOR...
# shellcheck shell=sh disable=SC2154,SC2317,SC2329
# LIO is configured in configfs (Linux, drivers/target/target_core_configfs.c and iscsi/iscsi_target_configfs.c).
# targetcli would save the targets, and restore them at boot on whichever node has the copy.
fabric=/sys/kernel/config/target/iscsi
backstores=/sys/kernel/config/target/core/iblock_3260
# the targets that this script has created, each a file that holds its definition
created=$applied.targets

configure() { :; }

# LIO takes a secret that begins with NULL for none (iscsi_target_configfs.c, __DEF_NACL_AUTH_STR).
encode_password() {
  IFS= read -r typed
  case $typed in
    NULL* | *[!\ -~]*) fail 'a CHAP secret has only printable ASCII characters, and does not begin with NULL' ;;
  esac
  [ ${#typed} -ge 12 ] && [ ${#typed} -le 128 ] || fail 'a CHAP secret has 12 to 128 characters; Windows takes at most 16'
  printf '%s\n' "$typed"
}

set_portal() { if [ "$2" = ip ]; then portal=$3:$port; else portal="[$3]:$port"; fi; }

remove_acl() { # DIRECTORY
  rm --force -- "$1/lun_0/disk"
  [ ! -d "$1/lun_0" ] || rmdir -- "$1/lun_0"
  rmdir -- "$1"
}

remove_target() { # NAME
  read -r iqn _ < "$created/$1"
  group=$fabric/$iqn/tpgt_1
  if [ -d "$group" ]; then
    # ends the sessions, so that no command sees the LUN go away
    [ "$(cat "$group/enable")" = 0 ] || echo 0 > "$group/enable"
    for each in "$group"/np/*; do [ ! -d "$each" ] || rmdir -- "$each"; done
    for each in "$group"/acls/*; do [ ! -d "$each" ] || remove_acl "$each"; done
    rm --force -- "$group/lun/lun_0/disk"
    [ ! -d "$group/lun/lun_0" ] || rmdir -- "$group/lun/lun_0"
    rmdir -- "$group"
  fi
  for each in "$fabric/$iqn" "$backstores/$1"; do [ ! -d "$each" ] || rmdir -- "$each"; done
  rm -- "$created/$1"
}

add_target() { # NAME DEVICE IQN SERIAL
  store=$backstores/$1
  [ ! -d "$fabric/$3" ] && [ ! -d "$store" ] || fail "a target $3 exists that Cairn has not created"
  echo "$3 $2 $portal" > "$created/$1"
  mkdir --parents -- "$store"
  printf %s "udev_path=$2" > "$store/control"
  printf %s "$2" > "$store/udev_path"
  echo 1 > "$store/enable" || fail "$2 is missing, or in use"
  # the WWN is derived from the serial number
  printf %s "$4" > "$store/wwn/vpd_unit_serial"
  # reservations are kept in this node's memory: an initiator must not rely on them
  echo 0 > "$store/attrib/emulate_pr"
  mkdir --parents -- "$group/lun/lun_0"
  ln --symbolic -- "$store" "$group/lun/lun_0/disk"
  echo 0 > "$group/attrib/generate_node_acls"
  echo 0 > "$group/attrib/demo_mode_discovery"
}

admit() { # NAME CHAP_USER INITIATOR...
  password=$(secret "$1") user=$2
  shift 2
  # with authentication and without a secret, LIO refuses every login (iscsi_target_auth.c, chap_server_open)
  if [ -n "$user" ]; then echo 1; else echo 0; fi > "$group/attrib/authentication"
  for acl in "$group"/acls/*; do
    case " $* " in *" ${acl##*/} "*) ;; *) [ ! -d "$acl" ] || remove_acl "$acl" ;; esac
  done
  for initiator; do
    acl=$group/acls/$initiator
    mkdir --parents -- "$acl/lun_0"
    [ -L "$acl/lun_0/disk" ] || ln --symbolic -- "$group/lun/lun_0" "$acl/lun_0/disk"
    printf %s "${user:-NULL}" > "$acl/auth/userid"
    printf %s "${password:-NULL}" > "$acl/auth/password"
  done
}

serve() {
  name=$1 group=$fabric/$3/tpgt_1
  [ -e "$created/$name" ] || add_target "$@"
  shift 4
  admit "$name" "$@"
  mkdir --parents -- "$group/np/$portal"
  [ "$(cat "$group/enable")" = 1 ] || echo 1 > "$group/enable"
}

# A target that was left half-made, or has another serial number, is created again.
note_kept() {
  if [ "$(cat "$created/$1" "$fabric/$3/tpgt_1/enable" 2> /dev/null)" = "$3 $2 $portal
1" ] && [ "$(sed 's/.*: //' "$backstores/$1/wwn/vpd_unit_serial")" = "$4" ]; then kept="$kept $1"; fi
}

remove_others() { # NAMES
  for file in "$created"/*; do
    case " $1 " in *" ${file##*/} "*) ;; *) [ ! -e "$file" ] || remove_target "${file##*/}" ;; esac
  done
}

start() {
  modprobe --all target_core_iblock iscsi_target_mod
  mkdir --parents -- "$fabric" "$created"
  each_address set_portal
  kept=''
  each_export note_kept
  remove_others "$kept"
  each_export serve
}

reload() { start; }
stopped() { remove_others ''; }

# Prints "session NAME INITIATOR" for each initiator that is logged in.
list_sessions() { sed -n "s/^InitiatorName: /session $1 /p" "$fabric/$3"/tpgt_1/acls/*/info 2> /dev/null || :; }
sessions() { each_export list_sessions; }

# LIO would log a failed login for each connection of a health check.
is_served() {
  [ "$(cat "$fabric/$3/tpgt_1/enable" 2> /dev/null)" = 1 ] && [ -d "$fabric/$3/tpgt_1/np/$portal" ] &&
    [ -L "$fabric/$3/tpgt_1/lun/lun_0/disk" ] || fail "the target $3 is not enabled"
}
check() {
  each_address set_portal
  each_export is_served
}
