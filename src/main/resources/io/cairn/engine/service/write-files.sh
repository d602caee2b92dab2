## Puts the staged files of a service in place: all of them or none.
# shellcheck disable=SC2154,SC2086,SC2016,SC2209
(
stage=@stage@ marker=@marker@ unit=@unit@ below=@below@
mkdir -p "$stage"
chmod 700 "$stage"
trap 'rm -r -f -- "$stage"' EXIT
: > "$stage/list"
@resolve@
add() { # STAGED OWNER:GROUP MODE PATH
  resolve "$4" || { echo "$why" >&2; exit 1; }
  chown -- "$2" "$1"
  chmod -- "$3" "$1"
  (umask 022; mkdir -p -- "${path%/*}")
  path=$(realpath -- "${path%/*}")/${path##*/}
  printf '%s %s\n' "$1" "$path" >> "$stage/list"
}
## Parsers and logs quote the lines that they reject.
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
## The temporary name begins with a dot, so that no "include *" finds it.
place() { # FROM PATH
  beside=${2%/*}/.${2##*/}.cairn-new
  cp -p -P --remove-destination -- "$1" "$beside" && { [ -L "$beside" ] || sync -- "$beside"; } &&
    mv -f -T -- "$beside" "$2" && sync -- "${2%/*}"
}
exists() { [ -e "$1" ] || [ -L "$1" ]; }
place_all() {
  while read -r new path; do
    if exists "$path"; then
      (umask 077; mkdir -p @replaced@) &&
        cp -p -P -- "$path" @replaced@/"$(printf %s "${path#/}" | tr / +).$(date -u +%Y%m%dT%H%M%SZ)" &&
        cp -p -P -- "$path" "$new.old" || return 1
    fi
    : > "$new.placed"
    place "$new" "$path" || return 1
  done < "$stage/list"
  ! @touchesUnits@ || systemctl daemon-reload
}
restore_all() {
  while read -r new path; do
    [ -e "$new.placed" ] || continue
    if exists "$new.old"; then place "$new.old" "$path"; else rm -f -- "$path"; sync -- "${path%/*}"; fi
  done < "$stage/list"
  ! @touchesUnits@ || systemctl daemon-reload
}
all_active() { for each; do systemctl --quiet is-active -- "$each" || return 1; done; }
## Never starts the layers below: Pacemaker may have moved them meanwhile. An umbrella unit such as postgresql.service
## restarts successfully even if its member does not.
activate() {
  all_active $below || { echo "the layers below $unit are not active on this node any more" >&2; return 1; }
  systemctl reset-failed -- "$unit" $members 2> /dev/null || true
  if ! systemctl "$1" -- "$unit" || ! systemctl start -- "$unit" $members || ! all_active "$unit" $members; then
    for each in "$unit" $members; do journalctl --unit="$each" --no-pager --lines=8 --output=cat; done | explain
    return 1
  fi
  (
@await@
  )
}
## The marker tells the next plan that the service may not have read its files yet.
commit() { # reload|restart|none undo|keep
  members=
  if [ "$1" != none ]; then
    for each in $(@members@); do ! all_active "$each" || members="$members $each"; done
    echo "$1" >> "$marker"
  fi
  place_all || { restore_all; echo 'the previous files are back in place' >&2; exit 1; }
  if [ "$1" != none ] && ! activate "$1"; then
    [ "$2" = undo ] || exit 1
    restore_all
    how=$1
    all_active "$unit" $members || how=restart
    if activate $how; then rm -f -- "$marker"; now='answers again'; else now='still fails'; fi
    echo "the $1 of $unit failed with the new files; the previous files are back in place, and it $now" >&2
    exit 1
  fi
  rm -f -- "$marker"
}
@calls@
)
