## The script of one export server; its units and Cairn run it on the nodes.
# shellcheck disable=SC2317,SC2329,SC2034
set -eu
umask 022
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
unit=@unit@ port=@port@ secrets=@secrets@ applied=@applied@
files=@files@
installed=@installed@
users=@users@

each_export() {
  @exports@
}

each_address() {
  @addresses@
}

fail() { echo "$*" >&2; exit 1; }

# A client gets no answer while the server starts or stops, and so retries instead of seeing an error.
close_port() { # NAME FAMILY ADDRESS
  [ "${only:-$1}" = "$1" ] || return 0
  nft --file - << END
table inet cairn-gate-$port-$1
flush table inet cairn-gate-$port-$1
table inet cairn-gate-$port-$1 {
  chain input {
    type filter hook input priority filter - 1; policy accept;
    $2 daddr $3 tcp dport $port drop
    ${side_ports:+$2 daddr $3 $side_ports drop}
  }
}
END
}

open_port() { # NAME
  nft "add table inet cairn-gate-$port-$1; delete table inet cairn-gate-$port-$1"
}

is_open() { ! nft list table inet "cairn-gate-$port-$1" > /dev/null 2>&1 || fail "port $port of $3 is closed"; }

# A client of an enclosing export could replace a directory by a link to anywhere on the node.
has_no_link() { # MOUNT DIRECTORY
  [ "$(realpath --canonicalize-missing -- "$2")" = "$(realpath -- "$1")${2#"$1"}" ] || fail "$2 contains a symbolic link"
}

make_directory() { # MOUNT DIRECTORY OWNER enforce|create
  mountpoint --quiet -- "$1" || fail "$1 is not mounted"
  has_no_link "$1" "$2"
  if [ ! -d "$2" ]; then
    has_no_link "$1" "$2.cairn-new"
    mkdir --parents -- "$2.cairn-new"
    chown --no-dereference -- "$3" "$2.cairn-new"
    mv --no-target-directory -- "$2.cairn-new" "$2"
    has_no_link "$1" "$2"
    sync --file-system -- "$2"
  elif [ "$4" = enforce ]; then
    chown --no-dereference -- "$3" "$2"
  fi
}

# The first line of a secret's file is the time at which it was set.
secret() { sed -n 2p -- "$secrets/$1" 2> /dev/null || :; }

store() { # KEY, from standard input
  (
    umask 077
    mkdir --parents -- "$secrets"
    cat > "$secrets/.new"
    [ "$(grep -c . "$secrets/.new")" = 2 ] || fail 'the secret is incomplete'
    sync -- "$secrets/.new"
    mv -- "$secrets/.new" "$secrets/$1"
    sync -- "$secrets"
  )
}

# A user who is declared again later must not get the former password.
prune_secrets() {
  for file in "$secrets"/*; do
    case " $users " in *" ${file##*/} "*) ;; *) rm --force -- "$file" ;; esac
  done
}

# shellcheck disable=SC2086
digest() { { cat -- $files "$secrets"/* 2> /dev/null || :; } | sha256sum; }

halt() {
  systemctl stop -- "$unit"
  each_address open_port
}

remove() {
  halt
  unconfigure
  rm --force --recursive -- "$secrets"
  # shellcheck disable=SC2086
  rm --force -- $installed
  systemctl daemon-reload
}

needs_restart() { return 1; }
unconfigure() { :; }
started() { :; }
stopping() { :; }
sessions() { :; }
denials() { :; }

@protocol@

case $1 in
  configure) prune_secrets; configure ;;
  start) mkdir --parents -- "${applied%/*}"; digest > "$applied.new"; start ;;
  started) mv -- "$applied.new" "$applied"; started; each_address open_port ;;
  reload) loaded=$(digest); reload; echo "$loaded" > "$applied"; each_address open_port ;;
  halt) halt ;;
  remove) remove ;;
  close) only=${2-}; each_address close_port; stopping ;;
  stopped) rm --force -- "$applied"; stopped ;;
  check) each_address is_open; check ;;
  is-loaded) [ "$(digest)" = "$(cat -- "$applied")" ] ;;
  store) store "$2" ;;
  password)
    encoded=$(encode_password)
    printf '%s\n%s\n' "$3" "$encoded" | store "$2"
    [ ! -e "$applied" ] || systemctl reload -- "$unit" ;;
  *) "$@" ;;
esac
