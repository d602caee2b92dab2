## A function for the scripts that run drbdadm on a node.
# When drbdadm fails it shows the command that it ran, with the shared secret in it.
masked() {
  status=0
  said=$("$@" 2>&1 < /dev/null) || status=$?
  [ -z "$said" ] || printf '%s\n' "$said" | sed 's/--shared-secret=[^ ]*/--shared-secret=***/g' >&2
  return "$status"
}
