## Puts the staged files of a service in place: all of them or none.
# shellcheck disable=SC2086,SC2016,SC2209,SC2015,SC2034,SC2317
## Inputs: previous unit
(
marker=@marker@ below=@below@
@functions@
@check@
## The active units that stop with the service, and stay stopped if its start fails (systemd.unit(5), Requires=).
# shellcheck disable=SC1003,SC2020 # tr unquotes escaped names
find_dependents() {
  found=" $unit "
  set -- "$unit"
  while [ $# != 0 ]; do
    for each in $(systemctl show --property=RequiredBy,RequisiteOf,BoundBy,ConsistsOf --value -- "$1" | tr -s ' "\\' '\n\n\\'); do
      case $found in *" $each "*) continue ;; esac
      found="$found$each "
      ! all_active "$each" || { echo "$each"; set -- "$@" "$each"; }
    done
    shift
  done
}
## Each start would also start the layers below, which may have moved to another node meanwhile.
is_still_here() {
  all_active $below || { echo "the layers below $unit are not active on this node any more" >&2; return 1; }
}
start_dependents() {
  stopped=
  for each in $dependents; do all_active "$each" || stopped="$stopped $each"; done
  [ -n "$stopped" ] || return 0
  is_still_here || return 1
  systemctl reset-failed -- $stopped 2> /dev/null || true
  systemctl start -- $stopped || { echo "not all units that depend on $unit have started:$stopped" >&2; return 1; }
}
reload() { watched=$(invocations) && systemctl reload -- "$unit"; }
restart() {
  systemctl reset-failed -- "$unit" $members 2> /dev/null || true
  @restart@ && watched=$(invocations)
}
activate() { # reload|restart
  is_still_here || return 1
  "$1" && works "$1" || { show_journal "$unit" $members; return 1; }
  start_dependents
}
run_command() {
  said=$(cd / && umask 022 && timeout 120 sh -c "$1" 2>&1 < /dev/null) && return
  printf '%s\n' "$said" | explain
  printf 'on-change failed: %s\n' "$1" >&2
  return 1
}
on_change() { @onChange@; }
## The commands also have to undo what they derived from the new files.
revert() { restore_all; on_change || true; }

roll_back() { # reload|restart
  revert
  if { [ "$1" = reload ] && all_active "$unit" $members && activate reload; } || activate restart; then
    rm -f -- "$marker"
    outcome='works again'
  else
    outcome='still fails'
  fi
  echo "the $1 of $unit failed with the new files; the previous files are back in place, and it $outcome" >&2
}
## The marker tells the next plan that the files are not proven yet. $previous outlives an interrupted apply with it.
commit() { # reload|restart|none undo|keep
  [ -e "$marker" ] || rm -r -f -- "$previous"
  [ ! -s "$previous/list" ] || set -- "$1" undo
  (umask 077; mkdir -p -- "$previous"; : >> "$previous/list")
  if [ "$1" != none ]; then
    find_members >> "$previous/members"
    find_dependents >> "$previous/dependents"
    members=$(tr ' ' '\n' < "$previous/members" | sort -u) dependents=$(sort -u "$previous/dependents")
    echo "$1" >> "$marker"
  fi
  place_all || { restore_all; echo 'a file could not be written; the previous files are back in place' >&2; exit 1; }
  on_change || { revert; echo 'the previous files are back in place' >&2; exit 1; }
  result=1
  if [ "$1" = none ] || activate "$1"; then
    rm -f -- "$marker"
    result=0
  elif [ "$2" = undo ] && [ -s "$previous/list" ]; then
    roll_back "$1"
  else
    echo "the $1 of $unit failed; the declared files stay in place, because no earlier version is known to work" >&2
  fi
  rm -r -f -- "$previous"
  return $result
}
@calls@
)
