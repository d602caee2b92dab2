#!/bin/sh
# The benchmark "failover" with watchdogs and a witness instead of BMCs, against stock Pacemaker, SBD and qdevice.
exec "$(dirname "$0")/failover.sh" watchdog
