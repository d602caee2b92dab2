# shellcheck shell=bash
# Runs one Compose application. For administrators: THIS compose ARGUMENT..., THIS docker ARGUMENT...
# shellcheck disable=SC2317,SC2329,SC2034
set -euo pipefail
umask 022
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
name=@name@ unit=@unit@ mount=@mount@ root=@root@ address=@address@
patience=@patience@ recovery=@recovery@
# a command, so that a running application sees a changed value; 0 if none is declared
stop_timeout() { echo @stopTimeout@; }
isolation=(@isolation@)
above=(@above@)
run=/run/cairn/compose/$name${CAIRN_RESTORED_COPY:+_trial}
project=${name,,} project=${project//./_}
fail() { printf '%s\n' "$*" >&2; exit 1; }
progress() { (printf '%s\n' "$*" >&3) 2> /dev/null || :; }
docker() { command docker --host "unix://$run/docker.sock" "$@"; }
setting() { [ ! -e "$1/settings" ] || sed -n "s/^$2 //p" -- "$1/settings"; } # VERSION KEY

# Variables come from the version's .env alone. With a fixed project name, the volumes keep their names.
compose_in() { # DIRECTORY VERSION ARGUMENT...
  local options=(--project-name "$project" --project-directory "$1" --file "$2/files/$(setting "$2" file)") variables=$2/files/.env
  [ ! -e "$2/override.json" ] || options+=(--file "$2/override.json")
  [ -e "$variables" ] || variables=/dev/null
  env --ignore-environment PATH="$PATH" HOME=/root PWD="$1" DOCKER_HOST="unix://$run/docker.sock" \
    docker-compose "${options[@]}" --env-file "$variables" "${@:3}"
}
compose() {
  [ -e "$run/version" ] || fail "$name does not run on this node"
  compose_in "$root/project" "$(readlink "$run/version")" "$@"
}
# For a "$" in a password, Compose warns of a variable whose name is the rest of that password.
quietly() { compose --progress quiet "$@" 2>&1 | sed '/variable is not set/d' >&2; }

# Prints SERVICE STATE EXIT-STATUS RESTARTS [HEALTH]. Containers of "compose run" do not count.
containers() {
  local all=("$root"/docker/containers/*) label='index .Config.Labels "com.docker.compose.'
  timeout 10 docker --host "unix://$run/docker.sock" container inspect --format "{{${label}project\"}}:{{${label}oneoff\"}} {{${label}service\"}} \
{{.State.Status}} {{.State.ExitCode}} {{.RestartCount}} {{with index .State \"Health\"}}{{.Status}}{{end}}" "${all[@]##*/}" 2> /dev/null |
    sed -n "s/^$project:False //p" || [ $? != 124 ]
}

# Prints "NAME (STATE)" for each container outside the project, such as one that was created through docker.sock.
# A built image passes the label "project" on to any container, but only Compose sets "oneoff".
unmanaged() {
  timeout 5 docker --host "unix://$run/docker.sock" ps --all \
    --format '{{.Names}} ({{.State}}) {{json (.Label "com.docker.compose.project")}} {{json (.Label "com.docker.compose.oneoff")}}' |
    awk -v own="\"$project\"" '$3 != own || $4 == "\"\"" { print $1, $2 }'
}

# Exit status 75: a container's own health check is still starting, or an update waits for a job.
judge_containers() {
  local service state status restarts health count kind starting='' looping='' why=''
  local -A missing=() job=()
  while read -r service count kind; do missing[$service]=$count job[$service]=$kind; done < "$run/version/services"
  while read -r kind service; do [ "$kind" != job ] || job[$service]=job; done < "$run/version/settings"
  while read -r service state status restarts health; do
    [ -n "${missing[$service]-}" ] || continue
    missing[$service]=$((${missing[$service]} - 1))
    ! is_looping "$run/restarts-$service.${missing[$service]}" "$restarts" || looping=$service
    case ${job[$service]}:$state:$status:$health in
      job:exited:0:*) ;;
      *:exited:0:*) why="container $service has exited with status 0, and is not in 'jobs'" ;;
      *:exited:*) why="container $service has exited with status $status" ;;
      *:running:*:unhealthy) why="container $service is unhealthy" ;;
      *:running:*:starting) starting="container $service is starting" ;;
      job:running:*) [ "$run/version" -ef "$root/current" ] || starting="the job $service is running" ;;
      *:running:*) ;;
      *) why="container $service is $state" ;;
    esac
  done
  for service in "${!missing[@]}"; do [ "${missing[$service]}" -le 0 ] || why="Docker reports no container for $service"; done
  [ -z "$why" ] || fail "$why"
  # many applications exit until their database is up; but a container that is always starting must not pass for a slow one
  [ -n "$starting" ] || [ -e "$run/has-worked" ] || looping=''
  [ -z "$looping" ] || fail "container $looping is in a restart loop"
  [ -z "$starting" ] || { echo "$starting" >&2; return 75; }
}

# A container that its restart policy keeps starting is "running" most of the time. A loop is three restarts in five minutes,
# and ends after a minute without one.
is_looping() { # RECORD RESTARTS
  local now counted since last changed verdict=1
  IFS=. read -r now _ < /proc/uptime
  read -r counted since last changed 2> /dev/null < "$1" || counted=$2 since=$now last=$2 changed=$now
  [ "$2" = "$last" ] || changed=$now
  if (($2 - counted >= 3 && ($2 - counted) * 100 >= now - since && now - changed < 60)); then
    verdict=0
  elif ((now - since > 300)); then
    counted=$2 since=$now
  fi
  echo "$counted $since $2 $changed" > "$1"
  return $verdict
}
check() {
  [ -e "$run/version" ] || fail 'only the Docker daemon runs: an apply was interrupted'
  # by the words "timed out", the resource agent knows a node that may only be short of CPU time
  listed=$(containers) || fail 'the request to Docker timed out'
  judge_containers <<< "${listed:-:}" || return
  sh "$run/version/ready" "$(cat "$run/docker.pid")" || return
  [ -e "$run/has-worked" ] || { rm --force -- "$run"/restarts-*; : > "$run/has-worked"; }
}
await_healthy() {
  local alive=$SECONDS status why
  until why=$(check 2>&1 > /dev/null); do
    status=$? why=${why##*$'\n'}
    [ "$status" != 75 ] || alive=$SECONDS
    [ -e "$run" ] || fail "$unit has ended"
    # Docker does not restart a container in this state
    case $why in container*exited*) fail "$why" ;; esac
    [ $((SECONDS - alive)) -lt "$patience" ] && [ $SECONDS -lt "$recovery" ] || fail "$name does not answer: $why (start-timeout allows more time)"
    progress "waiting: $why"
    sleep 3
  done
}
start_unit() {
  systemctl reset-failed -- "$unit" 2> /dev/null || :
  # the start must neither cancel a stop of the layers below, nor promote DRBD after one
  mountpoint --quiet -- "$mount" || fail "$mount is not mounted"
  systemctl --quiet --job-mode=fail start -- "$unit" && return
  [ "$(systemctl show --property=Result --value -- "$unit")" != timeout ] || fail "$name did not start within its start-timeout"
  fail "$unit did not start; see: cairn logs $name"
}
start() { start_unit; await_healthy; }
# The units of the layers above stop with this one.
resume_above_at_exit() {
  running=()
  for each in "${above[@]}"; do ! systemctl --quiet is-active -- "$each" || running+=("$each"); done
  [ ${#running[@]} = 0 ] || trap '! systemctl --quiet is-active -- "$unit" || systemctl start -- "${running[@]}"' EXIT
}
stop_unit() {
  systemctl stop -- "$unit" || return
  @warnOfKills@
}
restart() { resume_above_at_exit; stop_unit; start; }
@daemon@
@copy@
@versions@
[ $# != 0 ] || fail "usage: ${0##*/} compose|docker ARGUMENT..."
declare -F -- "$1" > /dev/null || fail "unknown command; try: ${0##*/} compose $*"
"$@"
