## Probe: the mount unit, and either the mounted file system or the directory at the mount point.
## Inputs: enabled result (the survey's function 'unit' sets them)
unit @unit@; printf 'enabled %s\nresult %s\n' "$enabled" "$result"
path=@mountPoint@
source='' flags=''
@listSources@
source=${source# }
## The list is some seconds old, but a mount since then would hide the immutable directory.
is_sealed_and_unlisted() {
  @isListAnswered@ && [ -z "$source" ] || return 1
  case $path in *[!A-Za-z0-9/._-]*) return 1 ;; esac
  part=$path
  while [ -n "$part" ]; do [ ! -L "$part" ] || return 1; part=${part%/*}; done
  flags=$(lsattr -d -- "$path" 2>/dev/null)
  case ${flags%% *} in *i*) ;; *) flags=''; return 1 ;; esac
}
## The list settles only the plain cases: at most one mount under exactly this path, without escapes. findmnt also follows links.
case $source in '' | /dev/root | *' '* | *\\*) is_sealed_and_unlisted || source=$(@printSource@) || : ;; esac
if [ -n "$source" ]; then echo mounted
  @damage@
  @measure@
  stat --file-system --printf='inodes %d %c\nblocks %a %b %S\n' -- "$path"
elif [ -d "$path" ]; then
  [ -n "$flags" ] || flags=$(lsattr -d -- "$path" 2>/dev/null)
  echo "directory ${flags%% *}"
  if @mayBeHidden@; then exit 0; fi
  entries=0
  for entry in "$path"/* "$path"/.[!.]* "$path"/..?*; do
    [ -e "$entry" ] || [ -L "$entry" ] || continue
    echo "entry ${entry##*/}"; entries=$((entries + 1)); [ $entries -lt 3 ] || break
  done
elif [ -e "$path" ]; then echo other
else echo absent; fi
