#!/bin/sh
# after 'cairn failover' without the witness, that unit starts corosync-qdevice when the peer has joined
! systemctl --quiet is-active cairn-restore-witness.service || exit 0
systemctl reset-failed corosync-qdevice.service 2> /dev/null || true
systemctl start corosync-qdevice.service
waited=0
until corosync-qdevice-tool -s 2> /dev/null | grep -q '^State:[[:space:]]*Connected'; do
  [ $waited -lt 60 ] || {
    echo 'the witness does not answer on TCP port 5403, or refuses this node:' >&2
    journalctl --unit=corosync-qdevice --no-pager --lines=5 --output=cat >&2
    exit 1
  }
  [ $((waited % 10)) != 9 ] || progress 'waiting for the witness'
  waited=$((waited + 1)); sleep 1
done
