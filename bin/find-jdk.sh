# Sourced. find_jdk sets and exports JAVA_HOME to a JDK 25 or newer. If there is none, it installs the distribution's
# package, as root or with sudo. If that is not possible, it prints how to get a JDK and returns 1.

jdk_major() {
  [ -x "$1/bin/javac" ] || return 1
  sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release" 2>/dev/null
}

locate_jdk() {
  on_path=$(command -v javac 2>/dev/null) && on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")")
  for home in "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/* /usr/java/* /opt/jdk* /opt/java/* \
    "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* /usr/local/jdk*; do
    [ -n "$home" ] || continue
    major=$(jdk_major "$home") || continue
    if [ "${major:-0}" -ge 25 ]; then
      JAVA_HOME=$home
      export JAVA_HOME
      return 0
    fi
  done
  return 1
}

install_missing() { # WHAT PACKAGES
  missing_name=$1 missing_packages=$2
  set --
  command -v apt-get > /dev/null || return 1
  if [ "$(id -u)" != 0 ]; then
    command -v sudo > /dev/null || return 1
    set -- sudo
  fi
  echo "cairn: no $missing_name was found; installing $missing_packages${1:+ with sudo} ..." >&2
  # a broken third-party source fails the update, but does not prevent the installation
  "$@" sh -c "apt-get -qq update
    DEBIAN_FRONTEND=noninteractive apt-get -qq -y -o DPkg::Lock::Timeout=600 install --no-install-recommends $missing_packages" > /dev/null
}

find_jdk() {
  if locate_jdk || { install_missing 'JDK 25' openjdk-25-jdk-headless && locate_jdk; }; then
    return 0
  fi
  cat >&2 <<'TEXT'
cairn: no JDK 25 or newer was found (looked at JAVA_HOME, PATH, /usr/lib/jvm, /usr/java, /opt, SDKMAN and ~/.jdks).
Install one:
  Debian, Ubuntu:  apt-get install openjdk-25-jdk-headless
                   (where the release has none: Eclipse Temurin's packages, temurin-25-jdk)
  Fedora:          dnf install java-25-openjdk-devel
or set JAVA_HOME to where it is.
TEXT
  return 1
}
