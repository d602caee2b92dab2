## Functions that find where a database keeps its data on this node; for the survey, the watcher and 'cairn protect'.
## Inputs: service moving shared accepted node_specific
## These are the unit, and lists of paths: the mount points that move with the service, those that all nodes share,
## and the keys 'local' and 'node-specific'. With unmounted=inside, the moving paths are plain directories with the data.
## data_paths prints lines of tab-separated fields:
##
##   data-path PLACE KIND WHAT ENTRY TARGET    see DataPath.java
##   data-unknown REASON
newline='
'
unknown() { printf 'data-unknown\t%s\n' "$*"; }

## is_below PATH DIRECTORIES
is_below() {
  for parent in $2; do case $1/ in "${parent%/}"/*) return 0 ;; esac; done
  return 1
}

## setting NAME: sets $value to that property of the unit.
setting() {
  value=
  case $properties in *"$newline$1="*) value=${properties#*"$newline$1="}; value=${value%%"$newline"*} ;; esac
}

## as_service COMMAND...: as the unit's user, to whom a file may be unreadable. MariaDB skips such a file without an error.
as_service() (
  setting User
  group=$(id --group -- "${value:-0}") && [ "$group" != 0 ] || exec "$@"
  cd / && exec setpriv --reuid="$value" --regid="$group" --init-groups "$@"
)

## Prints CLASS:MOUNTPOINT lines, from tables alone (proc_pid_mountinfo(5)). Only 'inside' and 'outside' are entered:
## a 'closed' file system is unmounted or shared, and an 'opaque' one may hang, or may follow the service. A bind mount in
## fstab follows only if the start mounts it: by its options, or because the unit names it, as postgresql@.service does its home.
mount_classes() {
  grep -h -s '^Where *=' /etc/systemd/system/*mount | unit=$properties awk -v moving="$moving" -v shared="$shared" -v unmounted="${unmounted:-closed}" '
    function is_started(at, options,    name) {
      name = substr(at, 2); gsub(/\//, "-", name)
      return options ~ /x-systemd[.](automount|wanted-by|required-by)/ || at ~ /^\/var\/lib\/postgresql|[^A-Za-z0-9_\/]/ ||
        index(ENVIRON["unit"], name ".mount") || index(ENVIRON["unit"], "mount " at)
    }
    BEGIN {
      remote = "^(nfs|cifs|smb|ceph|gluster|fuse[.]|autofs|gfs2|ocfs2|9p|virtiofs)"
      split(moving, own, " "); split(shared, common, " ")
      while ((getline < "/proc/drbd") > 0) if (/ cs:.* s.....$/) suspended = 1
      while ((getline < "/proc/self/mountinfo") > 0) {
        at = $5; gsub(/\\040/, " ", at); device[at] = $3; sub(/.* - /, "")
        class[at] = $1 ~ remote ? "opaque" : "outside"
      }
      while ((getline) > 0) { sub(/^Where *= */, ""); sub(/[\/ ]+$/, ""); if (!($0 in class)) class[$0] = "opaque" }
      while ((getline < "/etc/fstab") > 0) if ($1 !~ /^#/ && !($2 in class))
        for (i in own) if ($3 ~ remote || (index($1 "/", own[i] "/") == 1 && is_started($2, $4))) class[$2] = "opaque"
      for (i in own) if (own[i] in device) for (at in device) if (device[at] == device[own[i]]) class[at] = "opaque"
      for (i in own) class[own[i]] = (own[i] in device) ? "inside" : unmounted
      for (i in common) class[common[i]] = "closed"
      for (at in class) print class[at] ":" at
      if (suspended) print "suspended"
    }'
}

## Sets $class to that of the mount that holds $target.
classify() {
  holder=$target
  while [ -n "$holder" ]; do
    for class in inside closed opaque outside; do
      case $classes in *"$newline$class:$holder$newline"*) return 0 ;; esac
    done
    holder=${holder%/*}
  done
  class=outside
}

## follow PATH: resolves the path as path_resolution(7) does, as far as this node can. Sets $target and $class, $entry to
## the path as it enters the replicated storage, and $link_before and $link_after to links of this node on the way.
follow() {
  rest=$1/ target='' entry='' link_before='' link_after='' links=0 class=outside
  while [ -n "$rest" ]; do
    part=${rest%%/*} rest=${rest#*/}
    case $part in '' | .) continue ;; ..) target=${target%/*} ;; *) target=$target/$part ;; esac
    classify
    case $class in inside | closed) entry=${entry:-$target/$rest} ;; esac
    case $class in closed | opaque) continue ;; esac
    [ -L "$target" ] || continue
    links=$((links + 1))
    if [ $links -gt 40 ] || ! part=$(readlink -- "$target"); then class=opaque; break; fi
    if [ -z "$entry" ]; then link_before=$target; elif [ $class = outside ]; then link_after=$target; fi
    rest=$part/$rest
    case $part in /*) target='' class=outside ;; *) target=${target%/*} ;; esac
  done
  target=${target:-/}
}

## report KIND WHAT PATH
report() {
  follow "$3"
  place=inside
  if is_below "$target" "$accepted" || is_below "$3" "$accepted"; then
    [ $class = inside ] || [ $class = closed ] || return 0
  elif [ $class = opaque ]; then
    unknown "$2 is in $target, behind a network file system, a bind mount or a loop of links"
    return 0
  elif [ $class = outside ]; then
    place=outside
    [ "$1" = log ] || [ -e "$target" ] || place=missing
  elif [ -n "$link_before$link_after" ]; then
    place=linked
    [ -z "$link_after" ] || unknown "$2 needs the link $link_after on each node"
  fi
  printf 'data-path\t%s\t%s\t%s\t%s\t%s\n' $place "$1" "$2" "${entry:-$3}" "$target"
}

## is_configured_elsewhere PATH...: whether a link or an include below these paths leads to a file system that is closed.
## The servers skip such a file without an error, so a standby would report the default.
is_configured_elsewhere() {
  case $classes in *"${newline}closed:"*) ;; *) return 1 ;; esac
  found=$(find "$@" -type l ! -name '*.pem' ! -name '*.crt' ! -name '*.key' -print -o -type f \
    -exec sed -n -E "s/^\s*!?include\w*[[:space:]='\"]+(\/[^*'\"#]*).*/\1/p" {} +)
  while read -r each; do
    follow "$each"
    [ $class != closed ] || { unknown "a part of the configuration is in $target"; return 0; }
  done << END
$found
END
  return 1
}

## postgresql.service starts the clusters whose start.conf says "auto" (pg_createcluster(1)).
postgresql_paths() {
  for conf in /etc/postgresql/*/*/postgresql.conf; do
    conf=${conf%/*}
    name=${conf#/etc/postgresql/}
    server=/usr/lib/postgresql/${name%/*}/bin/postgres
    [ -x "$server" ] || continue
    if [ "$service" != "postgresql@${name%/*}-${name#*/}.service" ]; then
      [ "$service" = postgresql.service ] || continue
      case " $node_specific " in *" $conf "*) foreign="$foreign postgresql@${name%/*}-${name#*/}.service"; continue ;; esac
      ! grep -q -s -E '^[[:space:]]*(manual|disabled)' "$conf/start.conf" || continue
    fi
    ! is_configured_elsewhere "$conf/postgresql.conf" "$conf/conf.d" || continue
    ## -C follows the includes, starts nothing, and needs no data directory (postgres(1))
    if ! data=$(timeout 10 "$server" -C data_directory -D "$conf"); then
      unknown "PostgreSQL could not read the configuration in $conf"
      continue
    fi
    ## cluster_data_directory in Debian's PgCommon.pm
    [ "$data" != "$conf" ] || [ ! -L "$conf/pgdata" ] || data=$conf/pgdata
    report root "the data directory of $name" "$data"
    [ $class = inside ] || continue
    data=$target
    ## PostgreSQL, "Database File Layout"
    for each in pg_wal pg_xact global base; do report part "$each of $name" "$data/$each"; done
    for each in "$data"/pg_tblspc/*; do [ ! -L "$each" ] || report part "tablespace ${each##*/} of $name" "$each"; done
  done
}

## The unit's options follow those of the option files, and the last value counts. Relative paths begin at datadir.
mariadb_paths() {
  ! is_configured_elsewhere /etc/mysql /etc/my.cnf || return 0
  setting Environment
  arguments=$(printf '%s\n' "$command $value" | awk '{ gsub(/"|[A-Z_]+=/, " "); for (i = 1; i <= NF; i++) if ($i ~ /^--/) print $i }')
  set --
  for each in $arguments; do case $each in --defaults-* | --no-defaults) set -- "$@" "$each" ;; esac; done
  while IFS='= ' read -r name each _; do
    if [ "$name" = EnvironmentFiles ] && [ -f "$each" ] && grep -q -E '^[^#]*--(defaults-|[a-z_-]*(dir|log))' "$each"; then
      unknown "$each has options for MariaDB"
      return 0
    fi
  done << END
$properties
END
  ## the server does not read root's ~/.my.cnf
  if ! options=$(as_service env HOME=/nonexistent timeout 10 my_print_defaults "$@" --mysqld); then
    unknown 'my_print_defaults could not read the configuration'
    return 0
  fi
  ## Newer packages are built for /var/lib/mariadb. The server is slow to load, so it is asked only where that exists.
  data=/var/lib/mysql
  case $options$arguments in *--datadir=*) ;; *)
    [ ! -L /var/lib/mariadb ] && [ ! -e /var/lib/mariadb ] ||
      data=$(timeout 10 mariadbd --no-defaults --skip-grant-tables --help --verbose | sed -n 's|^datadir  */|/|p') ;;
  esac
  [ -n "$data" ] || { unknown 'mariadbd did not name its default datadir'; return 0; }
  printf '%s\n' "--datadir=$data" "$options" "$arguments" | awk -F = '
    function path(kind, name, value) { if (value != "") print kind, name, (value ~ /^\// ? "" : set["datadir"] "/") value }
    function paths(kind, names,   list, n, i) { n = split(names, list, " "); for (i = 1; i <= n; i++) path(kind, list[i], set[list[i]]) }
    BEGIN { set["basedir"] = "/usr" }
    { name = tolower($1); gsub(/-/, "_", name); sub(/^__(loose_)?/, "", name) }
    sub(/^(skip|disable)_/, "", name) { delete set[name]; next }
    { set[name] = substr($0, length($1) + 2) }
    END {
      if (set["datadir"] !~ /^\//) set["datadir"] = set["basedir"] "/" set["datadir"]
      paths("root", "datadir")
      paths("part", "innodb_data_home_dir innodb_log_group_home_dir innodb_undo_directory aria_log_dir_path")
      if (set["innodb_data_home_dir"] == "") for (n = split(set["innodb_data_file_path"], files, ";"); n > 0; n--) {
        sub(/:.*/, "", files[n]); path("part", "innodb_data_file_path", files[n])
      }
      if ("log_bin" in set) paths("log", "log_bin log_bin_index")
      paths("log", "relay_log relay_log_index")
    }' | while read -r kind name each; do
    case $each in *'$'*) unknown "$name depends on a variable"; continue ;; esac
    report "$kind" "$name" "$each"
    [ "$kind $class" != 'root inside' ] || mariadb_tables "$target"
  done
}

## A database may be a link. DATA DIRECTORY leaves a link for MyISAM and Aria, and an .isl file with the path for InnoDB.
## The search keeps the file system busy. So the watcher, which runs during every move, leaves it out.
mariadb_tables() {
  setting ActiveState
  [ "$value" = active ] && [ -z "${is_watcher-}" ] || return 0
  found=$(timeout 5 find "$1" -xdev -maxdepth 2 \( -type l \( ! -name '*.*' -o -name '*.M[AY][DI]' -o -name '*.ibd' \) \
    -o -type f -name '*.isl' \) -printf '%P\n') || [ $? != 124 ] || unknown "$1 was not searched for links within 5 s"
  count=0
  [ -z "$found" ] || printf '%s\n' "$found" | while read -r name; do
    count=$((count + 1)) each=$1/$name
    [ $count -le 100 ] || { unknown "$1 has more than 100 links"; break; }
    case $name in *.isl) read -r each < "$1/$name" ;; esac
    case $each in /*) report part "$name" "$each" ;; esac
  done
}

## redis_directives DEPTH: the relevant lines of standard input, with the included files in their place (redis.conf, "INCLUDES").
redis_directives() {
  sed -n -E "s/[\"'\r]//g; s/^\s*(include|dir|save|appendonly)(\s|\$)/\L\1 /Ip" | while read -r name each; do
    [ "$name" = include ] || { printf '%s %s\n' "$name" "$each"; continue; }
    follow "$each"
    [ $class != closed ] || { echo unreadable; continue; }
    IFS=$newline
    for file in $each; do
      case $file in /*'*'*) ;; /*) { [ "$1" -lt 8 ] && [ -f "$file" ] && (unset IFS; redis_directives $(($1 + 1))) < "$file"; } || echo unreadable ;; *) echo unreadable ;; esac
    done
    unset IFS
  done
}

## Snapshots are on unless the last 'save' is empty (redis.conf, "SNAPSHOTTING"). Arguments are directives after the file's.
redis_paths() {
  setting WorkingDirectory
  data=/${value#*/} saves=yes appends=no
  directives=$(printf '%s\n' "$command" | sed -E 's/^[^ ]* +([^- ])/include \1/; s/ --/\n/g' | redis_directives 0)
  case $command in *'$'*) directives=unreadable ;; esac
  while read -r name each; do
    case $name in
      dir) case $each in /*) data=$each ;; *) data=$data/$each ;; esac ;;
      save) saves=$each ;;
      appendonly) appends=$each ;;
      unreadable) unknown 'the configuration could not be read'; return 0 ;;
    esac
  done << END
$directives
END
  case $saves:$appends in :[Nn][Oo]) return 0 ;; esac
  servers='redis-server valkey-server'
  report root dir "$data"
}

## Sets $processes to the properties of the unit and its members; see MemberUnits.java.
find_processes() {
  processes=
  setting ActiveState
  [ "$value" = active ] || return 0
  setting Wants
  wanted=$value
  setting ConsistsOf
  set --
  for each in $value; do
    case " $foreign " in *" $each "*) continue ;; esac
    case " $wanted " in *" $each "*) set -- "$@" "$each" ;; esac
  done
  processes=$properties
  [ $# = 0 ] || processes=$processes$(@unlessDescribed@timeout 10 systemctl show --property=MainPID,ControlGroup -- "$@")
}

## Each of these servers works in its data directory, whatever has been written to the configuration since its start.
running_paths() {
  while IFS='=' read -r name pid; do
    [ "$name" = MainPID ] && read -r name < "/proc/$pid/comm" || continue
    case " $servers " in *" $name "*) ;; *) continue ;; esac
    ! data=$(readlink "/proc/$pid/cwd") || [ "$data" = / ] || report part 'the data of the running server' "$data"
  done << END
$processes
END
}

## The parameter sets the unit's properties, between newlines.
## Inputs: properties
## Fails while DRBD has suspended I/O, because a look at the data would hang.
data_paths() {
  foreign='' processes='' servers='postgres mariadbd mysqld'
  @describe@ ||
    { unknown "systemd did not describe $service"; return 0; }
  classes=$newline$(mount_classes)$newline
  case $classes in *"${newline}suspended$newline"*) return 1 ;; esac
  setting ExecStart
  command=${value#*'argv[]='}
  command=${command%%' ; ignore_errors='*}
  case "$service $command " in
    postgresql.service\ * | postgresql@*) reader=postgresql_paths ;;
    *bin/mariadbd\ * | *bin/mysqld\ *) reader=mariadb_paths ;;
    *' --sentinel '*) reader=: ;;
    *) case ${command%% *} in *redis-server | *valkey-server) reader=redis_paths ;; *) reader=: ;; esac ;;
  esac
  case $properties in *"${newline}BindPaths="[-/]* | *"${newline}RootDirectory=/"* | *"${newline}RootImage=/"*)
    [ $reader = : ] || unknown "$service has mounts of its own"
    reader=: servers='' ;;
  esac
  $reader
  find_processes
  running_paths
} 2> /dev/null
