## Probe: the LXC containers and libvirt domains, one line for each disk: KIND NAME auto|manual STOPPED|RUNNING|UNIT PATH
for config in /var/lib/lxc/*/config; do
  [ -e "$config" ] || continue
  name=${config%/config}
  start=manual
  ! grep -Eq '^[[:space:]]*lxc\.start\.auto[[:space:]]*=[[:space:]]*1' "$config" || start=auto
  # the path may have its storage driver as a prefix (lxc.container.conf(5), "Root file system")
  root=$(sed -n 's/^[[:space:]]*lxc\.rootfs\(\.path\)\{0,1\}[[:space:]]*=[[:space:]]*\([a-z]*:\)\{0,1\}//p' "$config" | tail -n 1)
  # a configuration may have outlived the package
  state=STOPPED
  if command -v lxc-info > /dev/null; then
    state=$(timeout 20 lxc-info --name "${name##*/}" --state --no-humanize) || state=
    [ -n "$state" ] || { echo "lxc-info did not report the state of ${name##*/}" >&2; exit 1; }
    [ "$state" = STOPPED ] || state=RUNNING
  fi
  ! systemctl --quiet is-active "lxc@${name##*/}.service" 2> /dev/null || state=UNIT
  echo "container ${name##*/} $start $state $(readlink -m -- "$root")"
done
for domain in /etc/libvirt/qemu/*.xml /etc/libvirt/libxl/*.xml; do
  [ -e "$domain" ] || continue
  name=${domain##*/}
  start=manual
  [ ! -L "${domain%/*}/autostart/$name" ] || start=auto
  # libvirt keeps the status of a running domain below /run
  state=STOPPED
  [ ! -e "/run/${domain#/etc/}" ] || state=RUNNING
  sed -n "s/.*<source \(file\|dev\)='\([^']*\)'.*/\2/p" "$domain" | while IFS= read -r disk; do
    echo "VM ${name%.xml} $start $state $disk"
  done
done
