#!/bin/sh
# Makes log.service: it answers with what it got as soon as that is on the disk.
set -eu
cat > /usr/local/bin/log.pl <<'PERL'
use strict; use IO::Handle; use Socket;
socket(my $server, PF_INET, SOCK_STREAM, 0); setsockopt($server, SOL_SOCKET, SO_REUSEADDR, 1);
bind($server, sockaddr_in(7000, INADDR_ANY)) or die $!; listen($server, 5);
open(my $log, '>>', '/srv/data/log') or die $!; $log->autoflush(1);
while (accept(my $client, $server)) {
  $client->autoflush(1);
  while (my $line = <$client>) { print $log $line and $log->sync or die $!; print $client $line; }
}
PERL
printf '[Service]\nExecStart=/usr/bin/perl /usr/local/bin/log.pl\n[Install]\nWantedBy=multi-user.target\n' > /etc/systemd/system/log.service
systemctl daemon-reload
