## The part of compose.sh that installs versions. A version is a directory with the project's files and the IDs of its images.
## Inputs: mount name root run unit
# shellcheck shell=bash disable=SC2317,SC2329

incoming=$root/versions/incoming

# Reads lines of MODE:BASE64:PATH. The manifest has lines of DIGEST MODE PATH.
receive() {
  local mode content path
  mountpoint --quiet -- "$mount" || fail "$mount is not mounted"
  [ -e "$root" ] || mkdir --mode=0700 -- "$root"
  [ "$(stat --format=%F:%u:%a -- "$root")" = directory:0:700 ] || fail "$root is not a directory that only root can enter"
  rm --force --recursive -- "$incoming"
  mkdir --parents -- "$incoming" "$root/project"
  cat > "$incoming/bundle"
  while IFS=: read -r mode content path; do
    base64 --decode <<< "$content" | install -D --mode="$mode" /dev/stdin "$incoming/files/$path"
    printf '%s %s %s\n' "$(digest "$incoming/files/$path")" "$mode" "$path"
  done < "$incoming/bundle" > "$incoming/manifest"
  rm -- "$incoming/bundle"
}
digest() { sha256sum < "$1" | cut -c 1-64; }

# A file that the application or an administrator has written is data. A container could also have put a link in the way.
is_replaceable() { # PATH
  local file=$root/project/$1
  [ "$(realpath --canonicalize-missing -- "$file")" = "$(realpath -- "$root/project")/$1" ] || return 1
  [ ! -e "$file" ] || { [ -f "$file" ] && grep --quiet --no-messages --fixed-strings --line-regexp -- "$(digest "$file") $1" "$root/placed"; }
}
refuse_conflicts() {
  local sum mode path
  while read -r sum mode path; do
    grep --quiet --no-messages --fixed-strings --line-regexp -- "$sum $mode $path" "$root/current/manifest" ||
      is_replaceable "$path" || cmp --silent -- "$incoming/files/$path" "$root/project/$path" ||
      fail "$root/project/$path was written on the node, and the workstation has other contents: remove one of the two files"
  done < "$incoming/manifest"
}

# Runs while no container does. Only the files that a failed update has added are ever removed.
place_files() { # VERSION
  local sum mode path
  ! cmp --silent -- "$1/manifest" "$root/manifest" || return 0
  rm --force -- "$root/manifest"
  cut -d ' ' -f 1,3- -- "$1/manifest" >> "$root/placed"
  sync --file-system -- "$root"
  [ ! -e "$root/added" ] || while read -r path; do
    [ -e "$1/files/$path" ] || ! is_replaceable "$path" || rm --force -- "$root/project/$path"
  done < "$root/added"
  while read -r sum mode path; do
    is_replaceable "$path" || continue
    [ -e "$root/project/$path" ] || [ "$1" -ef "$root/current" ] || printf '%s\n' "$path" >> "$root/added"
    install --mode="$mode" -- "$1/files/$path" "$root/file.new"
    [ ! -e "$root/project/$path" ] || chown --reference="$root/project/$path" -- "$root/file.new"
    mkdir --parents -- "$(dirname -- "$root/project/$path")"
    sync -- "$root/file.new"
    mv --no-target-directory -- "$root/file.new" "$root/project/$path"
  done < "$1/manifest"
  sync --file-system -- "$root"
  cp -- "$1/manifest" "$root/manifest"
}

restart_with() { # VERSION; without containers if it does not exist
  systemctl stop -- "$unit" || return
  mkdir --parents -- "${run%/*}"
  ln --symbolic --force --no-target-directory -- "$1" "$run.next"
  (start_unit) || { rm --force -- "$run.next"; return 1; }
}

# Compose quotes the lines that it rejects, and a build prints its arguments.
privately() { # WHAT COMMAND...
  "${@:2}" 2> "$root/error.log" || fail "$1. The message may contain a secret, so it stays on the node: $root/error.log"
}

# The images share the file system with the data of the running application.
within_space() {
  local worker
  set -m
  "$@" < /dev/null &
  worker=$!
  set +m
  while kill -0 $worker 2> /dev/null; do
    if [ "$(($(stat --file-system --format='%a * 20 < %b && %a * %S < 2 ** 31' -- "$root")))" = 1 ]; then
      kill -- -$worker
      fail "$mount is too full for the new images: cairn grow $name +SIZE"
    fi
    sleep 0.5
  done
  wait $worker
}
build() { compose_in "$incoming/files" "$incoming" build "$@" >&2; }

# Prints the image's ID. A tag keeps its image until the revision changes.
fetch_image() { # SERVICE IMAGE build|pull [PLATFORM]
  local known='' anew=()
  [ "$(setting "$root/current" revision)" = "$(setting "$incoming" revision)" ] || anew=(--pull)
  if [ "$3" = build ]; then
    progress "building $2"
    within_space privately "the build of $1 failed" build "${anew[@]}" "$1" || return
  else
    [ ! -e "$root/current" ] || known=$(awk -v image="$2" '$2 == image { print $3; exit }' "$root/current/images")
    [ ${#anew[@]} != 0 ] || ! known=$(docker image inspect --format '{{.Id}}' -- "${known:-$2}" 2> /dev/null) || { echo "$known"; return 0; }
    progress "pulling $2"
    within_space docker pull --quiet ${4:+--platform "$4"} -- "$2" > /dev/null || return
  fi
  docker image inspect --format '{{.Id}}' -- "$2"
}
prune_images() {
  local id
  for id in $(docker images --quiet --no-trunc | sort --unique); do
    grep --quiet --no-messages " $id\$" "$root/current/images" || docker rmi --force -- "$id" > /dev/null 2>&1 || :
  done
}
query() { jq --raw-output --arg project "${name,,}" --arg mount "$mount" "${@:2}" @queries@"$1" "$incoming/config.json"; }

# Makes the received files a version, while the former one keeps running.
prepare() { # SETTINGS READY
  local service image how platform id
  printf '%s\n' "$1" > "$incoming/settings"
  printf '%s\n' "$2" > "$incoming/ready"
  refuse_conflicts
  privately 'Compose rejects the file' compose_in "$incoming/files" "$incoming" config --format json > "$incoming/config.json"
  systemctl --quiet is-active -- "$unit" || restart_with "$run/nothing"
  # dockerd does not sync the layers that it unpacks, so a power cut may have damaged them
  [ ! -e "$root/fetching" ] || prune_images
  : > "$root/fetching"
  sync --file-system -- "$root"
  query images > "$incoming/wanted"
  while read -r service image how platform; do
    id=$(fetch_image "$service" "$image" "$how" "$platform" < /dev/null) || { prune_images; fail "$name is unchanged: there is no image for $service"; }
    echo "$service $image $id"
  done < "$incoming/wanted" > "$incoming/images"
  # shellcheck disable=SC2046
  docker image inspect $(cut -d ' ' -f 3 "$incoming/images") > "$incoming/images.json"
  query services > "$incoming/services"
  query outside > "$incoming/outside"
  # shellcheck disable=SC2016
  query 'override($images[0])' --slurpfile images "$incoming/images.json" > "$incoming/override.json"
  sync --file-system -- "$root"
  rm -- "$root/fetching"
}
prepare_first() { [ -e "$root/current" ] || prepare "$@"; }

adopt_incoming() {
  [ -s "$incoming/override.json" ] || fail 'no new version is prepared'
  version=$(mktemp --directory -- "$root/versions/XXXXXX")
  mv --no-target-directory -- "$incoming" "$version"
}
make_current() {
  ln --symbolic --force --no-target-directory -- "versions/${version##*/}" "$root/current.new"
  mv --no-target-directory -- "$root/current.new" "$root/current"
  rm --force -- "$root/added"
  sync --file-system -- "$root"
}
tidy() {
  local each
  for each in "$root"/versions/*; do [ "$each" -ef "$root/current" ] || rm --force --recursive -- "$each"; done
  prune_images
}
deploy() {
  [ -e "$root/current" ] || { adopt_incoming; make_current; }
  restart
}

# A container that its restart policy keeps starting is "running" for a part of the time.
starts() { docker ps --all --quiet --filter label=com.docker.compose.oneoff=False | xargs docker --host "unix://$run/docker.sock" inspect --format '{{.RestartCount}}'; }
prove() {
  local before
  for _ in 1 2 3; do
    await_healthy
    before=$(starts)
    sleep 10
    [ "$(starts)" != "$before" ] || ! check 2> /dev/null || return 0
  done
  fail 'a container does not keep running'
}

update() { # ADVICE for a failure
  # the rollback must outlast a lost connection
  trap '' HUP PIPE
  resume_above_at_exit
  adopt_incoming
  if restart_with "$version" && "$0" prove; then
    make_current
    tidy
    return
  fi
  progress 'returning to the previous version'
  "$0" restart || fail "The update failed, and the previous version does not work either. $1"
  tidy
  fail "The update failed; the previous files and images run again. $1"
}
