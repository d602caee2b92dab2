#!/bin/sh
# shellcheck disable=SC2034 # a part of backup.sh, which is also checked as a whole
## Inputs: from layer run tag
# sh backup.sh due LAYER FROM              makes a backup if one is due, and runs the restore test each week
# sh backup.sh run LAYER FROM              makes a backup now
# sh backup.sh verify LAYER FROM           restore test: restores the latest backup to a temporary copy, starts it, and deletes it
# sh backup.sh list                        prints all backups of the cluster, as restic's JSON
# sh backup.sh restore LAYER ID TO [PATH]  restores a backup, or only PATH from it, into the new directory TO
# sh backup.sh fetch LAYER ID MOUNT [PATH] restores a backup into a staging directory in the file system
# sh backup.sh swap LAYER MOUNT [PATH]     swaps the fetched files in, and keeps the previous ones
# sh backup.sh find LAYER ID DEVICE        reads the whole image, and checks that it fits on the device
# sh backup.sh write LAYER ID DEVICE       overwrites the device with the image
# sh backup.sh forget LAYER ID             deletes that backup
# sh backup.sh adopt                       reads the password of an existing repository from standard input
# sh backup.sh bucket                      reads the bucket's ID:SECRET, or a REST server's USER:PASSWORD, from standard input
# FROM is a mount point, a device, or a device and the word "volumes"; the backup of the latter needs find-volumes and
# write-volumes. After DEVICE, another layer may be named whose backup is used. Run by cairn-backup-LAYER.service, and by Cairn.
set -eu
export LC_ALL=C HOME=/root LVM_SUPPRESS_FD_WARNINGS=1
# being stopped, as in a failover, is not an error
trap 'explained=yes; exit 1' HUP INT TERM
home=/var/lib/cairn/backup access=$home/bucket
cluster='' to='' at='' keep='' pinned='' ca=''
about() { :; }
. "$home/settings"
export RESTIC_REPOSITORY="$to" RESTIC_PASSWORD_FILE="$home/password" RESTIC_CACHE_DIR=/var/cache/cairn/restic
export RESTIC_PROGRESS_FPS=0.2
verb=$1
case $to in rest:*) access=$home/login ;; esac

progress() { ( printf '%s\n' "$*" >&3 ) 2> /dev/null || printf '%s\n' "$*"; }

trust="-o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=$home/known_hosts"
[ -z "$pinned" ] ||
  trust="-o StrictHostKeyChecking=yes -o UserKnownHostsFile=$home/pinned_hosts -o GlobalKnownHostsFile=/dev/null -o UpdateHostKeys=no"
login="-i $home/key -o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=15 $trust ${ssh_options-}"
account=${to#sftp:}
folder=${account#*:}
account=${account%%:*}

at_once() {
  case $to in
    sftp:*) restic -o "sftp.command=ssh $login $account -s sftp" "$@" ;;
    s3:*)
      [ -s "$access" ] || { echo 'this node has no access key for the bucket: cairn backup bucket' >&2; return 1; }
      AWS_ACCESS_KEY_ID=$(cut -d : -f 1 "$access") AWS_SECRET_ACCESS_KEY=$(cut -d : -f 2- "$access") \
        restic ${ca:+--cacert "$ca"} "$@" ;;
    rest:*)
      [ -s "$access" ] || { echo 'this node has no login for the REST server: cairn backup login' >&2; return 1; }
      # Before 0.16.1 restic takes a login only in the URL, and prints *** for its password (internal/backend/rest/config.go).
      # The file has it percent-encoded, or a colon alone for none.
      RESTIC_REPOSITORY=${to%%//*}//$(sed '/^:$/d; s/$/@/' "$access")${to#*//} restic ${ca:+--cacert "$ca"} "$@" ;;
    *)
      # if the share is not mounted, the directory would be on the node's own system disk
      [ "$(stat --format=%d -- "$to" 2> /dev/null || echo none)" != "$(stat --format=%d /)" ] &&
        [ -d "$to" ] || { echo "nothing is mounted at $to" >&2; return 1; }
      restic "$@" ;;
  esac
}
# restic may exit before it has passed on ssh's error message (internal/backend/sftp/sftp.go, startClient).
# shellcheck disable=SC2086
why_no_session() {
  echo
  { sftp -b /dev/null $login "$account" 2>&1 && echo 'the next login succeeded'; } | tr -d '\r' | grep -v '^Connection closed$' | tail -n 2
}
# Pruning needs the exclusive lock, and all layers start in the same minute. restic waits for a lock only from 0.16 on.
at_place() (
  waited=0
  while true; do
    status=0
    { wrong=$(at_once "$@" 2>&1 >&9 9>&-) || status=$?; } 9>&1
    case $wrong in *'Permission denied'*) ;; *'unable to start the sftp session'*) wrong="$wrong$(why_no_session)" ;; esac
    case $status:$wrong in
      [!0]*'already locked'*) awaited='another backup to unlock the repository' ;;
      # sshd drops connections while many clients log in, and since OpenSSH 9.8 for at least 15 s after a few failed logins,
      # such as those before the key was authorized (sshd_config(5), MaxStartups and PerSourcePenalties).
      [!0]*'Connection closed by '*' port '* | [!0]*'Connection reset by '*' port '* | [!0]*'the next login succeeded')
        awaited='the SSH server to accept connections' ;;
      *) break ;;
    esac
    [ $waited -lt 12 ] || break
    [ $waited != 0 ] || progress "waiting for $awaited" >&2
    waited=$((waited + 1)); sleep 10
  done
  [ -z "$wrong" ] || printf '%s\n' "$wrong" >&2
  exit $status
)
# Like at_place, for the backups of one layer.
of_layer() { command=$1; shift; at_place "$command" --host "$cluster" --tag "$tag" "$@"; }

# restic keeps a snapshot in which files are missing, and it looks like any other (restic's doc/040_backup.rst, "Exit
# status codes"). Changing its tags or deleting it would need the exclusive lock, and a repository that is not immutable.
# So a backup is incomplete until a second, tiny snapshot with the tag _complete:RUN marks it, whenever its node dies.
#
# The backup carries its RUN as the exclude pattern /cairn-backup-RUN. A tag would put it in a retention group of its own
# (doc/060_forget.rst), and its ID changes with "restic copy" and "restic tag". A backup without a RUN is from an earlier
# version, and complete unless there is a snapshot with the tag _incomplete:ID.
#
# Sets two tables, oldest first, from the output of "restic snapshots --json" in $said:
#   $snapshots   SECONDS ID ,TAG,TAG, RUN|- complete|incomplete   all snapshots of the cluster
#   $backups     SECONDS ID complete|incomplete                   those of this layer
index_snapshots() {
  rows=$(printf '%s\n' "$said" | sed 's/{"time":/\n&/g' | sed -n '
    s/$/ -/
    s/\("excludes":\["\/cairn-backup-\([0-9a-f]*\)".*\) -$/\1 \2/
    s/^{"time":"\([^"]*\)".*"tags":\[\([^]]*\)\].*"short_id":"\([0-9a-f]*\)".* \([^ ]*\)$/\1 \3 ,\2, \4/p' | tr -d '"')
  snapshots=$({ printf '%s' "$rows" | awk '{ print $1 }' | date --file=- +%s.%N; printf '%s' "$rows"; } |
    awk 'NF == 1 { at[++n] = $1; next } { print at[++i], $2, $3, $4 }' | sort | sed 's/\.[0-9]*//' | awk '
      { tagged[$3] = 1; row[NR] = $0; id[NR] = $2; run[NR] = $4 }
      END {
        for (i = 1; i <= NR; i++) {
          complete = run[i] == "-" ? !((",_incomplete:" id[i] ",") in tagged) : (",_complete:" run[i] ",") in tagged
          print row[i], complete ? "complete" : "incomplete"
        }
      }')
  backups=$(printf '%s\n' "$snapshots" | awk -v tag=",$tag," 'index($3, tag) == 1 { print $1, $2, $5 }')
}
backups_that_are() { printf '%s\n' "$backups" | awk -v state="$1" '$3 == state { print $1, $2 }'; }

# The owner of a mount point, or root of a container, can replace any name in it by a link at any moment. So root works
# there only in a directory that it has entered and checked, and never uses its path again.

# descend PATH [create]: changes to PATH below the current directory, without following a link or "..".
descend() {
  rest=${1#/}
  while [ -n "$rest" ]; do
    part=${rest%%/*}
    rest=${rest#"$part"}
    rest=${rest#/} above=$(pwd -P)
    [ -z "${2-}" ] || [ -e "./$part" ] || [ -L "./$part" ] || mkdir "./$part" || return 1
    cd -P "./$part" 2> /dev/null && [ "$(pwd -P)" = "${above%/}/$part" ] || return 1
  done
}
is_roots() { [ -n "$(find "$1" -maxdepth 0 -type d -uid 0 ! -perm /022)" ]; }

# open_private PARENT NAME: creates the directory if needed, makes it private, and sets $own to a path that survives a
# rename (proc(5), /proc/pid/fd). On failure, $said is the reason.
open_private() {
  said="$1/$2 is not a directory that only root can write to; move it away, or if it is Cairn's: chown root:root $1/$2"
  cd -P -- "$1/" || return 1
  [ -e "./$2" ] || [ -L "./$2" ] || mkdir --mode=0700 "./$2" || [ -d "./$2" ] || { said="$1/$2 cannot be created"; return 1; }
  descend "$2" && is_roots . || return 1
  # unlike chmod this also removes a default ACL, which restored files would inherit (acl(5))
  install --directory --mode=0700 "$run/_empty" && cp --recursive --no-target-directory --preserve=mode "$run/_empty" . || return 1
  exec 7< .
  cd /
  own=/proc/self/fd/7
}

# Like open_private for $from/.cairn, but bind-mounted in this namespace: mount(8), btrfs(8) and LXC resolve a path before use.
mount_private() {
  open_private "$from" .cairn || return 1
  own=$run/$layer.own
  mkdir -p "$own" && said=$(mount --no-canonicalize --bind /proc/self/fd/7 "$own" 2>&1) || return 1
  exec 7<&-
}

# Sums up the sizes on the standard input, one for each file.
sum_up() { awk '{ bytes += $1 } END { printf "%d files of %.0f bytes\n", NR, bytes }'; }
