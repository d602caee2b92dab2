## Completes an interrupted installation.
if [ -n "$(dpkg --audit)" ]; then
  configure() { patiently env DEBIAN_FRONTEND=noninteractive dpkg --force-confdef --force-confold --configure --pending; }
## First, to wait for an installation that is still running. It fails for packages whose dependencies are not unpacked yet.
  configure || true
  @unpack@
## apt refuses if a removal was interrupted; the caller's own command decides about that removal.
  @fixBroken@ || configure
fi
