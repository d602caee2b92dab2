## Defines run_inside, which fails with the command's output unless the command succeeds in the container.
@inside@
run_inside() { # COMMAND
  said=$(inside "$1")
  ended=$(printf '%s\n' "$said" | tail --lines=1)
  [ "$ended" != 'exit 0' ] || return 0
  printf '%s\n' "$said" | sed '$d; /^$/d' >&2
  case $ended in 'exit 124' | 'exit 137' | '') echo @timedOut@ >&2 ;; esac
  return 1
}
