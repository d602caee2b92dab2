## Installed only with 'failback: true'. FailbackCheck.java has the contract of the checks.
# sh failback.sh RESOURCE FILE
# Run by the node agent: writes what decides about a failback to FILE, each line after its checksum.
export LC_ALL=C

check() { # CODES SCRIPT
  { timeout 60 sh -c "$2" 2> /dev/null; [ $? != 124 ] || echo "the check did not finish on $(uname -n)"; } | sed -n "s/^./$1: &/p"
}

survey() {
  @checks@
}

survey "$1" | while IFS= read -r line; do
  sum=$(printf %s "$line" | cksum)
  printf '%s %s\n' "${sum%% *}" "$line"
done > "$2.new" && mv -f "$2.new" "$2"
