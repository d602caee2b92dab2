# Makes a scratch root with its own network and processes look like the active node of $services services.
# ip, ss, findmnt, dpkg-query and cibadmin are real. Each tool logs its calls to /run/calls.
mkdir -p /usr/local/bin /etc/systemd/system /var/lib/dpkg /var/lib/pacemaker/cib /dev/shm /dev/mapper /run/units
tool() { # NAME SHELL
  printf '#!/bin/sh\necho %s >> /run/calls\n%s\n' "$1" "$2" > "/usr/local/bin/$1"
  chmod +x "/usr/local/bin/$1"
}
for name in ip ss findmnt dpkg-query cibadmin; do tool "$name" "exec $(command -v "$name") \"\$@\""; done
for name in lsblk lvmconfig crm_mon corosync-cfgtool corosync-qdevice-tool chronyc smartctl modinfo modprobe; do
  tool "$name" :
done
for name in pv vg lv; do tool ${name}s "printf '{\"report\": [{\"$name\": [\n\n]}]}\n'"; done
tool lvm "printf '  {\n  \"report\": [\n  ]\n  }\n'"
tool crm_simulate 'exec cat'
# the answers differ by device, so that a mix-up shows
tool blockdev 'for each; do case $each in /*) each=${each%--disk}; echo "1073741${each##*[a-z]}" ;; esac; done'
tool wipefs 'for each; do case $each:$* in /*DEVICE*) echo "${each##*/}   ext4 $each" ;; /*) echo "ext4 $each" ;; esac; done'
tool drbdadm 'shift; for each; do echo "1111111111111111:0000000000000000:${each%/0}"; done'
tool blkid 'gap=; for each; do case $each in /*) printf "${gap}DEVNAME=%s\nUUID=%s\nTYPE=ext4\n" $each $each; gap="\n" ;; esac; done'
tool dumpe2fs 'printf "Filesystem state:  clean\nBlock count:  4294967296\nBlock size:  4096\n"'
tool systemctl '
verb=$1 wanted= value= gap=
while [ "$1" != -- ]; do
  case $1 in --property=*) wanted=$wanted,${1#*=} ;; --value) value=yes ;; esac
  shift
done
shift
for unit; do
  case $verb in
    list-units) echo "$unit    loaded active running The unit $unit of the test node" ;;
    show)
      printf "$gap"; gap="\n"
      case $unit in *.mount | cairn-*) [ -e "/run/units/$unit" ] || { echo "Id=$unit"; continue; } ;; esac
      while read -r line; do
        case $wanted, in *",${line%%=*},"*) [ -z "$value" ] || line=${line#*=}; printf "%b\n" "$line" ;; esac
      done < "/run/units/$unit" ;;
  esac
done'

echo ID=debian > /etc/os-release
package() { printf 'Package: %s\nStatus: %s\nVersion: 1\nArchitecture: all\nMaintainer: m\nDescription: d\n\n' "$@"; }
{ package chrony 'install ok installed'; package sbd 'deinstall ok config-files'; } > /var/lib/dpkg/status
mkdir -p /var/lib/apt/lists
: > /var/lib/apt/lists/main_Packages
tool apt-cache 'echo "$*"'
export CIB_file=/var/lib/pacemaker/cib/cib.xml
echo '<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.0"><configuration>
<crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>' > "$CIB_file"

ip link set lo up
for i in $(seq "$services"); do
  mkdir -p "/srv/app$i" "/sys/fs/ext4/drbd$i" "/sys/fs/cgroup/app$i"
  mount -t tmpfs "/dev/drbd$i" "/srv/app$i"
  # major 240 belongs to no driver
  mknod "/dev/mapper/vg-lv$i" b 240 240
  echo 0 > "/sys/fs/ext4/drbd$i/errors_count"
  echo 1 > "/sys/fs/cgroup/app$i/cgroup.procs"
  echo " $i: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----" >> /run/drbd
  ip address add "10.1.0.$((10 + i))/24" dev lo
  printf '%s\n' MainPID=1 'ExecStart={ path=/bin/app ; argv[]=/bin/app ; ignore_errors=no }' "ControlGroup=/app$i" \
    "Id=app$i.service" Wants= ConsistsOf= TriggeredBy= ActiveState=active CanReload=yes > "/run/units/app$i.service"
done
perl -MIO::Socket::INET -MIO::Select -e '
  $all = IO::Select->new(map { IO::Socket::INET->new(LocalPort => $_, Listen => 5) } 18001, 8001 .. 8020);
  exit if fork;
  while (1) { for ($all->can_read) { print { $_->accept } "hello\n" } }'
PATH=/usr/local/bin:$PATH
