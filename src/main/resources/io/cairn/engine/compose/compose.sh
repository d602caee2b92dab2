# shellcheck shell=bash
# Runs one Compose application. For administrators: THIS compose ARGUMENT..., THIS docker ARGUMENT...
# shellcheck disable=SC2317,SC2329,SC2034
set -euo pipefail
umask 022
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
name=@name@ unit=@unit@ mount=@mount@ root=@root@ address=@address@ patience=@patience@
isolation=(@isolation@)
above=(@above@)
run=/run/cairn/compose/$name${CAIRN_RESTORED_COPY:+_trial}
fail() { printf '%s\n' "$*" >&2; exit 1; }
progress() { (printf '%s\n' "$*" >&3) 2> /dev/null || :; }
docker() { command docker --host "unix://$run/docker.sock" "$@"; }
setting() { [ ! -e "$1/settings" ] || sed -n "s/^$2 //p" -- "$1/settings"; } # VERSION KEY

# Variables come from the version's .env alone. With a fixed project name, the volumes keep their names.
compose_in() { # DIRECTORY VERSION ARGUMENT...
  local options=(--project-name "${name,,}" --project-directory "$1" --file "$2/files/$(setting "$2" file)") variables=$2/files/.env
  [ ! -e "$2/override.json" ] || options+=(--file "$2/override.json")
  [ -e "$variables" ] || variables=/dev/null
  env --ignore-environment PATH="$PATH" HOME=/root PWD="$1" DOCKER_HOST="unix://$run/docker.sock" \
    docker-compose "${options[@]}" --env-file "$variables" "${@:3}"
}
compose() {
  [ -e "$run/version" ] || fail "$name does not run on this node"
  compose_in "$root/project" "$(readlink "$run/version")" "$@"
}

# Exit status 75: a container's own health check is still starting. Containers of "compose run" do not count.
check_containers() {
  timeout 10 docker --host "unix://$run/docker.sock" ps --all --filter "label=com.docker.compose.project=${name,,}" \
    --filter label=com.docker.compose.oneoff=False --format '{{.Label "com.docker.compose.service"}} {{.State}} {{.Status}}' |
    awk 'FILENAME ~ /settings$/ { if ($1 == "job") job[$2] = 1; next }
      FILENAME ~ /services$/ { missing[$1] = $2; if ($3 == "job") job[$1] = 1; next }
      !($1 in missing) { next }
      { missing[$1]-- }
      $2 == "exited" && $4 == "(0)" { if (!job[$1]) why = "container " $1 " has exited with status 0, and is not in \"jobs\""; next }
      $2 != "running" { why = "container " $1 " is " $2 ($4 ~ /^\(/ ? " " $4 : ""); next }
      /\(unhealthy\)/ { why = "container " $1 " is unhealthy" }
      /\(health: starting\)/ { starting = "container " $1 " is starting" }
      END {
        for (each in missing) if (missing[each] > 0) why = "Docker reports no container for " each
        if (why starting != "") { print why ? why : starting; exit why ? 1 : 75 }
      }' "$run/version/settings" "$run/version/services" - >&2
}
check() {
  [ -e "$run/version" ] || fail 'only the Docker daemon runs: an apply was interrupted'
  check_containers || return
  sh "$run/version/ready" "$(cat "$run/docker.pid")"
}
await_healthy() {
  local alive=$SECONDS status why
  until why=$(check 2>&1 > /dev/null); do
    status=$? why=${why##*$'\n'}
    [ "$status" != 75 ] || alive=$SECONDS
    [ -e "$run" ] || fail "$unit has ended"
    # Docker does not restart a container in this state
    case $why in container*exited*) fail "$why" ;; esac
    [ $((SECONDS - alive)) -lt "$patience" ] && [ $SECONDS -lt 3600 ] || fail "$name does not answer: $why"
    progress "waiting: $why"
    sleep 3
  done
}
start_unit() {
  systemctl reset-failed -- "$unit" 2> /dev/null || :
  systemctl --quiet start -- "$unit" || fail "$unit did not start; see: cairn logs $name"
}
start() { start_unit; await_healthy; }
# The units of the layers above stop with this one.
resume_above_at_exit() {
  running=()
  for each in "${above[@]}"; do ! systemctl --quiet is-active -- "$each" || running+=("$each"); done
  [ ${#running[@]} = 0 ] || trap '! systemctl --quiet is-active -- "$unit" || systemctl start -- "${running[@]}"' EXIT
}
restart() { resume_above_at_exit; systemctl stop -- "$unit"; start; }
@daemon@
@versions@
[ $# != 0 ] || fail "usage: ${0##*/} compose|docker ARGUMENT..."
declare -F -- "$1" > /dev/null || fail "unknown command; try: ${0##*/} compose $*"
"$@"
