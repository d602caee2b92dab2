## A shared query: the rows that pvs, vgs and lvs would print, in shared_lvm_pv, shared_lvm_vg and shared_lvm_lv.
## Any warning fails it, so that those three run: only pvs lists the unused device of a duplicate PV
## (tools/commands.h, ENABLE_DUPLICATE_DEVS), about which every command warns (lib/cache/lvmcache.c).
## A row is one line (libdm/libdm-report.c, _output_as_columns). With columns of segments, lvs has a row for each segment.
shared_lvm=$(@fullReport@ 2>&1) || return
shared_lvm_pv='' shared_lvm_vg='' shared_lvm_lv='' shared_lvm_part='' shared_lvm_other=''
set -f; IFS='
'
for shared_lvm_line in $shared_lvm; do
  case $shared_lvm_line in
    *' {"'*'"}' | *' {"'*'"},')
      case $shared_lvm_part in
        pv) shared_lvm_pv=$shared_lvm_pv${shared_lvm_pv:+,$IFS}${shared_lvm_line%,} ;;
        vg) shared_lvm_vg=$shared_lvm_vg${shared_lvm_vg:+,$IFS}${shared_lvm_line%,} ;;
        seg) shared_lvm_lv=$shared_lvm_lv${shared_lvm_lv:+,$IFS}${shared_lvm_line%,} ;;
        lv | pvseg) ;;
        *) shared_lvm_other=yes ;;
      esac ;;
    *' "'*'": [') shared_lvm_part=${shared_lvm_line#*\"}; shared_lvm_part=${shared_lvm_part%\"*} ;;
    *[[:alnum:]]*) shared_lvm_other=yes ;;
  esac
done
set +f; unset IFS
## lvs omits the volumes of an exported group (tools/commands.h, ALLOW_EXPORTED)
case $shared_lvm_vg in *'"vg_attr":"'??x*) return 1 ;; esac
[ -n "$shared_lvm_part" ] && [ -z "$shared_lvm_other" ]
