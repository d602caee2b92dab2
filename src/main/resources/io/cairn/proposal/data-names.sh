## Functions that find the other names of the data.
## Inputs: mounts

# The links elsewhere that lead to the data. Only those that spell its name are followed.
links_to_mounts() {
  for at in $mounts; do
    find /etc /home /opt /root /srv /usr/local /usr/share /var -maxdepth 4 -xdev -path "$at" -prune -o \
      -type l -lname "*${at##*/}*" ! -path '*[[:space:]]*' -print 2> /dev/null | while read -r link; do
      case $(readlink -m -- "$link")/ in "$at"/*) echo "$link" ;; esac
    done
  done | sort -u
}
