## Resolves and downloads the upgrade to Debian 13 with a copy of the apt sources, and leaves the simulation in $state.
## The checks follow chapters 4 and 5 of the release notes of Debian 13.
# shellcheck disable=SC2086 # the list of packages is split on purpose
state=@state@
export LC_ALL=C
refuse() { printf '%s\n' "$@" >&2; exit 1; }
[ -z "$(dpkg --audit)" ] || refuse "an earlier installation is unfinished; see 'dpkg --audit'"
held=$(apt-mark showhold)
[ -z "$held" ] || refuse "these packages are on hold; release them with 'apt-mark unhold':" "$held"

installed=$(dpkg-query --show --showformat='${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p')
has() { echo "$installed" | grep -q -x -F "$1"; }
! has openssh-server || dpkg --compare-versions "$(dpkg-query --show --showformat='${Version}' openssh-server)" ge 1:9.2p1-2+deb12u7 ||
  refuse "this OpenSSH refuses logins during the upgrade. Run 'cairn upgrade' first."
for package in rabbitmq-server dovecot-core; do
  ! has $package || refuse "$package needs a migration that a rolling upgrade cannot provide; see the release notes of Debian 13"
done
! grep -q -s '^[[:space:]]*[^#;[:space:]]' /etc/sysctl.conf || refuse 'Debian 13 ignores /etc/sysctl.conf. Move its settings to /etc/sysctl.d/local.conf.'
## the postinst of grub-pc fails without its disk, as after a replacement
! has grub-pc || for disk in $(debconf-show grub-pc | sed -n 's|.* grub-pc/install_devices: ||p' | tr , ' '); do
  [ -b "$disk" ] || refuse "GRUB is configured for $disk, which is gone. Run 'dpkg-reconfigure grub-pc'."
done

rm -rf "$state/new"
mkdir -p "$state/new/sources.list.d" "$state/lists/partial"
for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
## a URI may contain a password
  [ ! -f "$file" ] || (umask 077 && sed -E @newSuite@ "$file" > "$state/new/${file#/etc/apt/}")
done
cat > "$state/apt.conf" << END
Dir::Etc::SourceList "$state/new/sources.list";
Dir::Etc::SourceParts "$state/new/sources.list.d";
Dir::State::Lists "$state/lists";
Dir::Cache::pkgcache "$state/pkgcache.bin";
Dir::Cache::srcpkgcache "$state/srcpkgcache.bin";
END
apt() { patiently apt-get --config-file="$state/apt.conf" --quiet=2 "$@"; }
progress 'reading the package lists of Debian 13'
apt --error-on=any update || refuse 'a package source has no Debian 13, or does not answer. Correct or disable that source.'

## Naming a package also keeps 'apt autoremove' away from it. PostgreSQL's data needs the old server and its extensions.
{
  printf '%s\n' @packages@
  echo "$installed" | sed -n -E '/^(openssh-server|sudo|ifupdown|chrony|postgresql-(pl[a-z0-9]+-)?[0-9]+(-.*)?)$/p'
## Debian 13 has split these off, including the fence agents of the administrator's own devices.
  ! grep -q -s '^[^#]' /etc/crypttab || echo systemd-cryptsetup
  grep -s ' class="stonith"' /var/lib/pacemaker/cib/cib.xml | sed -n 's/.* type="fence_\([a-z0-9_]*\)".*/\1/p' | while read -r agent; do
    ! dpkg-query --search "/usr/sbin/fence_$agent" 2> /dev/null | grep -q '^fence-agents:' || echo "fence-agents-$agent" | tr _ -
  done
} > "$state/packages"
packages=$(cat "$state/packages")
apt --quiet=1 --simulate full-upgrade -- $packages > "$state/simulation" || refuse "$(cat "$state/simulation")"
grep -q '^Inst base-files .*(13[. ]' "$state/simulation" ||
  refuse "apt would not install Debian 13. The sources must name 'bookworm' or 'trixie', and no pin may prefer Debian 12."
lost=$(awk '$1 == "Remv" { print $2 }' "$state/simulation" | grep -x -F -f "$state/packages" || true)
[ -z "$lost" ] || refuse 'the upgrade would remove packages that the cluster needs:' "$lost"

progress 'downloading the packages'
apt --download-only full-upgrade -- $packages
require_free() { # DIRECTORY MEBIBYTES
  [ "$(df --block-size=1M --output=avail "$1" | tail -n 1)" -ge "$2" ] || refuse "less than $2 MiB are free in $1"
}
require_free /usr 2048
require_free /var 512
## the new kernel's files are larger, and update-initramfs keeps the previous file until it has written the next
require_free /boot $((3 * $(du --total --block-size=1M /boot/*-"$(uname -r)" 2> /dev/null | tail -n 1 | cut -f 1)))
sync
