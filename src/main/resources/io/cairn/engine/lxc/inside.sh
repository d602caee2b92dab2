## Defines inside, which runs a command in the container with this standard input. It prints the end of the output, and
## then the line "exit STATUS".
## The container gets only pipes: lxc-attach changes the owner and mode of the files that it is given
## (https://github.com/lxc/lxc/issues/4046), and the container could fill them. A process that it leaves behind may keep
## the pipe open, so the reader has a time limit too. U+0002 separates the replies of a survey.
# shellcheck disable=SC1102,SC2046 # the parameters are numbers
inside() { # COMMAND
  {
    ended=0
    cat | timeout -k 1 @seconds@ @attach@ /usr/bin/env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
      HOME=/root LC_ALL=C sh -euc "umask 022; cd /; $1" 2>&1 || ended=$?
    printf '\nexit %s\n' "$ended"
  } | timeout $((@seconds@ + 2)) tail --bytes=@bytes@ | tr -d '\000\002'
}
