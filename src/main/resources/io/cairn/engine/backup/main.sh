#!/bin/sh
# shellcheck disable=SC2034 # a part of backup.sh, which is also checked as a whole
## Inputs: cluster verb

layer=${2-} tag=${2-} origin=${2-} run=/run/cairn/backup
without='' before='' trial='' encrypted='' untried='' locked='' retried='' shared='' delay=0 skipped=''
volumes='' boot='' variables=''
# shellcheck disable=SC2016
hold='[ ! -d "$1" ] || fsfreeze --freeze "$1"' go_on='[ ! -d "$1" ] || fsfreeze --unfreeze "$1"'
about "$layer"
mkdir -p "$run" "$RESTIC_CACHE_DIR"
# anyone who can open a file can lock it; the directory stays accessible to the users that a restore test runs as
(umask 077; : >> "$run/_trial.lock"; : >> "$run/$layer.lock"; chmod 600 "$run"/*.lock)
case $verb in
  due | run | verify)
    from=$3 volumes=${4-}
    if [ -z "${CAIRN_APART-}" ]; then
      [ "$verb" != due ] || sleep "$delay"
      flock --nonblock "$run/$layer.lock" true ||
        progress "another backup of $layer is running: waiting for it to finish"
      # A private copy of another file system's mount would keep its device open after the node has unmounted it, and
      # DRBD could not be demoted. A slave follows the node's unmounts, and keeps its own mounts (mount_namespaces(7)).
      CAIRN_APART=yes exec flock --close "$run/$layer.lock" \
        unshare --mount --propagation slave -- sh "$0" "$@"
    fi
    [ -b "$from" ] || mountpoint --quiet -- "$from" || fail "nothing is mounted at $from"
    # the settings do not cover a layer that the cluster file omits
    case $(findmnt --noheadings --output FSTYPE --mountpoint "$from") in gfs2 | fuse.glusterfs) shared=yes ;; esac
    [ -z "$shared" ] || take_turn
    case $verb in
      due) scheduled ;;
      run) back_up ;;
      verify) verify ;;
    esac ;;
  list) at_place snapshots --json --host "$cluster" ;;
  restore) id=$3 target=$4 path=${5-}; restore ;;
  fetch) id=$3 mount=$4 path=${5-}; fetch ;;
  swap) mount=$3 path=${4-}; swap ;;
  find | write | find-volumes | write-volumes)
    id=$3 device=$4
    [ $# -lt 5 ] || origin=$5 tag=$5
    case $verb in
      find) find_image ;;
      write) write ;;
      find-volumes) find_volumes ;;
      write-volumes) write_volumes ;;
    esac ;;
  forget) at_place unlock; at_place forget "$3"; look ;;
  adopt) adopt ;;
  bucket) enter_bucket ;;
  *) echo "$0: unknown command $verb" >&2; exit 2 ;;
esac
