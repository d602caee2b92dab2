#!/bin/bash
# ready.sh PROTOCOL MODE HOST PORT FLOATING_IP AUTHORITY PATH
# Sends a server one request in its own protocol, with bash builtins.
#
#   MODE         strict: only PROTOCOL is an answer. guess: PROTOCOL was inferred from the port number, so any sign of
#                life in another protocol is an answer too.
#   HOST         empty for the local address that listens on PORT; FLOATING_IP, if given, is preferred among those
#   AUTHORITY    for the Host header of HTTP; empty for the address that is probed
#
# Exit status: 0 it answers, 75 it is starting, 1 it does not answer. The last two print one line on stderr.
#
# ReadinessProbe.java passes this text to "bash -c", without comment lines and without the ask_ functions that are not called.
# It has no single quotes, because each level of quoting around it would quadruple them.
LC_ALL=C
protocol=$1 mode=$2 host=$3 port=$4 floating=$5 authority=$6 path=$7
limit=5 address=$host listener="" child=""
finish() {
  [ -z "$child" ] || kill "$child" 2> /dev/null
  [ "$1" = 0 ] || echo "${address:+$address }port $port: ${2//[^[:print:]]/}" >&5
  exit "$1"
}
# the trap also runs while a command has its stderr redirected
exec 5>&2
trap "" PIPE
trap "finish 1 \"timed out\"" TERM

# Sets sockets to "ADDRESS QUEUE" for each socket that listens on the port; QUEUE counts the connections that the server
# has not accepted yet. Sets owner to their UID. Linux, Documentation/networking/proc_net_tcp.rst: listening sockets
# (0A) come first, and addresses are 32-bit words in host byte order, here little-endian.
listeners() {
  local table bound state queues uid hex text at
  sockets=() owner=""
  for table in /proc/net/tcp /proc/net/tcp6; do
    [ -r $table ] && while read -r _ bound _ state queues _ _ uid _; do
      case $state in st) continue ;; 0A) ;; *) break ;; esac
      [ $((16#${bound#*:})) = "$port" ] || continue
      hex=${bound%:*} text=""
      [ "${owner:-$uid}" = "$uid" ] && owner=$uid || owner=several
      hex=${hex#0000000000000000FFFF0000}
      if [ ${#hex} = 8 ]; then
        printf -v text %d.%d.%d.%d "0x${hex:6:2}" "0x${hex:4:2}" "0x${hex:2:2}" "0x${hex:0:2}"
      else
        for at in 0 8 16 24; do
          printf -v text %s%x:%x "${text:+$text:}" "0x${hex:at+6:2}${hex:at+4:2}" "0x${hex:at+2:2}${hex:at:2}"
        done
      fi
      sockets+=("$text $((16#${queues#*:}))")
    done < $table
  done
}

# Sets targets to "ADDRESS LISTENER", best first. The floating IP tells two services on one port apart. Then comes
# loopback, which servers allow by default and do not hold connection errors against.
locate() {
  local socket bound first=() second=() third=()
  [ -z "$host" ] || { targets=("$host "); return; }
  listeners
  for socket in "${sockets[@]}"; do
    bound=${socket% *}
    case $bound in
      "$floating") first+=("$bound $bound") ;;
      0.0.0.0) second+=("127.0.0.1 $bound"); third+=(${floating:+"$floating $bound"}) ;;
      0:0:0:0:0:0:0:0) second+=("::1 $bound" "127.0.0.1 $bound"); third+=(${floating:+"$floating $bound"}) ;;
      127.0.0.1 | 0:0:0:0:0:0:0:1) second+=("$bound $bound") ;;
      *) third+=("$bound $bound") ;;
    esac
  done
  targets=("${first[@]}" "${second[@]}" "${third[@]}")
  [ ${#targets[@]} != 0 ] || finish 1 "nothing listens"
}
connect() {
  local target
  for target in "${targets[@]}"; do
    address=${target% *} listener=${target#* }
    { exec 3<> "/dev/tcp/$address/$port"; } 2> /dev/null && return
  done
  finish 1 "cannot connect"
}

# Whether the server takes connections from its queue, within that many seconds. The kernel completes the
# TCP handshake even for a process that is stopped or deadlocked, so a connection alone proves nothing.
accepts() {
  local end=$((SECONDS + $1)) before=0 queue socket
  while ((SECONDS < end + $1 / 2)); do
    listeners
    queue=""
    for socket in "${sockets[@]}"; do [ "${socket% *}" != "$listener" ] || queue=$((queue + ${socket#* })); done
    [ -n "$queue" ] || return 1
    ((queue == 0 || queue < before)) && return
    before=$queue
    # some more time without this connection: a server with one thread may wait on it, with another check in its queue
    ((SECONDS < end)) || { exec 3<&-; sleep 0.1; continue; }
    # a pause without a process; a reply or a hang-up ends it, and shows that the connection was accepted
    read -r -d "" -n 1 -t 0.1 -u 3 _ 2> /dev/null
    [ $? -gt 128 ] || return 0
  done
  return 1
}

# Exits after a read that returned the given status; above 128 it timed out.
no_reply() {
  [ "$1" -gt 128 ] || foreign "the connection was closed without a reply"
  [ "$mode" = guess ] && [ -n "$listener" ] && accepts 2 && finish 0
  finish 1 "no reply within $limit s"
}
foreign() {
  [ "$mode" = strict ] || finish 0
  finish 1 "${1:-the reply is not $protocol}"
}

# Reads that many bytes into the array bytes, as numbers. A variable cannot hold NUL, so NUL is the delimiter.
receive() {
  local char
  bytes=()
  while [ ${#bytes[@]} -lt "$1" ]; do
    IFS="" read -r -d "" -n 1 -t "${2:-$limit}" -u 3 char 2> /dev/null || return
    printf -v char %d "\"$char"
    bytes+=($((char & 255)))
  done
}
# shellcheck disable=SC2059
send() { printf "$@" >&3 2> /dev/null; }

# PostgreSQL manual, "Frontend/Backend Protocol": "Message Flow" (Start-up) and "Message Formats"; "PostgreSQL Error
# Codes". Like pg_isready, it hangs up when asked for a password, which the server does not log. It reads the whole
# request first: closing with unread data resets the connection, and that is logged.
ask_postgresql() {
  local field code="" message=""
  connect
  send "\0\0\0\x46\0\3\0\0user\0postgres\0database\0postgres\0application_name\0cairn-ready\0\0"
  receive 5 || no_reply $?
  if ((bytes[0] == 82 && bytes[1] + bytes[2] + bytes[3] == 0)); then
    receive $((bytes[4] - 4))
    ((bytes[3] == 0)) || finish 0
    # AuthenticationOk, so Terminate
    send "X\0\0\0\4"
  elif ((bytes[0] != 69)); then
    foreign
  fi
  while IFS="" read -r -d "" -t $limit -u 3 field 2> /dev/null; do
    case $field in C?????) code=${field#C} ;; M*) message=${field#M} ;; esac
  done
  # 57P03 is cannot_connect_now; the classes 58 and XX are system errors (I/O) and internal errors (corruption)
  case $code:$message in
    57P03:*"shutting down"* | 58???:* | XX???:*) finish 1 "$message" ;;
    57P03:*) finish 75 "$message" ;;
  esac
  finish 0
}

# MySQL client/server protocol, "Connection Phase": the server sends Handshake (10) or ERR_Packet (255), each after a
# header of 3 bytes of length and a sequence number.
ask_mysql() {
  connect
  receive 5 || no_reply $?
  mysql_greeting
  foreign
}

# Exits if bytes starts with such a packet. An aborted handshake counts towards max_connect_errors,
# after which the server blocks the host; a refused login does not (MariaDB, sql/hostname.h, sum_connect_errors).
mysql_greeting() {
  local kind=${bytes[4]} user=cairn-ready sequence
  ((bytes[0] > 2 && bytes[1] + bytes[2] + bytes[3] == 0 && (kind == 10 || kind == 255))) || return
  receive $((bytes[0] - 1)) || no_reply $?
  # 1053 is ER_SERVER_SHUTDOWN
  ((kind == 10 || bytes[0] + 256 * bytes[1] != 1053)) || finish 1 "the server is shutting down"
  ((kind == 10)) || finish 0
  # HandshakeResponse41, with CLIENT_PROTOCOL_41, CLIENT_SECURE_CONNECTION, CLIENT_PLUGIN_AUTH and no password. It
  # names a plugin that no account has, so that the server continues with AuthSwitchRequest.
  mysql_is_local && user=mariadb.sys
  send "\x32\0\0\1\1\x82\x08\0\0\0\0\1\x21\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0%s\0\0none\0" $user
  while receive 4; do
    printf -v sequence %o $((bytes[3] + 1))
    receive $((bytes[0] + 256 * bytes[1])) || break
    # OK_Packet gets COM_QUIT, AuthSwitchRequest the empty password again
    case ${bytes[0]} in
      0) send "\1\0\0\0\1"; break ;;
      254) [ $user = cairn-ready ] || break; send "\0\0\0\\$sequence" ;;
      *) break ;;
    esac
  done
  finish 0
}

# Whether the server itself, not a proxy, sees this connection come from loopback, which it never blocks. There the
# check can avoid a warning in the log each time: MariaDB logs a refused login and an early hang-up, but not a hang-up
# at AuthSwitchRequest for an account that exists (tried with 10.11). mariadb.sys is built in, and locked.
mysql_is_local() {
  local name uid
  case $address in 127.0.0.1 | ::1 | localhost) ;; *) return 1 ;; esac
  listeners
  while IFS=: read -r name _ uid _; do [ "$name:$uid" != "mysql:$owner" ] || return 0; done < /etc/passwd
  return 1
}

# Redis serialization protocol (RESP), "Inline commands", "Simple strings", "Simple errors"; Valkey speaks the same.
# NOAUTH, DENIED, BUSY and MISCONF (a full disk) are answers.
ask_redis() {
  local line
  connect
  send "PING\r\n"
  read -r -n 200 -t $limit -u 3 line 2> /dev/null || no_reply $?
  case $line in -LOADING*) finish 75 "${line#-}" ;; [+-]*) finish 0 ;; esac
  foreign
}

# RFC 9112, sections 3 (request line) and 4 (status line); RFC 9110, section 15.6 (server errors).
ask_http() {
  local line
  connect
  http_request
  send %s "$request"
  read -r -n 200 -t $limit -u 3 line 2> /dev/null || no_reply $?
  http_status "$line"
  foreign
}
http_request() {
  local name=$address
  case $name in *:*) name="[$name]" ;; esac
  printf -v request "GET %s HTTP/1.1\r\nHost: %s\r\nUser-Agent: cairn-ready\r\nConnection: close\r\n\r\n" \
    "$path" "${authority:-$name:$port}"
}
http_status() {
  case $1 in HTTP/???" "5*) finish 1 "$1" ;; HTTP/*) finish 0 ;; esac
}

# Bash has no TLS, so the status needs openssl-s_client(1); the certificate is not verified. Without that program, or
# where the handshake is refused (a client certificate is required), the request is sent in clear text: an alert
# (RFC 8446, section 6), an error page and a hang-up all come from a server that runs.
ask_https() {
  local line status target name=${authority%:*} sni=()
  if command -v openssl > /dev/null; then
    address=${targets[0]% *} listener=${targets[0]#* } target=${targets[0]% *}
    case $target in *:*) target="[$target]" ;; esac
    case $name in \[*) ;; *[a-zA-Z]*) sni=(-servername "$name") ;; esac
    http_request
    exec 3< <(exec openssl s_client -quiet -connect "$target:$port" "${sni[@]}" <<< "${request%?}" 2> /dev/null 5>&-)
    child=$!
    read -r -n 200 -t $limit -u 3 line
    status=$?
    [ $status -le 128 ] || no_reply $status
    http_status "$line"
    [ -z "$line" ] || foreign
    child=""
  fi
  mode=guess
  connect
  http_request
  send %s "$request"
  receive 1 || no_reply $?
  finish 0
}

# Sends nothing. A MySQL server on an unusual port is recognized by its greeting, and must not be left in mid-handshake.
ask_tcp() {
  connect
  receive 5 0.3 && mysql_greeting
  [ ${#bytes[@]} != 0 ] || [ -z "$listener" ] || accepts $limit || finish 1 "connections are not accepted within $limit s"
  finish 0
}

locate
"ask_$protocol"
