## Puts the staged files of a service in place: all of them or none.
# shellcheck disable=SC2154,SC2086,SC2016,SC2209,SC2015,SC2034
(
stage=@stage@ marker=@marker@ previous=@previous@ record=@record@ below=@below@
mkdir -p "$stage"
chmod 700 "$stage"
trap 'rm -r -f -- "$stage"' EXIT
: > "$stage/list"
@resolve@
@check@
add() { # STAGED OWNER:GROUP MODE PATH secret|text
  resolve "$4" || { echo "$why" >&2; exit 1; }
  chown -- "$2" "$1"
  chmod -- "$3" "$1"
  (umask 022; mkdir -p -- "${path%/*}")
  mkdir -p -- "${record%/*}"
  [ "$5" = secret ] || (umask 077; printf '%s %s\n' "$(sha256sum < "$1" | cut -d ' ' -f 1)" "$path" >> "$record")
  printf '%s %s\n' "$1" "$path" >> "$stage/list"
}
## Parsers quote the lines that they reject.
explain() {
  if @hasSecret@; then
    (umask 077; cat > "$stage.log")
    echo "The output may contain a secret, so it stays on the node: $stage.log" >&2
  else
    cat >&2
  fi
}
## In a private mount namespace, each directory gets an overlay in memory with the new files (Linux,
## Documentation/filesystems/overlayfs.rst). So a command that follows includes sees them, and the service does not.
validate() {
  said=$(unshare --mount --propagation private -- sh -eu -c '
    mkdir -p "$1/overlay"
    mount -t tmpfs cairn "$1/overlay"
    number=0 top=//
    sed "s|^[^ ]* ||; s|[^/]*\$||" "$1/list" | LC_ALL=C sort -u | while read -r directory; do
      case $directory in "$top"*) continue ;; /) echo "a file in / cannot be validated"; exit 1 ;; esac
      number=$((number + 1)) top=$directory
      layer=$1/overlay/$number
      mkdir "$layer" "$layer.work"
      chown --reference="$top" "$layer"
      chmod --reference="$top" "$layer"
      (cd "$1/overlay"; mount -t overlay -o "lowerdir=$top,upperdir=$number,workdir=$number.work" cairn "$top")
    done
    while read -r new path; do cp -p --remove-destination -- "$new" "$path"; done < "$1/list"
    cd /
    exec timeout 120 sh -c "$2"' validate "$stage" "$1" 2>&1 < /dev/null) || {
    printf '%s\n' "$said" | explain
    printf 'validation failed, and no file was changed: %s\n' "$1" >&2
    exit 1
  }
}
exists() { [ -e "$1" ] || [ -L "$1" ]; }
keep_copy() { # PATH
  ! exists "$1" || {
    (umask 077; mkdir -p @replaced@) &&
      cp -p -P --backup=numbered -- "$1" @replaced@/"$(printf %s "${1#/}" | tr / +).$(date -u +%Y%m%dT%H%M%SZ)"
  }
}
## The temporary name begins with a dot, so that no "include *" finds it.
place() { # FROM PATH
  beside=${2%/*}/.${2##*/}.cairn-new
  cp -p -P --remove-destination -- "$1" "$beside" && { [ -L "$beside" ] || sync -- "$beside"; } &&
    mv -f -T -- "$beside" "$2" && sync -- "${2%/*}"
}
## The first version stays: after an interrupted apply, the file at the path is not the proven one.
save() { # PATH
  ! grep -q -s -x -F -- "$1" "$previous/list" || return 0
  mkdir -p -- "$previous/files${1%/*}" && rm -f -- "$previous/files$1" &&
    { ! exists "$1" || cp -p -P -- "$1" "$previous/files$1"; } && printf '%s\n' "$1" >> "$previous/list"
}
place_all() {
  while read -r new path; do
    save "$path" && keep_copy "$path" && place "$new" "$path" || return 1
  done < "$stage/list"
  ! @touchesUnits@ || systemctl daemon-reload
}
restore() { # PATH
  ## a full disk must not prevent the rollback
  keep_copy "$1" || true
  if exists "$previous/files$1"; then place "$previous/files$1" "$1"; else rm -f -- "$1" && sync -- "${1%/*}"; fi
}
restore_all() {
  lost=
  while read -r path; do restore "$path" || lost="$lost $path"; done < "$previous/list"
  ! @touchesUnits@ || systemctl daemon-reload || true
  [ -z "$lost" ] || { echo "could not restore$lost; the previous versions are in $previous/files" >&2; exit 1; }
}
## The active units that stop with the service, and stay stopped if its start fails (systemd.unit(5), Requires=).
find_dependents() {
  found=" $unit "
  set -- "$unit"
  while [ $# != 0 ]; do
    for each in $(systemctl show --property=RequiredBy,RequisiteOf,BoundBy,ConsistsOf --value -- "$1"); do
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
  systemctl restart -- "$unit" && systemctl start -- "$unit" $members && watched=$(invocations)
}
activate() { # reload|restart
  is_still_here || return 1
  "$1" && works "$1" || { show_journal "$unit" $members; return 1; }
  start_dependents
}
roll_back() { # reload|restart
  restore_all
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
