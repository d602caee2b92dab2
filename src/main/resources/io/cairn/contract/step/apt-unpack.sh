## Unpacks the half-unpacked packages again. If dpkg has recorded all of the new version, apt does that only with --reinstall, which
## fails for any named package that is unpacked but not configured (apt 2.6.1, apt-pkg/packagemanager.cc, SmartUnPack and GetArchives).
## A failure is left to the apt command that follows: apt upgrades a version that the mirror no longer has, and reports anything else.
for damaged in $(dpkg-query --show --showformat='${db:Status-Eflag} ${Package}_${Version}_${Architecture}\n' | sed -n 's/^reinstreq //p'); do
## in this directory, apt does not download a cached file again
  (cd /var/cache/apt/archives && @aptGet@ download -- "$(echo "$damaged" | sed -E 's/(.*)_(.*)_(.*)/\1:\3=\2/')") || continue
  patiently env DEBIAN_FRONTEND=noninteractive dpkg --auto-deconfigure --refuse-downgrade --unpack "/var/cache/apt/archives/$(echo "$damaged" | sed 's/:/%3a/').deb" || true
done
