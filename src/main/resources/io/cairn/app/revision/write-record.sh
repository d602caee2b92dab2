## Replaces a file of the cluster's directory, atomically and durably, with its own last lines and the standard input.
set -eu
root=@root@ bytes=@bytes@ expired=@expired@
directory=$root/@cluster@
mkdir -p "${root%/*}"
umask 077
mkdir -p "$directory"
cd "$directory"
trap 'rm -f input new' EXIT
cat > input
[ "$(wc -c < input)" -eq "$bytes" ]
{ [ ! -f @name@ ] || tail -n @keptLines@ @name@; cat input; } > new
sync "$directory/new"
mv new @name@
sync "$directory" "$root" "${root%/*}"
for file in *.json; do
  case ${file%.json} in '' | *[!0-9]*) continue ;; esac
  [ "${file%.json}" -gt "$expired" ] || rm "$file"
done
