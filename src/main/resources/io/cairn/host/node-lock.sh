## Takes the lock of a node for the lifetime of the remote shell, and records its holder.
if [ "$(id -u)" != 0 ]; then echo "@noRoot@, and logged in as $(id -un)" >&2; exit 1; fi
@createLocks@; exec 8>>@lock@.next 9>>@lock@
busy() { echo "@busy@: $(cat @lock@.holder 2>/dev/null)" >&2; exit 1; }
# one waiter at a time: a command that reconnects releases the lock only when no other can take it
flock --timeout 10 8 || busy
echo '@claiming@'
# a connection that was just closed releases the lock as soon as its shell sees end of file
flock --timeout 3 9 || busy
exec 8>&-
if [ -z "$(find @formerLock@ -maxdepth 0 -user 0 -type l 2>/dev/null)" ]; then
  # any user can lock the former file, so only root's processes count
  if [ -n "$(find @formerLock@ -maxdepth 0 -user 0 -type f 2>/dev/null)" ] &&
    [ -n "$(find /proc/[0-9]*/fd -user 0 -lname @formerLock@ 2>/dev/null)" ]; then
    echo "@busy@: $(cat @formerLock@.holder 2>/dev/null)" >&2; exit 1
  fi
  mkdir -p "$(dirname @formerLock@)"
  for side in .holder .held .next ''; do rm -rf @formerLock@$side; ln -sT @lock@$side @formerLock@$side || true; done
fi
export CAIRN_CLAIMED=yes
printf '%s, since %s\n' @holder@ "$(date -u '+%Y-%m-%d %H:%M:%S UTC')" > @lock@.holder
