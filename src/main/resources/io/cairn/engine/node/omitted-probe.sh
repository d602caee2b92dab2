## Probe: the faults of the layers that the node has, and that the cluster file lacks. Without such a layer it starts no program.
## The patterns are those of InstalledUnit.Kind.
declared=@declared@ omitted=''
for file in /etc/systemd/system/cairn-*.service /etc/systemd/system/*.mount /etc/systemd/system/*.d/cairn.conf; do
  wanted=${file#/etc/systemd/system/}
  wanted=${wanted%.d/cairn.conf}
  case " $declared " in *" $wanted "*) continue ;; esac
  case $wanted in
    cairn-primary-* | cairn-vg-* | cairn-luks-* | cairn-gluster-* | cairn-address-* | cairn-lxc-* | cairn-machine-* | cairn-compose-*) ;;
    cairn-* | systemd-networkd* | corosync-* | sbd.*) continue ;;
  esac
  { read -r header < "$file"; } 2> /dev/null || continue
  case $header in '# Managed by Cairn'*) omitted="$omitted $wanted" ;; esac
done
# shellcheck disable=SC2086 # unit names have no spaces
[ -z "$omitted" ] || [ ! -d /run/systemd/system ] || timeout 10 sh -c @judge@ sh $omitted || echo undeclared-unchecked
