#!/bin/sh
# The published ports of a Compose application, against those of the node's own Docker daemon.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

file=$own/ports.yaml
cat > "$file" <<'END'
cluster: bench-ports
nodes:
  n1:     { ssh: root@10.1.0.5 }
  client: { ssh: root@10.1.0.8 }
networks:
  lan: { subnet: 10.1.0.0/24, interface: eth0 }
layers:
  data: { type: ext4, over: /dev/disk/by-id/virtio-data, nodes: [n1], mount: /srv/data }
  site: { type: compose, over: data, file: site/compose.yaml }
lab: { system: debian/13, memory: 1G, disks: { data: 1G } }
END
mkdir "$own/site"
cat > "$own/site/compose.yaml" <<'END'
services:
  web: { image: "adminer:5", ports: ["80:8080"], volumes: ["/srv/data/www:/var/www/html"], logging: { driver: none } }
END
on() { timeout 600 ssh -n -F "$labs/bench-ports/ssh_config" "$@"; }

fetch() { # PORT FILE COUNT: milliseconds, with a new connection for each request
  on client "begun=\$(date +%s%3N); seq -f 'http://10.1.0.5:$1/$2?%g' $3 | wget -q -t 1 -O /dev/null -i - && echo \$((\$(date +%s%3N) - begun))"
}
row() { # TEXT FILE COUNT
  for _ in 1 2 3 4 5; do
    for port in 80 81; do fetch $port "$2" "$3" >> "$own/$2-$port"; done
  done
  cairn=$(median < "$own/$2-80") docker=$(median < "$own/$2-81")
  echo "$1: $cairn ms through pasta, $docker ms through Docker's NAT, speed ratio $(ratio "$docker" "$cairn")"
}

fresh_nodes "$file"
measure ./cairn apply --yes --lab -f "$file" > /dev/null
measure on n1 'set -e; cd /srv/data/www; truncate --size=32M large; truncate --size=10K small
  echo "<?php for (\$i = 0; \$i < 20000; \$i++) md5(\$i); readfile(\"small\");" > page.php
  systemctl unmask docker.service docker.socket; systemctl start docker
  docker run --detach --log-driver none --publish 81:8080 --volume /srv/data/www:/var/www/html adminer:5
  wget -q --retry-connrefused -O /dev/null http://10.1.0.5:81/small' > /dev/null
row 'a download of 32 MiB' large 1
row '300 files of 10 KiB' small 300
row '50 pages that PHP computes' page.php 50
