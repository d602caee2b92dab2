#!/bin/sh
# shellcheck disable=SC2034,SC2154 # a part of backup.sh, which is also checked as a whole
# sh backup.sh due LAYER FROM              makes the day's backup, where there is none yet, and tries one out each week
# sh backup.sh run LAYER FROM              makes one now
# sh backup.sh verify LAYER FROM           restores the last one aside, starts what is in it, and takes it away again
# sh backup.sh list                        prints all of the cluster, as restic's JSON
# sh backup.sh restore LAYER ID TO [PATH]  puts a backup, or what lies below PATH in it, into the new folder TO
# sh backup.sh fetch LAYER ID MOUNT [PATH] puts it into the file system, aside
# sh backup.sh swap LAYER MOUNT [PATH]     has what was fetched take the place of what is there, which is kept
# sh backup.sh find LAYER ID DEVICE        succeeds where there is one that the device can take
# sh backup.sh write LAYER ID DEVICE       writes it over what is on the device
# sh backup.sh forget LAYER ID             deletes that backup
# sh backup.sh adopt                       takes the password of backups that are there from the standard input
# sh backup.sh bucket                      takes the access key of the bucket, ID:SECRET, from the standard input
# FROM is a mount point, or a device. Run by cairn-backup-LAYER.service, and by Cairn.
set -eu
export LC_ALL=C HOME=/root LVM_SUPPRESS_FD_WARNINGS=1
trap 'exit 1' HUP INT TERM
home=/var/lib/cairn/backup access=$home/bucket
cluster='' to='' at='' keep=''
about() { :; }
. "$home/settings"
export RESTIC_REPOSITORY="$to" RESTIC_PASSWORD_FILE="$home/password" RESTIC_CACHE_DIR=/var/cache/cairn/restic
export RESTIC_PROGRESS_FPS=0.2
verb=$1

progress() { ( printf '%s\n' "$*" >&3 ) 2> /dev/null || printf '%s\n' "$*"; }

login="-i $home/key -o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=15 -o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=$home/known_hosts"
account=${to#sftp:}
folder=${account#*:}
account=${account%%:*}

at_once() {
  case $to in
    sftp:*) restic -o "sftp.command=ssh $login $account -s sftp" "$@" ;;
    s3:*)
      [ -s "$access" ] || { echo 'it has no access key for the bucket: cairn backup bucket' >&2; return 1; }
      AWS_ACCESS_KEY_ID=$(cut -d : -f 1 "$access") AWS_SECRET_ACCESS_KEY=$(cut -d : -f 2- "$access") \
        restic "$@" ;;
    *)
      # a folder whose server is away would be one of the node's own system disk
      [ "$(stat --format=%d -- "$to" 2> /dev/null || echo none)" != "$(stat --format=%d /)" ] &&
        [ -d "$to" ] || { echo "nothing is mounted at $to" >&2; return 1; }
      restic "$@" ;;
  esac
}
# Deleting needs the place for itself, and all layers begin in the same minute. restic waits for a lock only from 0.16 on.
at_place() (
  waited=0
  while true; do
    status=0
    { wrong=$(at_once "$@" 2>&1 >&9 9>&-) || status=$?; } 9>&1
    case $status:$wrong in [!0]*'already locked'*) [ $waited -lt 12 ] || break ;; *) break ;; esac
    [ $waited != 0 ] || progress 'waiting for another backup to let go of the place' >&2
    waited=$((waited + 1)); sleep 10
  done
  [ -z "$wrong" ] || printf '%s\n' "$wrong" >&2
  exit $status
)
# The same with the backups of one layer.
of_layer() { command=$1; shift; at_place "$command" --host "$cluster" --tag "$tag" "$@"; }
