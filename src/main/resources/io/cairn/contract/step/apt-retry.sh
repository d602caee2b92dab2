## Defines patiently, which retries a command while another process holds the apt or dpkg lock.
# shellcheck disable=SC2170,SC1102 # the parameters are numbers
waited=0
patiently() {
  while true; do
    status=0
    { errors=$("$@" 2>&1 >&3) || status=$?; } 3>&1
    case $status,$errors in
      0,*) break ;;
      *'Could not get lock'* | *'Unable to lock'* | *'locked by another process'*)
        [ "$waited" -lt @lockSeconds@ ] || break ;;
      *) break ;;
    esac
    [ "$waited" -gt 0 ] || progress 'waiting for another process to release the apt or dpkg lock'
    waited=$((waited + @pauseSeconds@))
    sleep @pauseSeconds@
  done
  [ -z "$errors" ] || printf '%s\n' "$errors" >&2
  return "$status"
}
