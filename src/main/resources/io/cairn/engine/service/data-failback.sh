## The check before a failback, after data-paths.sh. A path that is unknown withholds nothing.
## A standby cannot follow the links on the replicated disk, so each node also prints the path as it enters that disk.
is_watcher=yes data_paths | awk -F '\t' -v node="$(uname -n)" -v service=@unit@ '
  $1 != "data-path" || $3 == "log" { next }
  $2 ~ /^(outside|missing)$/ { print $4 " is in " $6 " on " node; outside = 1; next }
  $3 == "root" { gsub(/\/+/, "/", $5); sub(/\/$/, "", $5); print $4 " is in " $5; print $4 " is in " $6 }
  END { if (!outside) print "the data of " service " is replicated" }'
