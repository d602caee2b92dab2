## Functions that inspect a disk image from elsewhere, on a node or on the workstation.
## qemu-img follows the file names in an image, so an image could make it copy any file or device into a VM (qemu-img(1),
## "info"; QEMU, docs/system/security.rst).
# shellcheck disable=SC2034 # $size is for the caller
refuse_image() { printf '%s\n' "$*" >&2; exit 1; }

# image_values KEYS: the JSON strings of these keys in $info, which has one key on each line
image_values() {
  printf '%s\n' "$info" | sed -n -E "s/^ *\"($1)\": \"(.*)\",?\$/\\2/p" |
    perl -CO -pe 's/\\(?:u(d[89ab]..)\\u(....)|u(....)|(.))/$1 ? chr(0x10000 + (hex($1) & 1023) * 1024 + (hex($2) & 1023)) : $3 ? chr hex $3 : $4 eq "n" ? "\n" : $4/gie'
}

list_archive() { LC_ALL=C tar --list --absolute-names --quoting-style=escape --force-local --file="$file" "$@"; }

check_archive() {
  listed=$(list_archive --verbose) || refuse_image "$file is not a complete OVA archive"
  outside=$(printf '%s\n' "$listed" | sed -n '/^[^-d]/p'; list_archive | sed -n -E '/^\/|(^|\/)\.\.(\/|$)/p')
  [ -z "$outside" ] || refuse_image "$file has an entry that may lead out of the archive: $(printf '%s\n' "$outside" | head -n 1)"
}

# Sets $offset and $length of $member. qemu-img reads it in place, so the node needs no space to unpack it.
find_member() {
  list_archive --no-wildcards -- "$member" > /dev/null 2>&1 || member=./$member
  entry=$(list_archive --verbose --numeric-owner --block-number --no-wildcards -- "$member" 2> /dev/null | grep '^block [0-9]*: -') ||
    refuse_image "$file does not contain ${member#./}"
  [ "$(printf '%s\n' "$entry" | wc -l)" = 1 ] || refuse_image "$file contains ${member#./} more than once"
  read -r _ block _ _ length _ <<END
$entry
END
  offset=$(((${block%:} + 1) * 512)) length=$(((length + 511) / 512 * 512))
  # not so in a compressed archive, or for a sparse member or a GNU long name (GNU tar's manual, "Tar Internals")
  [ "$(dd if="$file" bs=1 skip=$((offset - 356)) count=1 status=none | tr -d '0\000')" = '' ] &&
    [ "$(dd if="$file" bs=512 skip=$((offset / 512)) count=1 status=none | cksum)" = \
      "$(tar --extract --to-stdout --occurrence --no-wildcards --force-local --file="$file" -- "$member" 2> /dev/null | head -c 512 | cksum)" ] ||
    refuse_image "${member#./} cannot be read in place in $file: unpack the archive with tar, and import its .ovf file"
}

# QEMU reads zeros beyond the end of a file, as of one that is still being copied. 3: only leaked clusters; 63: the format has
# no check (qemu-img(1), "check").
check_image() { # ARGUMENT...
  checked=0
  qemu-img check -q "$@" 2> /dev/null || checked=$?
  case $checked in 0 | 3 | 63) ;; *) refuse_image "$image is incomplete or damaged; see 'qemu-img check'" ;; esac
}

# A VMDK descriptor names its extents, and a snapshot its parent.
check_references() {
  next=$file next_format=$format depth=0
  while [ -n "$next" ]; do
    depth=$((depth + 1))
    [ $depth -le 64 ] || refuse_image "$file has over 64 backing files"
    info=$(qemu-img info ${next_format:+-f "$next_format"} --output=json -- "$next") || exit 1
    [ -z "$(image_values data-file)" ] || refuse_image "$next has its data in another file"
    stored=0
    while IFS= read -r part; do
      case $part in /*) [ -f "$part" ] && [ "$(dirname -- "$(realpath -- "$part")")" = "$(dirname -- "$file")" ] ;; *) false ;; esac ||
        refuse_image "$next refers to $part, which is not a file in the same directory"
      [ "$part" = "$next" ] || stored=$((stored + $(stat --dereference --format=%s -- "$part")))
    done <<END
$(image_values 'filename|full-backing-filename' | sort -u)
END
    check_image ${next_format:+-f "$next_format"} -- "$next"
    case $(image_values create-type) in *Flat | vmfs) [ $stored -ge "$size" ] || refuse_image "$next has an incomplete extent" ;; esac
    next=$(image_values full-backing-filename) next_format=$(image_values backing-filename-format)
  done
}

# Print the options for qemu-img --image-opts, each key with that prefix. A comma is doubled (qemu(1), "-drive").
file_options() { # PREFIX
  [ -z "$member" ] || { printf '%s' "${1}driver=raw,${1}offset=$offset,${1}size=$length,"; set -- "${1}file."; }
  printf '%s\n' "${1}driver=file,${1}filename=$(printf '%s\n' "$file" | sed 's/,/,,/g')"
}
image_options() { printf '%s\n' "${1}driver=$format,$(file_options "${1}file.")"; } # PREFIX

# open_image FILE MEMBER: sets $format, and $size in bytes. MEMBER is empty unless FILE is an OVA archive.
open_image() {
  [ ! -d "$1" ] || set -- "$1/$2" ''
  file=$(realpath --canonicalize-existing -- "$1") || exit 1
  member=$2 image=$1${2:+/$2}
  [ -z "$member" ] || { check_archive; find_member; }
  info=$(qemu-img info --output=json --image-opts "$(file_options file.)") || exit 1
  # only keys indented by four spaces describe the image itself, not its child nodes
  format=$(printf '%s\n' "$info" | sed -n 's/^    "format": "\([a-z0-9]*\)".*/\1/p')
  size=$(printf '%s\n' "$info" | sed -n 's/^    "virtual-size": \([0-9]*\).*/\1/p')
  # whatever qemu-img does not recognize counts as raw, also a damaged or compressed image
  case $format:$image in
    qcow2:* | vmdk:* | vhdx:* | raw:*.raw | raw:*.RAW | raw:*.img | raw:*.IMG | raw:*-flat.vmdk) ;;
    raw:*.qcow2) [ "$(od -A n -t x1 -j 510 -N 2 -- "$file")" = ' 55 aa' ] || refuse_image "$image is damaged, or not a disk image" ;;
    raw:*) refuse_image "$image is damaged, compressed, or not a disk image" ;;
    *) refuse_image "$image has the format $format; expected qcow2, raw, VMDK or VHDX" ;;
  esac
  if [ -z "$member" ]; then check_references; return; fi
  # QEMU describes the member itself by a name that begins with json:
  [ -z "$(image_values 'backing-filename|data-file'; image_values filename | grep -v '^json:' | grep -v -F -x -e "$file")" ] ||
    refuse_image "$image refers to other files: unpack the archive with tar, and import its .ovf file"
  check_image --image-opts "$(image_options '')"
}

# convert_image ARGUMENT...: qemu-img convert, with its progress
convert_image() {
  progress "writing $image"
  { qemu-img convert -p "$@" && printf 'converted\r'; } |
    perl -e '$/ = "\r"; $| = 1; while (<STDIN>) { print "$1\n" if /(converted|\d+)/ && $1 ne $last; $last = $1 }' | {
    while read -r percent; do
      [ "$percent" != converted ] || exit 0
      progress "writing $image: $percent %"
    done
    exit 1
  }
}
