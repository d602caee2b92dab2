## Step: writes the dirty blocks of a cache back to its origin, and reports the progress.
## A failed cache reports no counts, and LVM would detach it without a warning even with dirty blocks.
# shellcheck disable=SC1007 # least begins empty
# shellcheck disable=SC2086 # the report is split into its columns
# shellcheck disable=SC2170 # the parameter is a number
least= same=0
while
  said=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --units b --nosuffix --options @columns@ -- @volume@) || exit 1
  set -- $said
  @hasAllColumns@ || { echo "the cache does not report its dirty blocks: $said" >&2; exit 1; }
  left=@dirtyBlocks@
  @isUnfinished@
do
  if [ -z "$least" ]; then
    lvchange --yes @cleanerOption@ -- @volume@
    least=$((left + 1))
  fi
  if [ "$left" -lt "$least" ]; then least=$left same=0; else same=$((same + 1)); fi
  [ "$same" -lt @stallSeconds@ ] || { echo "nothing was written back for @stallSeconds@ s" >&2; exit 1; }
  progress "@dirtyMib@ MiB are still to be written back"
  sleep 1
done
