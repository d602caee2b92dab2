## Appends secret files to the node's record; see SecretRecord.
# shellcheck disable=SC2043
## Inputs: path why
@resolve@
record=@record@
mkdir -p -- "${record%/*}"
for declared in @paths@; do
  resolve "$declared" || { echo "$why" >&2; exit 1; }
  (umask 077; printf 'secret %s\n' "$path" >> "$record")
done
sync -- "$record" "${record%/*}"
