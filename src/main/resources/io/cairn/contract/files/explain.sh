## Defines explain, which prints the output of a failed command. Parsers quote the lines that they reject.
explain() {
  if @hasSecret@; then
    (umask 077; cat > @log@)
    echo @notice@ >&2
  else
    cat >&2
  fi
}
