## Prints the number and the record of the last revision of each cluster that the pattern matches.
set -eu
set -- @root@/@clusters@
for directory; do
  last=0
  for file in "$directory"/*.json; do
    number=${file##*/}; number=${number%.json}
    case $number in '' | *[!0-9]*) continue ;; esac
    [ "$number" -le "$last" ] || last=$number
  done
  [ "$last" = 0 ] || { printf '%s ' "$last"; cat "$directory/$last.json"; echo; }
done
