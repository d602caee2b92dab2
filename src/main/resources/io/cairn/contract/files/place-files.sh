## Functions that validate staged files, put them in place, and restore the previous ones.
# shellcheck disable=SC2016,SC2015
## Inputs: why
stage=@stage@ previous=@previous@ record=@record@
mkdir -p "$stage"
chmod 700 "$stage"
trap 'rm -r -f -- "$stage"' EXIT
: > "$stage/list"
@resolve@
add() { # STAGED OWNER:GROUP MODE PATH secret|text
  resolve "$4" || { echo "$why" >&2; exit 1; }
  chown -- "$2" "$1"
  chmod -- "$3" "$1"
  (umask 022; mkdir -p -- "${path%/*}")
  mkdir -p -- "${record%/*}"
  [ "$5" = secret ] || (umask 077; printf '%s %s\n' "$(sha256sum < "$1" | cut -d ' ' -f 1)" "$path" >> "$record")
  printf '%s %s\n' "$1" "$path" >> "$stage/list"
}
@explain@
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
copy_to_disk() { # OPTION FROM TO
  cp -p -P "$1" -- "$2" "$3" && { [ -L "$3" ] || sync -- "$3"; }
}
keep_copy() { # PATH
  ! exists "$1" || {
    (umask 077; mkdir -p @replaced@) &&
      copy_to_disk --backup=numbered "$1" @replaced@/"$(printf %s "${1#/}" | tr / +).$(date -u +%Y%m%dT%H%M%SZ)"
  }
}
## The temporary name begins with a dot, so that no "include *" finds it.
place() { # FROM PATH
  beside=${2%/*}/.${2##*/}.cairn-new
  copy_to_disk --remove-destination "$1" "$beside" && mv -f -T -- "$beside" "$2" && sync -- "${2%/*}"
}
## The first version stays: after an interrupted apply, the file at the path is not the proven one.
save() { # PATH
  ! grep -q -s -x -F -- "$1" "$previous/list" || return 0
  mkdir -p -- "$previous/files${1%/*}" && rm -f -- "$previous/files$1" &&
    { ! exists "$1" || copy_to_disk --remove-destination "$1" "$previous/files$1"; } &&
    printf '%s\n' "$1" >> "$previous/list" && sync -- "$previous/list"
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
