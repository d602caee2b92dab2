## The functions of `cairn import vm`, after those of open-image.sh.
## Inputs: format image size
command -v qemu-img > /dev/null || refuse_image "qemu-img is missing on $(uname -n); on Debian and Ubuntu: apt install qemu-utils"
largest=@largest@ work=$(mktemp -d)
trap 'rm -r -f -- "$work"' EXIT

print_descriptor() { # FILE
  file=$1
  [ -f "$file" ] && [ -r "$file" ] || refuse_image "$file is not a readable file"
  case $file in
    *.ova | *.OVA)
      check_archive
      member=$(tar --list --quoting-style=literal --force-local --file="$file" | grep -i '\.ovf$' | grep -v -E '(^|/)\._' | head -n 1)
      [ -n "$member" ] || refuse_image "$file contains no .ovf file"
      tar --extract --to-stdout --occurrence --no-wildcards --force-local --file="$file" -- "$member" 2> /dev/null |
        head -c $((largest + 1)) > "$work/descriptor"
      path=$file/${member#./} ;;
    *) head -c $((largest + 1)) -- "$file" > "$work/descriptor"; path=$file ;;
  esac
  [ "$(wc -c < "$work/descriptor")" -le "$largest" ] || refuse_image "$path is larger than a descriptor can be, which is 4 MiB"
  printf '%s\n' "${path%/*}/"
  base64 < "$work/descriptor"
}

require_below() { # DIRECTORY FILE
  [ -f "$2" ] && [ -r "$2" ] || refuse_image "$2 is not a readable file"
  real=$(realpath -- "$1")
  case $(realpath -- "$2") in "${real%/}"/* | "$real") ;; *) refuse_image "$2 is a link that leads out of $1" ;; esac
}

# 20 KiB hold the MBR and a GPT's entries.
print_disk() {
  # VMware and Hyper-V name the changes since a snapshot after their base
  for later in "${image%.*}"-[0-9][0-9][0-9][0-9][0-9][0-9].vmdk "${image%.*}"_*.[aA][vV][hH][dD][xX]; do
    [ ! -e "$later" ] || refuse_image "$image lacks the changes in $later: delete the VM's snapshots or checkpoints, which merges them"
  done
  qemu-img dd --image-opts -O raw bs=4096 count=5 "if=$(image_options '')" "of=$work/start"
  echo "$format $size $(base64 --wrap=0 < "$work/start")"
}
