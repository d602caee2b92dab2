#!/bin/sh
# Probe: the cluster's status; on standard error, whether a lease explains its unmanaged resources. Another probe reads
# the configuration seconds later, when that lease may have ended.
command -v crm_mon > /dev/null || exit 0
read_status() { xml=$(timeout 20 crm_mon --one-shot --output-as=xml 2> /dev/null) || true; }
read_status
case $xml in *' managed="false"'*)
  if timeout 20 cibadmin --query --scope resources 2> /dev/null | grep -q ' id="hold-'; then echo lease >&2; else read_status; fi ;;
esac
[ -z "$xml" ] || printf '%s\n' "$xml"
