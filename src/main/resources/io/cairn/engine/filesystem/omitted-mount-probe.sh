## A part of omitted-unit-probe.sh: the conditions of the alerts, for a mount unit whose layer the cluster file omits.
## GFS2 is left out, because stat(2) can wait for a cluster lock there.
## Inputs: wanted
case $wanted in *.mount) ;; *) exit 0 ;; esac
format=$(sed -n 's/^Type=//p' "$wanted")
case $format in btrfs | ext4 | xfs) ;; *) exit 0 ;; esac
# shellcheck disable=SC2034 # the conditions use the variable
mount=$(systemd-escape --unescape --path -- "${wanted%.mount}")
is_writable() { ! grep -q -E '^Options=(.*,)?ro(,|$)' "$wanted"; }
(
@damage@
)
! is_writable || (
@full@
)
