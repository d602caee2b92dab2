## The part of compose.sh that installs versions. A version is a directory with the project's files and the IDs of its images.
## Inputs: mount name project root run unit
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
  [ ! -e "$file" ] || { [ -f "$file" ] && has_line "$(digest "$file") $1" "$root/placed"; }
}
has_line() { grep --quiet --no-messages --fixed-strings --line-regexp -- "$1" "$2"; }
unplaced() { grep --invert-match --fixed-strings --line-regexp --file="$root/manifest" -- "$1/manifest" || :; }
was_deleted() { [ -e "$root/current/files/$1" ] && [ -e "$root/manifest" ] && [ ! -e "$root/project/$1" ]; }
refuse_conflicts() {
  local sum mode path
  while read -r sum mode path; do
    has_line "$sum $mode $path" "$root/current/manifest" || cmp --silent -- "$incoming/files/$path" "$root/project/$path" ||
      { is_replaceable "$path" && ! was_deleted "$path"; } ||
      fail "$root/project/$path has changed on the node, and so has the workstation's file: make them equal, or remove the workstation's"
  done < "$incoming/manifest"
}

# Runs while no container does. $root/manifest lists the files that need no work: one that the application has deleted, such as
# SQLite's log, must not return. Only the files that a failed update has added are ever removed.
place_files() { # VERSION
  local sum mode path file
  touch -- "$root/manifest" "$root/added"
  [ -s "$root/added" ] || [ -n "$(unplaced "$1")" ] || return 0
  cut -d ' ' -f 1,3- -- "$1/manifest" >> "$root/placed"
  # a file that this version lacks stays listed, for a rollback
  awk '{ path = substr($0, 70) } FILENAME == ARGV[1] { new[path] = $0; next } FILENAME == ARGV[2] { added[$0]; next }
    (path in new) ? new[path] == $0 : !(path in added)' "$1/manifest" "$root/added" "$root/manifest" > "$root/manifest.new"
  sync --file-system -- "$root"
  mv -- "$root/manifest.new" "$root/manifest"
  while read -r path; do
    [ -e "$1/files/$path" ] || ! is_replaceable "$path" || rm --force -- "$root/project/$path"
  done < "$root/added"
  unplaced "$1" > "$root/manifest.new"
  while read -r sum mode path; do
    is_replaceable "$path" || continue
    file=$root/project/$path
    install --mode="$mode" -- "$1/files/$path" "$root/file.new"
    if [ -e "$file" ]; then
      chown --reference="$file" -- "$root/file.new"
      case $(stat --format=%a -- "$file") in 644 | 755) ;; *) chmod --reference="$file" -- "$root/file.new" ;; esac
    elif [ ! -e "$root/current/files/$path" ]; then
      printf '%s\n' "$path" >> "$root/added"
    fi
    mkdir --parents -- "${file%/*}"
    sync -- "$root/file.new" "$root/added"
    mv --no-target-directory -- "$root/file.new" "$file"
  done < "$root/manifest.new"
  [ ! "$1" -ef "$root/current" ] || : > "$root/added"
  cat -- "$root/manifest.new" >> "$root/manifest"
  sync --file-system -- "$root"
}

restart_with() { # VERSION; without containers if it does not exist
  stop_unit || return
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
pinned() { awk -v image="$1" '$2 == image { print $3; exit }' "$2/images"; } # IMAGE VERSION
build() { compose_in "$incoming/files" "$incoming" build "$@" >&2; }

# Prints the image's ID. A tag keeps its image until the revision changes.
fetch_image() { # SERVICE IMAGE build|pull [PLATFORM]
  local known='' anew=()
  [ "$(setting "$root/current" revision)" = "$(setting "$incoming" revision)" ] || anew=(--pull)
  if [ "$3" = build ]; then
    progress "building $2"
    within_space privately "the build of $1 failed" build "${anew[@]}" "$1" || return
  elif ! grep --quiet --fixed-strings " $2 " "$incoming/images"; then
    [ ! -e "$root/current" ] || known=$(pinned "$2" "$root/current")
    [ ${#anew[@]} != 0 ] || ! known=$(docker image inspect --format '{{.Id}}' -- "${known:-$2}" 2> /dev/null) || { echo "$known"; return 0; }
    progress "pulling $2"
    within_space docker pull --quiet ${4:+--platform "$4"} -- "$2" > /dev/null ||
      { echo "If the registry is private, run on $HOSTNAME: cairn-compose-$name docker login REGISTRY" >&2; return 1; }
  else
    pinned "$2" "$incoming"
    return
  fi
  docker image inspect --format '{{.Id}}' -- "$2"
}
prune_images() {
  local id
  for id in $(docker images --quiet --no-trunc | sort --unique); do
    grep --quiet --no-messages " $id\$" "$root/current/images" || docker rmi --force -- "$id" > /dev/null 2>&1 || :
  done
}

# dockerd syncs a layer's record but not its files, and reuses the layer unread, even if it belongs to no image and so cannot be
# pruned (moby 26.1, layer/layer_store.go, distribution/xfer/download.go). What an interrupted fetch has added is suspect.
layers() { grep --no-filename --no-messages . "$root"/docker/image/overlay2/layerdb/sha256/*/diff || :; }
begin_fetch() {
  if [ -e "$root/fetching" ]; then
    discard_fetched
    comm -13 <(sort -- "$root/fetching") <(layers | sort) >> "$root/suspect"
    sync --file-system -- "$root"
  fi
  layers > "$root/fetching"
  sync --file-system -- "$root"
}
discard_fetched() {
  docker builder prune --all --force > /dev/null 2>&1 || :
  prune_images
}
# "save" checks each layer against its digest (layer/ro_layer.go, TarStream), by way of a temporary copy.
is_intact() { # ID
  local used
  [ -s "$root/suspect" ] && ! grep --quiet --no-messages " $1\$" "$root/current/images" || return 0
  used=$(docker image inspect --format '{{.RootFS.Layers}}' -- "$1") || return
  ! grep --quiet --fixed-strings --file="$root/suspect" <<< "$used" || (within_space docker save -- "$1" > /dev/null)
}
query() { jq --raw-output --arg project "$project" --arg mount "$mount" "${@:2}" @queries@"$1" "$incoming/config.json"; }

# Makes the received files a version, while the former one keeps running.
prepare() { # SETTINGS READY
  local service image how platform id
  printf '%s\n' "$1" > "$incoming/settings"
  printf '%s\n' "$2" > "$incoming/ready"
  refuse_conflicts
  privately 'Compose rejects the file' compose_in "$incoming/files" "$incoming" config --format json > "$incoming/config.json"
  systemctl --quiet is-active -- "$unit" || { [ -e "$root/current" ] && (start_unit); } || restart_with "$run/nothing"
  begin_fetch
  query images > "$incoming/wanted"
  while read -r service image how platform; do
    id=$(fetch_image "$service" "$image" "$how" "$platform" < /dev/null) || { prune_images; fail "$name is unchanged: there is no image for $service"; }
    is_intact "$id" || { discard_fetched; fail "$name is unchanged: $image could not be verified after an interrupted download. Run cairn apply again"; }
    echo "$service $image $id"
  done < "$incoming/wanted" > "$incoming/images"
  # shellcheck disable=SC2046
  docker image inspect $(cut -d ' ' -f 3 "$incoming/images") > "$incoming/images.json"
  query services > "$incoming/services"
  query outside > "$incoming/outside"
  # shellcheck disable=SC2016
  query 'override($images[0]; $version)' --arg version "$SRANDOM" --slurpfile images "$incoming/images.json" > "$incoming/override.json"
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
  rm --force -- "$root/added" "$root/advice"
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

prove() {
  local before
  for _ in 1 2 3; do
    await_healthy
    before=$(containers) || continue
    sleep 10
    [ "$(containers)" != "$before" ] || ! check 2> /dev/null || return 0
  done
  fail 'a container does not keep running'
}

update() { # ADVICE for a failure
  # the rollback must outlast a lost connection
  trap '' HUP PIPE
  resume_above_at_exit
  adopt_incoming
  # an earlier attempt may have damaged the data before this one's snapshot
  local advice=$1
  if [ -e "$root/advice" ]; then advice+=" An earlier attempt had failed too, and said: $(cat "$root/advice")"; else echo "$1" > "$root/advice"; fi
  sync --file-system -- "$root"
  # somebody else's restart runs the previous version
  if restart_with "$version" && "$0" prove && [ "$run/version" -ef "$version" ]; then
    make_current
    tidy
    return
  fi
  progress 'returning to the previous version'
  "$0" restart || fail "The update failed, and the previous version does not work either. $advice"
  tidy
  fail "The update failed; the previous files and images run again. $advice"
}
