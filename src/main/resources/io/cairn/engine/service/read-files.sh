## The probe for a service's files. The text of a secret never leaves the node.
# shellcheck disable=SC2154
@resolve@
largest=@largest@
report() {
  resolve "$1" || { echo "unplaceable $1 $why"; return; }
  ## A link is replaced and never followed: the service's own user may have made it.
  [ -f "$path" ] && [ ! -L "$path" ] || return 0
  digest=$(sha256sum < "$path") text=-
  [ "$2" = secret ] || [ "$(wc -c < "$path")" -gt "$largest" ] || text=$(base64 --wrap=0 < "$path")
  echo "file $1 $(stat --format='%U %G %04a' -- "$path") ${digest%% *} $text"
}
@files@
systemctl show --property=CanReload -- @unit@
[ ! -e @marker@ ] || sed 's/^/owed /' @marker@
