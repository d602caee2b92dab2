#!/bin/sh
# Stands for health.sh in the failover search: the model says whether the layer is stopped, and whether it works.
# shellcheck disable=SC2034
read_clock() { now=1; }
supervise() { :; }
forget_checks() { :; }
read_repair() { repair=''; }
dead_parts() { :; }
is_full() { false; }
is_stopped_or_paused() { tool layer is-stopped; }
examine() {
  failed='' pending='' checked=''
  [ ! -s ./etc/systemd/system/cairn-r0.target ] || is_stopped_or_paused || tool layer works ||
    failed=' ended:db.service' last_words='db.service does not run'
}
