## Probe: the units that the target of an active DRBD resource starts, that the cluster file lacks, and that do not run.
## A unit that is stopped or paused, or that yields to another resource, need not run.
declared=@declared@
for target in /etc/systemd/system/cairn-*.target; do
  [ -e "$target" ] && [ -d /run/systemd/system ] || continue
  resource=${target#/etc/systemd/system/cairn-}
  while IFS='=' read -r key wanted; do
    case $key:$wanted in Wants:cairn-boot-* | Wants:cairn-primary-*) continue ;; Wants:*) ;; *) continue ;; esac
    case " $declared " in *" $wanted "*) continue ;; esac
    systemctl --quiet is-active -- "cairn-primary-${resource%.target}.service" || break
    set -- "/etc/systemd/system/$wanted.d"/cairn-state-*.conf
    [ ! -e "$1" ] || continue
    ! grep -q -s '^ExecCondition=.*cairn-primary-' "/etc/systemd/system/$wanted" "/etc/systemd/system/$wanted.d/cairn.conf" || continue
    { systemctl --quiet is-active -- "$wanted" && @works@; } || printf 'undeclared-down %s\n' "$wanted"
  done < "$target"
done
