## Functions that find the scheduled jobs which use the data. They read none of it.
## Inputs: mounts links

## An extended regular expression for the mount points and their links as whole names: neither /srv2 nor /backup/srv.
# shellcheck disable=SC2086 # a list of paths
data_pattern() {
  printf '(^|[^A-Za-z0-9_./-]|[ =]-[A-Za-z]?)(%s)($|[^A-Za-z0-9_.-])' \
    "$(printf '%s\n' $mounts "$links" | sed '/^$/d; s/[]^\\]/@/g; s/[^A-Za-z0-9_/@-]/[&]/g; s/@/./g' | paste -s -d '|')"
}

## find_jobs WITH_COMMANDS: prints "job", and the tab-separated fields of ScheduledJob.java.
## cron(8) and run-parts(8) skip names with other characters, such as backup.dpkg-old.
# shellcheck disable=SC2016 # an awk program
find_jobs() {
  {
    [ ! -f /etc/crontab ] || echo 'system /etc/crontab'
    for file in /etc/cron.d/* /etc/cron.*ly/*; do
      case ${file##*/} in *[!A-Za-z0-9_-]*) continue ;; esac
      case $file in /etc/cron.d/*) echo "system $file" ;; *) [ ! -L "$file" ] && [ ! -x "$file" ] || echo "script $file" ;; esac
    done
    for file in /var/spool/cron/crontabs/*; do [ ! -f "$file" ] || echo "user $file"; done
    for file in /etc/systemd/system/timers.target.wants/*.timer /etc/systemd/system/multi-user.target.wants/*.timer; do
      file=${file##*/}
      case $file in cairn*) continue ;; esac
      file=/etc/systemd/system/${file%.timer}.service
      [ ! -f "$file" ] || echo "unit $file"
    done
  } | pattern=$(data_pattern) timeout 8 awk -v mount="${mounts%% *}" -v with_commands="$1" '
    function note(text) {
      if (text ~ ENVIRON["pattern"]) uses["path"] = 1
      if (text ~ /(^|[ \t;&|(=`"]|bin\/)(pg_dump|pg_dumpall|pg_basebackup|psql|vacuumdb)([ \t"|>;]|$)/) uses["postgresql"] = 1
      if (text ~ /(^|[ \t;&|(=`"]|bin\/)((auto)?mysql(dump|check|backup)?|mariadb(-dump|-check|-backup)?|mariabackup)([ \t"|>;]|$)/) uses["mariadb"] = 1
    }
    function guards(text) {
      return text ~ ("^[ \t]*mountpoint +(-q +|--quiet +)?" mount "/? *[|][|] *exit") || text == "ConditionPathIsMountPoint=" mount
    }
    function is_used(   each) { for (each in uses) return 1; return 0 }
    function is_readable(file) {
      return file !~ ENVIRON["pattern"] && file ~ /^[A-Za-z0-9_.\/@+-]+$/ &&
        system("[ -f " file " ] && [ -z \"$(find -H " file " -size +512)\" ]") == 0
    }
    ## a line of shell, and the scripts that it names
    function scan(text, depth,   words, count, i) {
      note(text)
      if (depth >= 2) return
      count = split(text, words, /[^A-Za-z0-9_.\/+-]+/)
      for (i = 1; i <= count; i++)
        if (words[i] ~ /^\/(etc|home|opt|root|srv|usr\/local|var\/www)\//) scan_file(words[i], depth + 1)
        else if (words[i] in own) scan_file(own[words[i]], depth + 1)
    }
    function scan_file(file, depth,   line, number) {
      if (file in seen || file == source && depth > 0) return
      seen[file] = 1
      if (!is_readable(file)) return
      while ((getline line < file) > 0) {
        if (++number == 1 && depth > 0 && line !~ /^#!/ && file !~ /[.](sh|php|py|pl|conf|env)$|^\/etc\/default\//) break
        if (depth == 0 && guards(line) && (kind == "unit" || !is_used())) guarded = 1
        if (line !~ /^[ \t]*#/) scan(line, depth)
      }
      close(file)
    }
    function begin_job() { split("", uses); split("", seen); guarded = 0 }
    ## Any argument may be a password, as in redis-cli -a WORD. So: only programs, absolute paths and bare options.
    function is_plain(command,   words, count, i, is_first) {
      if (tolower(command) ~ /pass|pwd|secret|token|key|auth|[ \t]-p[^ ]/) return 0
      gsub(/2>&1|exit 0|[$][(]date [+][-_\\%A-Za-z]+[)]|"/, "", command)
      gsub(/[12]?>+/, " ", command)
      gsub(/[;|&]+[ \t]/, " ; ", command)
      count = split(command, words, " ")
      for (i = 1; i <= count; i++) {
        is_first = i == 1 || words[i - 1] == ";"
        if (words[i] !~ /^(;|\/[A-Za-z0-9_.\/*-]*|--[a-z-]+|-[A-Za-z][A-Za-z]?[A-Za-z]?)$/ && !(is_first && words[i] ~ /^[a-z0-9_.-]+$/)) return 0
      }
      return 1
    }
    function report(place, schedule, user, command,   each, list) {
      for (each in uses) list = list " " each
      ## the reply may end up in a support bundle, and the command in the cluster file
      if (!with_commands || !is_plain(command)) command = ""
      ## in a line that lacks a field, these hold a part of the command
      if (user !~ /^[A-Za-z0-9_][A-Za-z0-9_.@-]*$/ || schedule ~ /=/) { schedule = user = "?"; command = "" }
      if (list != "") printf "job %s\t%s\t%s\t%s\t%s\t%s\n", place, substr(list, 2), guarded ? "guarded" : "open", schedule, user, command
    }
    function next_word(   word) {
      word = rest; sub(/[ \t].*/, "", word); sub(/^[^ \t]*[ \t]*/, "", rest)
      return word
    }
    ## crontab(5); a timer would lack its variables
    function crontab(   number, variables, schedule, user, i) {
      while ((getline rest < source) > 0) {
        number++
        sub(/^[ \t]+/, "", rest)
        if (rest ~ /^(#|$|MAIL(TO|FROM) *=|PATH *= *(:?(\/usr(\/local)?)?\/s?bin)+$|SHELL *= *\/bin\/sh$)/) continue
        if (rest !~ /^[0-9*@]/) { variables = variables " " rest; continue }
        schedule = next_word()
        if (schedule !~ /^@/) for (i = 1; i < 5; i++) schedule = schedule " " next_word()
        user = source; sub(/.*\//, "", user)
        if (kind == "system") user = next_word()
        begin_job()
        guarded = guards(rest)
        scan(rest variables, 0)
        report(source ":" number, schedule, user, variables == "" ? rest : "")
      }
      close(source)
    }
    BEGIN {
      programs = "for each in /usr/local/bin/* /usr/local/sbin/*; do echo \"$each\"; done"
      while ((programs | getline program) > 0) { name = program; sub(/.*\//, "", name); own[name] = program }
    }
    { kind = $1; source = $2 }
    kind == "system" || kind == "user" { if (is_readable(source)) crontab(); next }
    { begin_job(); if (source ~ ENVIRON["pattern"]) uses["path"] = 1; scan_file(source, 0); report(source, "", "root", "") }
  ' || echo 'unsearched jobs'
}
