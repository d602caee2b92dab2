## Step: fails unless this node has the users, groups and locales on standard input.
## A PostgreSQL database cannot be opened without its locale (PostgreSQL, "Locale Support").
status=0
locales=$(locale -a)
while read -r kind name id; do
  case $kind in
    locale) echo "$locales" | grep -q -x -F -e "$name" || { echo "the locale $name is missing: dpkg-reconfigure locales" >&2; status=1; } ;;
    passwd | group)
      ## find(1) prints the ID of an owner without a name
      [ "$name" = "$id" ] || [ "$(getent "$kind" "$name" | cut -d : -f 3)" = "$id" ] ||
        { echo "$name needs the ID $id in /etc/$kind: create the account, or see SERVICE-01 in 'cairn plan'" >&2; status=1; } ;;
  esac
done
[ "$status" = 0 ]
