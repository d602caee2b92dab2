## Sets $image to a local image, or to Debian's cloud image, which it downloads and verifies.
# shellcheck disable=SC2043 # the parameter localFiles is several words
image=
for file in @localFiles@; do
  [ -n "$image" ] || [ ! -e "$file" ] || image=$file
done
if [ -z "$image" ]; then
  name=@name@-$(dpkg --print-architecture).qcow2
  from=https://cloud.debian.org/images/cloud/@suite@/latest
  image=@cache@/$name
  mkdir -p @cache@
  fetch() { wget --no-verbose --timeout=60 --tries=3 --output-document="$2" -- "$from/$1" || { echo "$from/$1 cannot be fetched" >&2; exit 1; }; }
  fetch SHA512SUMS "$image.sums"
  sum=$(awk -v name="$name" '$2 == name { print $1 }' "$image.sums")
  is_whole() { [ -n "$sum" ] && [ "$(sha512sum < "$1" | cut -d ' ' -f 1)" = "$sum" ]; }
  if [ ! -e "$image" ] || ! is_whole "$image"; then
    progress "fetching $name from cloud.debian.org"
    fetch "$name" "$image.part"
    is_whole "$image.part" || { echo "$name does not match its checksum in SHA512SUMS; try again later" >&2; exit 1; }
    mv --force -- "$image.part" "$image"
  fi
fi
