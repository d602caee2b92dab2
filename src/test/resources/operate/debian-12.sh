# A node for the tests with the real apt and dpkg: a few packages of Debian 12, and a mirror with their successors.
mkdir -p /etc/apt/apt.conf.d /etc/apt/preferences.d /etc/apt/sources.list.d /var/lib/dpkg /var/log/apt /boot /usr/local/bin \
  /var/cache/apt/archives/partial /var/lib/apt/lists/partial /mirror-bookworm/dists/trixie/main/binary-all
: > /var/lib/dpkg/status
echo 'APT::Sandbox::User "root";' > /etc/apt/apt.conf
printf 'ID=debian\nVERSION_ID="12"\n' > /etc/os-release
echo 'deb [trusted=yes arch=all] file:/mirror-bookworm bookworm main' > /etc/apt/sources.list
PATH=/usr/local/bin:$PATH
printf '#!/bin/sh\necho "$*" >> /tmp/systemctl\n' > /usr/local/bin/systemctl
printf '#!/bin/sh\necho 9999\n' > /usr/local/bin/df
chmod +x /usr/local/bin/*
for program in sync debconf-set-selections; do ln -s /bin/true /usr/local/bin/$program; done

# Every package has all maintainer scripts. The one that /tmp/interrupt names, as "PACKAGE SCRIPT", kills dpkg once.
mkdir -p -m 755 /tmp/package/DEBIAN
cat > /tmp/maintainer-script << 'END'
#!/bin/sh
if grep -q -s -x "$DPKG_MAINTSCRIPT_PACKAGE $DPKG_MAINTSCRIPT_NAME" /tmp/interrupt; then rm /tmp/interrupt; kill -s KILL $PPID; fi
END
for script in preinst postinst prerm postrm; do install /tmp/maintainer-script /tmp/package/DEBIAN/$script; done

# build NAME VERSION [FIELD]
build() {
  printf '%s\n' "Package: $1" "Version: $2" 'Architecture: all' 'Maintainer: test' 'Description: test' ${3:+"$3"} > /tmp/package/DEBIAN/control
  deb=/mirror-bookworm/$1_${2#*:}.deb
  dpkg-deb --build /tmp/package "$deb" > /dev/null
}
installed() { build "$@"; dpkg --install "$deb" > /dev/null; }
offered() {
  build "$@"
  {
    cat /tmp/package/DEBIAN/control
    printf 'Filename: %s\nSize: %s\nSHA256: %.64s\n\n' "${deb##*/}" "$(stat -c %s "$deb")" "$(sha256sum < "$deb")"
  } >> /mirror-bookworm/dists/trixie/main/binary-all/Packages
}
# the packages that are installed and configured
packages() { dpkg-query --show --showformat='${Status} ${Package} ${Version}\n' | sed -n 's/^install ok installed //p' | xargs; }
installed base-files 12.4
installed postgresql-15 15
offered base-files 13.8
offered pacemaker 3
