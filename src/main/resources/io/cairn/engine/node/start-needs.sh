## What a standby lacks for the start of a resource's layers. Each line is "fault TEXT" if the start would fail, or
## "doubt TEXT" if it may. Arguments: the replicated mount points, one on each line, and then LAYER:UNIT for each layer,
## beginning with the resource's target. The layers of further resources may follow.
# shellcheck disable=SC2013,SC2086 # unit names have no spaces
mounts=$1 units=''
shift
## the target also starts the layers that the cluster file omits
targets=''
for each; do case $each in "$1" | *:cairn-*.target) targets="$targets /etc/systemd/system/${each#*:}" ;; esac; done
for each in $(sed -n '/^Wants=cairn-boot-/d; s/^Wants=//p' $targets); do
  case "$* " in *":$each "*) continue ;; esac
  for file in "/etc/systemd/system/$each.d"/cairn-state-*.conf; do [ ! -e "$file" ] || continue 2; done
  set -- "$@" "$each:$each"
done
for each; do
  [ ! -e "@markers@${each%%:*}" ] || continue
## a layer that is not applied yet, or was destroyed, has neither file
  for file in "/etc/systemd/system/${each#*:}.d"/cairn*.conf "/etc/systemd/system/${each#*:}"; do
    [ ! -e "$file" ] || { units="$units ${each#*:}"; break; }
  done
done
[ -n "$units" ] || exit 0

## needs LEVEL UNIT...: prints "LEVEL UNIT KIND VALUE". The input's format is that of systemd's
## src/systemctl/systemctl-show.c; systemd.exec(5) says what must exist.
needs() {
  level=$1
  shift
  { @printShown@ || systemctl show --property=Id,LoadState,ActiveState,Requires,BindsTo,Wants,Type,User,Group,DynamicUser,ExecStartPre,ExecStart \
    --property=EnvironmentFiles,WorkingDirectory,StateDirectory,CacheDirectory,LogsDirectory,ConfigurationDirectory \
    --property=RootDirectory,RootImage,BindPaths,BindReadOnlyPaths -- "$@"; } | awk -v RS= -F '\n' -v level="$level" '
    function say(how, kind, value) { print how, is["Id"], kind, value }
## an earlier command of the unit, or a foreign service that starts with the unit, may create the file
    function file(kind, path) {
      if (path ~ /^\/[^*?$[]*$/) say(isLater && path !~ /^\/(usr|s?bin|lib)\// ? "doubt" : level, kind, path)
    }
    function commands(name, isMain,    i, word, path) {
      for (i = 1; i <= NF; i++) if (index($i, name "={ path=") == 1) {
        path = substr($i, length(name) + 9); sub(/ ; argv.*/, "", path)
        split(substr($i, index($i, "argv[]=")), word, " ")
        if (isMain || $i ~ / ; ignore_errors=no ; /) {
          file("program", path)
          if (path ~ /\/(sh|bash|perl|python[0-9.]*|ruby|php|node)$/) file("file", word[2])
          if (word[2] == "-jar") file("file", word[3])
## mariadb.service starts its server through a shell
          if ($i ~ / exec \/usr\/sbin\/mariadbd /) file("program", "/usr/sbin/mariadbd")
        }
        isLater = 1
      }
    }
    {
      split("", is); isLater = 0
      for (i = 1; i <= NF; i++) is[substr($i, 1, index($i, "=") - 1)] = substr($i, index($i, "=") + 1)
      if (is["ActiveState"] == "active") next
      if (is["LoadState"] != "loaded") { say(level, "unit", is["LoadState"]); next }
      for (i = split(is["Requires"] " " is["BindsTo"], other, " "); i; i--) if (other[i] ~ /^[^"]*\.(service|socket)$/) say(level, "requires", other[i])
      template = is["Id"]; sub(/\.service$/, "@", template)
      for (i = split(is["Wants"], other, " "); i; i--) if (index(other[i], template) == 1) say(level, "instance", other[i])
      for (i = split(is["Requires"] " " is["BindsTo"] " " is["Wants"], other, " "); i; i--)
        if (other[i] ~ /\.service/ && other[i] !~ /^cairn-/ && index(other[i], template) != 1) isLater = 1
      if (is["RootDirectory"] is["RootImage"] is["BindPaths"] is["BindReadOnlyPaths"] != "") next
      if (is["DynamicUser"] != "yes" && is["User"] ~ /[^0-9]/) say(level, "user", is["User"])
      if (is["DynamicUser"] != "yes" && is["Group"] ~ /[^0-9]/) say(level, "group", is["Group"])
      for (i = 1; i <= NF; i++) if ($i ~ /^EnvironmentFiles=.* \(ignore_errors=no\)$/) file("file", substr($i, 18, length($i) - 36))
      commands("ExecStartPre", 0)
      if (is["StateDirectory"] is["CacheDirectory"] is["LogsDirectory"] is["ConfigurationDirectory"] == "") file("directory", is["WorkingDirectory"])
      commands("ExecStart", is["Type"] != "oneshot")
      if (is["Id"] ~ /^postgresql@/) say(level, "postgresql", substr(is["Id"], 12, length(is["Id"]) - 19))
    }'
}

unmounted() {
  { awk '$4 ~ /noauto/ { print $2 }' /etc/fstab; sed -n 's/^Where *= *//p' /etc/systemd/system/*.mount /run/systemd/*/*.mount /lib/systemd/system/*.mount; } |
    while read -r point; do mountpoint --quiet -- "$point" || echo "${point%/}"; done
}

## Whether the path may appear only with the start: in a temporary directory, or on a file system that is mounted then.
comes_later() {
  real=$(realpath --canonicalize-missing -- "$1") || return 0
  { printf '%s\n' /run /tmp "$mounts"; unmounted; } |
    real=$real/ awk '/./ && index(ENVIRON["real"], $0 "/") == 1 { found = 1 } END { exit !found }'
}

## 2 is the status for an unknown key (getent(1))
lacks_account() { getent -- "$1" "$2" > /dev/null; [ $? = 2 ]; }

as_postgres() (cd / && exec setpriv --reuid=postgres --regid="$(id --group postgres)" --init-groups "$@")

## -C reads the configuration as a start does (postgres(1)), and so finds a locale that is not installed. A missing file
## may be on the replicated disk.
check_postgresql_settings() { # VERSION DIRECTORY
  server=/usr/lib/postgresql/$1/bin/postgres
  [ -x "$server" ] || return 0
  if said=$(as_postgres timeout 10 "$server" -C shared_preload_libraries -D "$2" 2>&1); then
    for library in $(printf '%s\n' "$said" | grep -v 'LOG: ' | tr ',"' '  '); do
      case $library in */* | *.*) continue ;; esac
      [ -e "/usr/lib/postgresql/$1/lib/$library.so" ] || echo "doubt $unit preloads $library, which is not installed"
    done
  else
    case $said in
      *'No such file'*) ;;
      *'contains errors'* | *'Permission denied'*)
        echo "$level $unit cannot use its configuration: $(printf '%s\n' "$said" | sed -n -E '/skipping missing/d; s/.*(LOG|FATAL): *//; p; q')" ;;
    esac
  fi
}

## Debian's unit runs pg_ctlcluster(1) as root, and so names none of these. The files are doubts, because
## postgresql.auto.conf on the replicated disk may name others.
check_postgresql() {
  ! lacks_account passwd postgres || { echo "$level $unit needs the user postgres, which does not exist"; return; }
  [ -z "$(find /run/postgresql -maxdepth 0 ! -user postgres ! -perm -002 ! \( -group postgres -perm -020 \) 2> /dev/null)" ] ||
    echo "doubt $unit cannot write to /run/postgresql"
  conf=/etc/postgresql/${1%%-*}/${1#*-}
  check_postgresql_settings "${1%%-*}" "$conf"
  awk 1 "$conf/postgresql.conf" "$conf"/conf.d/*.conf 2> /dev/null | awk -F "[ \t\r='#]+" '
    { sub(/^[ \t]+/, ""); is[$1] = $2 }
    END { print is["hba_file"]; if (is["ssl"] == "on") print is["ssl_cert_file"] "\n" is["ssl_key_file"] }' |
    while read -r file; do
      case $file in /*) as_postgres test -r "$file" || comes_later "$file" || echo "doubt $unit needs the file $file, which is missing or unreadable" ;; esac
    done
}

## check LINES: also collects $required and $instances.
check() {
  while read -r level unit kind value; do
    case $kind in
      requires) case "$units $required " in *" $value "*) ;; *) required="$required $value" ;; esac ;;
      instance) instances="$instances $value" ;;
      unit) case $value in
        masked) echo "$level $unit is masked" ;;
        not-found) echo "$level $unit is not installed" ;;
        bad-setting | error) echo "$level $unit has an invalid unit file" ;;
      esac ;;
      user) ! lacks_account passwd "$value" || echo "$level $unit needs the user $value, which does not exist" ;;
      group) ! lacks_account group "$value" || echo "$level $unit needs the group $value, which does not exist" ;;
      program) [ -x "$value" ] || comes_later "$value" || echo "$level $unit needs the program $value, which is missing or not executable" ;;
      file | directory)
## systemctl does not quote an argument with a space
        set -- "$value "*
        [ -e "$value" ] || [ -e "$1" ] || comes_later "$value" || echo "$level $unit needs the $kind $value, which is missing" ;;
      postgresql) check_postgresql "$value" ;;
    esac
  done << END
$1
END
}

required='' instances=''
check "$(needs fault $units)"
## one of several instances may be unused on purpose
set -- $instances
[ $# != 1 ] || check "$(needs fault "$@")"
[ $# -lt 2 ] || check "$(needs doubt "$@")"
## a required unit must load, but a condition may skip its commands
[ -z "$required" ] || check "$(needs doubt $required | sed 's/^doubt \([^ ]* unit \)/fault \1/')"
## a promotion writes its markers there
[ ! -d /var/lib/cairn ] || [ -w /var/lib/cairn ] || echo 'fault /var/lib/cairn is read-only'
