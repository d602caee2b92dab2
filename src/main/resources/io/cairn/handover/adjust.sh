## Step: applies the restored files. Another path for the backing disk means a detach, an attach and a short resync.
# shellcheck disable=SC2043 # the parameter is a list of words
await_sync() {
  waited=0
  until [ "$(drbdadm cstate "$resource") $(drbdadm dstate "$resource")" = 'Connected UpToDate/UpToDate' ]; do
    [ $waited -lt 600 ] || { echo "$resource is not in sync" >&2; exit 1; }
    waited=$((waited + 1)); sleep 1
  done
}
for resource in @resources@; do
  await_sync
  # drbdadm shows a failed command with the shared secret in it
  drbdadm adjust "$resource" > /dev/null 2>&1 || {
    await_sync
    said=$(drbdadm adjust "$resource" 2>&1) || { printf '%s\n' "$said" | sed 's/--shared-secret=[^ ]*/--shared-secret=***/g' >&2; exit 1; }
  }
  await_sync
done
