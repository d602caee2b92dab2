## Functions that find what uses a file system without having a file open. They follow find-jobs.sh.
## Inputs: mounts links

## settings OPTION PATTERN DIRECTORY [SKIPPED]: prints FILE:LINE:TEXT for the matches outside comments and backup copies.
settings() {
  grep "$1" -I -n -H -s -E --devices=skip --exclude='*~' --exclude='*.dpkg-*' --exclude='*.ucf-*' --exclude='*.bak' \
    --exclude='*-' --exclude-dir=.git ${4:+"--exclude-dir=$4"} -e "$2" -- "$3" | grep -v -E '^[^:]*:[0-9]+:[[:space:]]*[#;]'
}

## Of a web server's sites and modules, those in *-enabled.
enabled_settings() { settings -R "$1" "/etc/$2" '*-available'; }

## A document root may also be above the mount, or above a link to it.
serves_data() {
  {
    enabled_settings "$(data_pattern)" "$1"
    enabled_settings 'root|DocumentRoot' "$1" |
      sed -n -E 's,.*[:;{[:space:]](root|DocumentRoot|server.document-root)[[:space:]="*]+(/[^;"[:space:]]+).*,\2,p' | while read -r root; do
      for each in $mounts $links; do case $each in "${root%/}"/*) echo "$root" ;; esac; done
    done
  } | grep -q .
}

## php-fpm learns the path of each script from the web server, so its own configuration need not have it.
idle_services() {
  has_php=$(settings -r "$(data_pattern)" /etc/php)
  for server in nginx apache2 lighttpd caddy; do
    { [ -d "/etc/$server" ] && systemctl --quiet is-active -- "$server.service" && serves_data "$server"; } || continue
    echo "$server.service"
    has_php=$has_php$(enabled_settings 'fastcgi_pass|fcgi://|php_fastcgi|fastcgi[.]server' "$server")
  done
  [ -z "$has_php" ] || for each in /etc/php/*/fpm; do
    each=${each#/etc/php/}
    ! systemctl --quiet is-active -- "php${each%/fpm}-fpm.service" || echo "php${each%/fpm}-fpm.service"
  done
}

## Only the places are printed: a line may hold a password.
inspect_settings() {
  for each in $links; do printf 'link %s %s\n' "$each" "$(readlink -m -n -- "$each" | tr '[:cntrl:]' '?')"; done
  settings -r "$(data_pattern)" /etc | cut -d : -f 1 | sort -u | grep -v -E \
    '^/etc/(fstab|passwd$|cron|apparmor|updatedb|systemd/system/(cairn|.*[.]d/(protect-|cairn)))' | sed 's/^/mention /'
  ip -oneline address show scope global | awk '{ sub(/\/.*/, "", $4); print $4 }' | while read -r address; do
    case $address in *:*) other='[^0-9a-f:]' ;; *) other='[^0-9.]' ;; esac
    settings -r "^([^#]*$other)?$(echo "$address" | sed 's/[.]/[.]/g')(\$|$other)" /etc | cut -d : -f 1,2 | sed "s/^/address $address /"
  done
}

## ss(8): the fourth column is the local address.
inspect_sockets() {
  ss --no-header --listening --tcp --numeric --cgroup |
    awk '{ sub(/.*:/, "", $4); sub(/[.]socket/, ".service"); if (match($0, /[^\/]*[.]service/)) print "listens", substr($0, RSTART, RLENGTH), $4 }' | sort -u
}
