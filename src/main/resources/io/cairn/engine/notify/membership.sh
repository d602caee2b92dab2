## A part of notify.sh: fencing and the witness.
# shellcheck disable=SC2034 # the parts and the settings share their variables
## Inputs: members run self

# Sets $ring, $present to the members in order, and $unvoted to those without the witness's vote. A member's line is
# "ID VOTES [A,V,NMW] NAME [(local)]": the flags say "alive" and "casts its vote", and every member sees those of all
# (corosync-quorumtool.c, display_nodes_data; votequorum.c, qdevice_poll). The tool exits with 2 without quorum.
read_membership() {
  ring='' present=' ' unvoted=''
  while read -r id votes flags name _; do
    case $id in
      Ring) ring=$flags ;;
      [1-9]*)
        case $name in '' | '(local)') name=$flags flags='' ;; esac
        present="$present$name "
        case $flags in A,V,*) ;; *) unvoted="${unvoted:+$unvoted and }$name" ;; esac ;;
    esac
  done <<END
$(timeout 20 corosync-quorumtool -s -o i 2> /dev/null)
END
  [ "$present" != ' ' ]
}

is_present() { case $present in *" $1 "*) ;; *) return 1 ;; esac; }

all_are_present() { for member in $members; do is_present "$member" || return 1; done; }

# The first member reports for all. A missing member may be the one that lacks the vote.
check_witness() {
  if [ -z "$unvoted" ] && is_open witness && ! all_are_present; then
    note witness
  elif [ -z "$unvoted" ]; then
    ! is_over witness || resolve witness witness-recovered "$witness" "the witness $witness votes again" \
      'The cluster survives the loss of a node again.'
  elif is_due witness 60; then
    case $present in " $self "*)
      raise witness witness-lost warning "$witness" "the witness $witness is lost" \
        "Its vote does not reach $unvoted. Services continue, but if a node fails now, the other can lose quorum too." 'cairn status' ;;
    esac
  fi
}

# Prints "TARGET TIME" for each successful fencing that this node has requested. All members have the same history, also
# one that has just booted (Pacemaker, st_output.c, stonith_event_xml). The delegate "a human" is a manual confirmation.
own_fencings() {
  printf '%s\n' "$fence_history" | grep -F " origin=\"$self\"" | grep -F ' status="success"' |
    grep -v -F -e ' action="on"' -e ' delegate="a human"' | sed -n 's/.* target="\([^"]*\)".* completed="\([^"]*\)".*/\1 \2/p'
}

# The history begins with the newest event. Without --verbose it has only the oldest (pcmk_fence.c, pcmk__fence_history).
report_fencings() {
  fence_history=$(timeout 20 stonith_admin --history '*' --verbose --output-as=xml 2> /dev/null) || return 0
  own_fencings | while read -r target completed; do
    # the first start of the watcher, or the target's last fencing
    load "fenced/$target"
    known=${saved:-$(cat "$home/since")}
    at=$(date --date="$completed" +%s) && [ "$at" -gt "$known" ] || continue
    note "fenced-$target"
    is_open "fenced-$target" || raise "fenced-$target" fenced critical "$target" "$target was fenced" \
      "Pacemaker fenced $target at $(date -u --date="@$at" '+%Y-%m-%d %H:%M:%S UTC'). It fences a node that does not answer, or cannot stop a resource." \
      'cairn status' || continue
    save "fenced/$target" "$at"
  done
  echo "$ring" > "$run/ring"
}

# The history is read only while a member is missing, or after the membership has changed.
check_membership() {
  read_membership || return 0
  [ -z "$witness" ] || check_witness
  last_ring=''
  [ ! -s "$run/ring" ] || read -r last_ring < "$run/ring"
  for member in $members; do
    if ! is_present "$member"; then
      last_ring=''
      ! is_open "fenced-$member" || note "fenced-$member"
    elif is_over "fenced-$member"; then
      resolve "fenced-$member" rejoined "$member" "$member has rejoined the cluster" "$member is a member again after its fencing."
    fi
  done
  [ "$ring" = "$last_ring" ] || report_fencings
}

