## A part of omitted-probe.sh: prints "undeclared-FAULT UNIT [SENTENCE]" for each argument that has a fault.
## A unit that is stopped or paused, or that yields to another resource, need not run.
cd /etc/systemd/system || exit 0
judge_replica() { # RESOURCE
  minor=$(sed -n 's/^ *device .*minor \([0-9]*\);.*/\1/p' "/etc/drbd.d/$1.res" | head -n 1)
  case $(grep -s "^ *$minor: " /proc/drbd) in
    *' cs:Connected ro:Primary/'*' ds:UpToDate/UpToDate '* | *' cs:Verify'?' ro:Primary/'*' ds:UpToDate/UpToDate '*) ;;
    *' ro:Primary/Unknown ds:UpToDate/'*) [ "$(grep -c '^  on ' "/etc/drbd.d/$1.res")" = 1 ] || echo "undeclared-unsynced cairn-primary-$1.service" ;;
    *' ro:Primary/'*) echo "undeclared-unsynced cairn-primary-$1.service" ;;
    *) echo "undeclared-inactive cairn-primary-$1.service" ;;
  esac
}
should_run() { # UNIT
  ! grep -q -s '^ExecCondition=.*cairn-primary-' "$1" "$1.d/cairn.conf" || return 1
  resource=$(cat "$1" "$1.d/cairn.conf" 2> /dev/null | sed -n 's/^PartOf=.*cairn-\(.*\)\.target.*/\1/p' | head -n 1)
  if [ -n "$resource" ]; then
    systemctl --quiet is-active -- "cairn-primary-$resource.service"
  else
    systemctl --quiet is-enabled -- "$1"
  fi
}
damage() {
  :
  @checks@
}
for wanted; do
  for state in "$wanted.d"/cairn-state-*.conf; do [ ! -e "$state" ] || continue 2; done
  case $wanted in
    cairn-primary-*) resource=${wanted#cairn-primary-}; judge_replica "${resource%.service}" ;;
    *) ! should_run "$wanted" || { systemctl --quiet is-active -- "$wanted" && @works@; } || printf 'undeclared-down %s\n' "$wanted" ;;
  esac
done
## Last, because a file system can hang.
for wanted; do
  damage 2> /dev/null | while IFS= read -r sentence; do printf 'undeclared-damaged %s %s\n' "$wanted" "$sentence"; done
done
