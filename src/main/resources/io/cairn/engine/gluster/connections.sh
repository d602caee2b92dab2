## Prints the client's own view: "connected = 0|1" for each brick (client.c, client_priv_dump), and the quorum of each replica
## set as "up = 0|1" (afr-common.c, afr_priv_dump). statfs(2) would succeed with any one brick.
## Not even SIGKILL ends a request that the client has taken, so only cat is waited for.
# shellcheck disable=SC2016
view=$({
  timeout --signal=KILL 15 sh -c 'cd -- "$1" && grep -h -E "^(connected|up) = " ./*-client-*/private ./*-replicate-*/private' \
    sh @mount@/.meta/graphs/active 2> /dev/null 3>&- &
} | timeout 10 cat) || view=blocked
printf '%s\n' "${view:-unreadable}"
