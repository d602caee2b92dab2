## Functions that find the other names of a mounted file system.
## Inputs: mount

# The links on other file systems that lead into the mount. Only those that spell its name are followed.
links_to_mount() {
  find /etc /home /opt /root /srv /usr/local /usr/share /var -maxdepth 4 -xdev -path "$mount" -prune -o \
    -type l -lname "*${mount##*/}*" ! -path '*[[:space:]]*' -print 2> /dev/null | sort -u | while read -r link; do
    case $(readlink -m -- "$link")/ in "$mount"/*) echo "$link" ;; esac
  done
}
