## Runs in a container, and installs the packages that it lacks.
# shellcheck disable=SC2016,SC2043,SC2041,SC2317
progress() { :; }
@patiently@
@explain@
command -v apt-get > /dev/null || { echo @noApt@ >&2; exit 1; }
missing=
for package in @packages@; do
  dpkg-query --show --showformat='${db:Status-Status}\n' -- "$package" 2> /dev/null | grep -q -x installed || missing=yes
done
[ -n "$missing" ] || exit 0
## A daemon that a package starts may quote its configuration.
mkdir -p /run/cairn
output=$(mktemp /run/cairn/apt.XXXXXX)
trap 'rm -f -- "$output"' EXIT
## Not in a condition, where the shell would ignore set -e.
set +e
(
set -e
@install@
) > "$output" 2>&1
result=$?
set -e
[ $result != 0 ] || exit 0
## By default a source that does not answer is only a warning (apt-get(8), --error-on).
if patiently apt-get --quiet=2 --option=APT::Update::Error-Mode=any update >> "$output" 2>&1; then
  verdict=@failed@
else
  verdict=@unreachable@
fi
explain < "$output"
echo "$verdict" >&2
exit 1
