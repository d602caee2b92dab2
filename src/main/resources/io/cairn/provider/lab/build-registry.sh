#!/bin/sh
# Builds the lab's registry from Debian 13's packages, with small stand-ins for images of Docker Hub.
# Runs as root, or as root of a user namespace.
#
#   build-registry.sh MIRROR WORK
#
# Leaves in WORK/registry: program (docker-registry with its libraries) and storage (the images).
set -eu
mirror=$1 work=$2
export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
umask 022
cd "$work"
mkdir -p lists/partial archives/partial registry
: > status
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" > sources
apt() {
  apt-get -qq -o Dir::Etc::SourceList="$work/sources" -o Dir::Etc::SourceParts=/dev/null -o Dir::Etc::Preferences=/dev/null \
    -o Dir::Etc::PreferencesParts=/dev/null -o Dir::State="$work" -o Dir::State::status="$work/status" -o Dir::Cache="$work" \
    -o Acquire::Languages=none -o Acquire::Retries=3 -o APT::Install-Recommends=false -o APT::Architecture=amd64 \
    -o APT::Sandbox::User=root -o Debug::NoLocking=1 "$@"
}
apt --error-on=any update
apt --download-only install busybox docker-registry postgresql-17 php8.4-cli php8.4-pgsql
rm -f archives/libllvm* archives/libz3* archives/*perl* archives/locales*
for package in archives/*.deb; do dpkg-deb --extract "$package" debian; done
ln -s usr/lib usr/lib64 debian/

copy() { # ROOT FILE...
  root=$1
  shift
  for file; do
    mkdir -p "$root${file%/*}"
    cp -RL "debian$file" "$root$file"
  done
}
with_libraries() { # ROOT PROGRAM...
  root=$1
  shift
  for program; do
    chroot debian /lib64/ld-linux-x86-64.so.2 --list "$program" > libraries
    # shellcheck disable=SC2046 # one word for each library
    copy "$root" "$program" $(grep -o '/[^ ]*' libraries)
  done
}
base() { # ROOT
  with_libraries "$1" /usr/bin/busybox
  mkdir "$1/bin" "$1/etc"
  mkdir -m 1777 "$1/tmp"
  for applet in sh cat chmod chown cp date dd echo env false grep hostname httpd id ip kill killall ls mkdir mv nc \
    nslookup ping printf ps rm sed sleep start-stop-daemon sync tail tar test touch true wget; do
    ln -s /usr/bin/busybox "$1/bin/$applet"
  done
  echo root:x:0:0::/:/bin/sh > "$1/etc/passwd"
  echo root:x:0: > "$1/etc/group"
}

# The directories are those of registry/storage/paths.go in distribution 2.8; the JSON is that of the OCI image specification.
store=registry/storage/docker/registry/v2
digest() { sha256sum "$1" | cut -d ' ' -f 1; }
refer() { # FILE DIRECTORY
  mkdir -p "$2"
  printf sha256:%s "$(digest "$1")" > "$2/link"
}
blob() { # FILE LINKS
  sum=$(digest "$1")
  install -D -m 644 "$1" "$store/blobs/sha256/$(printf %.2s "$sum")/$sum/data"
  refer "$1" "$2/sha256/$sum"
}
descriptor() { # FILE TYPE
  printf '{"mediaType":"application/vnd.oci.image.%s","size":%s,"digest":"sha256:%s"}' "$2" "$(stat -c %s "$1")" "$(digest "$1")"
}
publish() { # ROOT TAG CONFIGURATION
  repository=$store/repositories/library/$1
  # An emulated node unpacks zstd several times faster than gzip.
  tar --create --numeric-owner --sort=name --directory="$1" --file=layer .
  zstd -q -f layer
  printf '{"architecture":"amd64","os":"linux","created":"%s","config":{%s},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
    "$(date -u +%FT%TZ)" "$3" "$(digest layer)" > config
  printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":%s,"layers":[%s]}' \
    "$(descriptor config config.v1+json)" "$(descriptor layer.zst layer.v1.tar+zstd)" > manifest
  blob layer.zst "$repository/_layers"
  blob config "$repository/_layers"
  blob manifest "$repository/_manifests/revisions"
  refer manifest "$repository/_manifests/tags/$2/current"
}

with_libraries registry/program /usr/bin/docker-registry

base busybox
publish busybox 1 '"Env":["PATH=/usr/bin:/bin"],"Cmd":["sh"]'

base adminer
extensions=$(cd debian && dirname usr/lib/php/*/pdo.so)
with_libraries adminer /usr/bin/php8.4 "/$extensions/pdo.so" "/$extensions/pdo_pgsql.so"
copy adminer /usr/share/zoneinfo/UTC
ln -s php8.4 adminer/usr/bin/php
mkdir -p adminer/etc/php/8.4/cli adminer/var/www/html
printf 'extension=%s\n' pdo pdo_pgsql > adminer/etc/php/8.4/cli/php.ini
echo adminer:x:100:101::/:/bin/false >> adminer/etc/passwd
printf '%s\n' '<?php echo "A stand-in for Adminer ", getenv("ADMINER_VERSION"), "\n";' > adminer/var/www/html/index.php
for tag in 4 5; do
  publish adminer $tag '"Env":["PATH=/usr/bin:/bin","ADMINER_VERSION='$tag'"],"User":"adminer","WorkingDir":"/var/www/html",
    "Cmd":["php","-S","[::]:8080","-t","/var/www/html"],"ExposedPorts":{"8080/tcp":{}},"StopSignal":"SIGINT"'
done

base postgres
pg=/usr/lib/postgresql/17 data=/var/lib/postgresql/data
with_libraries postgres $pg/bin/postgres $pg/bin/psql $pg/bin/pg_isready $pg/lib/plpgsql.so
copy postgres /usr/share/postgresql/17/timezonesets/Default /usr/share/zoneinfo/UTC
echo postgres:x:999:999::/var/lib/postgresql:/bin/sh >> postgres/etc/passwd
echo postgres:x:999: >> postgres/etc/group
install -d -o 999 -g 999 postgres$data postgres/var/run/postgresql debian/data
# initdb would take long on an emulated node. It needs an account, a shell, and a file to discard output into.
cp -a postgres/etc postgres/bin debian/
install -D -m 666 /dev/null debian/dev/null
env -i TZ=UTC "$(command -v chroot)" --userspec=999:999 debian $pg/bin/initdb --pgdata=/data --no-sync --no-locale --encoding=UTF8 \
  --auth=trust --wal-segsize=1 --set listen_addresses='*' --set jit=off --set shared_buffers=16MB \
  --set dynamic_shared_memory_type=sysv --set recovery_init_sync_method=syncfs
echo 'host all all all scram-sha-256' >> debian/data/pg_hba.conf
tar --create --gzip --numeric-owner --directory=debian/data --file=postgres/usr/share/postgresql/data.tar.gz .
cat > postgres/bin/docker-entrypoint.sh <<'ENTRYPOINT'
#!/bin/sh
set -eu
[ "$1" = postgres ] || exec "$@"
shift
postgres='start-stop-daemon -S -p /nonexistent -c postgres:postgres -x /usr/lib/postgresql/17/bin/postgres --'
if [ ! -e "$PGDATA/initialized" ]; then
  : "${POSTGRES_PASSWORD:?must be set for a new database}"
  mkdir -p "$PGDATA"
  tar -xzf /usr/share/postgresql/data.tar.gz -C "$PGDATA"
  chown postgres:postgres "$PGDATA"
  chmod 700 "$PGDATA"
  # few iterations, because each login repeats them
  printf 'ALTER ROLE postgres PASSWORD $password$%s$password$\n' "$POSTGRES_PASSWORD" |
    $postgres --single -c exit_on_error=on -c scram_iterations=16 postgres > /dev/null
  sync -f "$PGDATA"
  touch "$PGDATA/initialized"
  sync -f "$PGDATA"
fi
exec $postgres "$@"
ENTRYPOINT
chmod 755 postgres/bin/docker-entrypoint.sh
publish postgres 17 '"Env":["PATH=/usr/bin:/bin:'$pg'/bin","PGDATA='$data'"],"Entrypoint":["docker-entrypoint.sh"],"Cmd":["postgres"],
  "Volumes":{"'$data'":{}},"ExposedPorts":{"5432/tcp":{}},"StopSignal":"SIGINT"'
