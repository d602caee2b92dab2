## Guard: the former resource files still describe the running resources.
# shellcheck disable=SC2043 # the parameter is a list of words
for resource in @resources@; do
  state="$(drbdadm cstate "$resource") $(drbdadm dstate "$resource")"
  [ "$state" = 'Connected UpToDate/UpToDate' ] || { echo "$resource is $state: bring it up on both nodes (drbdadm up), and let it resynchronize"; exit 1; }
  former=$(drbdadm --config-file "@files@/etc/drbd.d/$resource.res" sh-ll-dev "$resource")
  [ "$(readlink -f "$former")" = "$(readlink -f "$(drbdadm sh-ll-dev "$resource")")" ] ||
    { echo "$former is no longer the backing disk of $resource: correct @files@/etc/drbd.d/$resource.res"; exit 1; }
  former=$(drbdadm --config-file "@files@/etc/drbd.d/$resource.res" sh-md-dev "$resource")
  [ "$(readlink -f "$former")" = "$(readlink -f "$(drbdadm sh-md-dev "$resource")")" ] ||
    { echo "$former no longer has the metadata of $resource: correct @files@/etc/drbd.d/$resource.res"; exit 1; }
done
