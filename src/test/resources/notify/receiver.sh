#!/bin/sh
# Makes a webhook receiver on port 8080 of a lab VM: it appends each body as a line to /var/log/alerts.
set -eu
cat > /usr/local/bin/alerts.sh <<'END'
length=0
while read -r name value && [ "${#name}" -gt 1 ]; do
  [ "$name" != Content-Length: ] || length=${value%?}
done
head -c "$length" >> /var/log/alerts
printf 'HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n'
END
touch /var/log/alerts
printf '[Socket]\nListenStream=8080\nAccept=yes\n' > /etc/systemd/system/alerts.socket
printf '[Service]\nExecStart=/bin/sh /usr/local/bin/alerts.sh\nStandardInput=socket\nStandardError=journal\n' > /etc/systemd/system/alerts@.service
systemctl daemon-reload
systemctl start alerts.socket
