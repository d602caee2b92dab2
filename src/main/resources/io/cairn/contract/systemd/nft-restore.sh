#!/bin/sh
# sh nft-restore.sh UNIT RULES FAMILY TABLE
# Loads RULES again when TABLE has lost them while UNIT is active. Debian's /etc/nftables.conf begins with "flush ruleset",
# and so does stopping nftables.service: both delete every table.
set -u
unit=$1 rules=$2 family=$3 table=$4

# the table and its chains have handles too, after their opening brace
has_rules() { nft --handle list table "$family" "$table" 2> /dev/null | grep -q '[^{] # handle '; }

restore() {
  has_rules || ! systemctl --quiet is-active -- "$unit" || { nft --file "$rules" && echo "table $family $table was flushed: reloaded it"; }
}

# nft(8), "MONITOR"; 1.1 refuses its filter "destroy".
# The line after 2 s covers the time before the monitor listens; dd reads all waiting events at once.
{ { sleep 2; echo start; } & nft monitor; } |
  while restore; [ -n "$(dd bs=1M count=1 2> /dev/null)" ]; do sleep 0.1; done
exit 1
