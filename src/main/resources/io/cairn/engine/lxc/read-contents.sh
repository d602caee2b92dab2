## Runs in a container, and reports its packages and files.
# shellcheck disable=SC2016,SC2043,SC2041
set +eu
realpath --canonicalize-missing / > /dev/null 2>&1 || { echo 'it lacks GNU coreutils'; exit 1; }
dpkg-query --show --showformat='${db:Status-Status} ${Package}\n' -- dpkg @packages@ 2> /dev/null
@files@
for marker in @markers@; do [ ! -e "$marker" ] || echo "owed $marker"; done
