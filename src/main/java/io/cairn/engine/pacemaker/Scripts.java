package io.cairn.engine.pacemaker;

import io.cairn.engine.FencePeer;
import io.cairn.engine.ManagedFile;
import io.cairn.engine.UnitParts;
import java.util.ArrayList;
import java.util.List;

/** What Pacemaker and DRBD run on the nodes. */
final class Scripts {
  static final String HOLD = "/usr/local/lib/cairn/pacemaker.sh";

  /** Run by Pacemaker when a node's power was cut. */
  static final String POWER_ON = "/usr/local/lib/cairn/power-on.sh";

  private static final String AGENT = "/usr/lib/ocf/resource.d/cairn/stack";

  private Scripts() {}

  static List<ManagedFile> all(Members members) {
    String settled = Integer.toString(new CorosyncConfig(members).settled());
    List<ManagedFile> all =
        new ArrayList<>(
            List.of(
                program(
                    AGENT,
                    STACK
                        .replace("@DEAD@\n", UnitParts.dead("\"$1\"").indent(2))
                        .replace("@PAIRS@\n", PairAgent.handOver(members))),
                program(FenceAgent.PATH, FenceAgent.TEXT),
                program(POWER_ON, GIVE_POWER),
                script(FencePeer.SCRIPT, FENCE_PEER.replace("@SETTLED@", settled)),
                script(HOLD, HOLDING)));
    if (!members.withThirdCopy().isEmpty()) {
      all.addFirst(script(PairAgent.PATH, PairAgent.TEXT));
    }
    return List.copyOf(all);
  }

  /** Who runs it looks at its first line. */
  private static ManagedFile program(String path, String text) {
    return new ManagedFile(
        path,
        "0755",
        new ManagedFile.Content.Whole("#!/bin/sh\n" + ManagedFile.HEADER + text),
        List.of("sh", "-n", ManagedFile.CANDIDATE));
  }

  private static ManagedFile script(String path, String text) {
    return ManagedFile.whole(
            path,
            text.replace("@DECIDES@", FencePeer.DECIDES)
                .replace("@HOME@", FencePeer.DECIDES.replaceFirst("/[^/]*$", "")))
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  private static final String STACK =
      """
      # An OCF resource agent (OCF Resource Agent API 1.1): a DRBD resource in use, with all that lies over it.
      export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
      @PAIRS@
      resource=${OCF_RESKEY_resource:-}
      target=cairn-$resource.target
      primary=cairn-primary-$resource.service
      mark=/var/lib/cairn/holder/$resource
      behind=/var/lib/cairn/pacemaker/behind/$resource

      say() { logger --tag cairn-stack --priority "daemon.$1" "$resource: $2"; echo "$2" >&2; }
      minor=$(drbdadm sh-dev "$resource" 2> /dev/null)
      state() { [ ! -e /proc/drbd ] || sed -n "s/^ *${minor#/dev/drbd}: //p" /proc/drbd; }
      # What yields to another resource rests at times: systemd sees to that.
      units() {
        sed -n 's/^Wants=//p' "/etc/systemd/system/$target" | grep -v -e '^cairn-boot-' -e '^cairn-primary-' |
          while read -r unit; do
            file=/etc/systemd/system/$unit
            [ ! -e "$file.d/cairn.conf" ] || file=$file.d/cairn.conf
            grep -qs '^ExecCondition=.*cairn-primary-' "$file" || echo "$unit"
          done
      }

      # The other node has all of it again: it may take over.
      forgive() {
        [ -s "$behind" ] || return 0
        crm_attribute --node "$(cat "$behind")" --name "cairn-behind-$resource" --delete > /dev/null 2>&1 && rm -f "$behind"
      }

      # What has ended by itself is started again once in ten minutes; the next time all of it is. Only when it is looked at
      # regularly, not when Pacemaker asks whether anything is here at all.
      again() {
        [ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ] || return 1
        tried=/run/cairn/again-$1
        [ -z "$(find "$tried" -mmin -10 2> /dev/null)" ] || return 1
        mkdir -p "${tried%/*}"
        : > "$tried"
        say warning "$1 had ended, and is started again"
        timeout 40 systemctl start -- "$1"
      }

      # A package's unit may only stand for others, as postgresql.service does.
      dead_parts() {
        case $1 in cairn-* | *.mount) return 0 ;; esac
      @DEAD@
      }

      monitor() {
        now=$(state)
        case $now in
          *' ro:Primary/'*) ;;
          *' ro:Secondary/Primary '*) rm -f "$mark"; return 7 ;;
          *) return 7 ;;
        esac
        systemctl --quiet is-active -- "$primary" || return 7
        case $now in 'cs:Connected '*' ds:UpToDate/UpToDate '*) forgive ;; esac
        for unit in $(units); do
          case $(systemctl is-active -- "$unit") in
            active) dead=$(dead_parts "$unit") ;;
            activating | reloading) dead='' ;;
            *) dead=$unit ;;
          esac
          for each in $dead; do
            again "$each" || { say err "$each does not run"; return 1; }
          done
        done
      }

      # Until DRBD has noticed that the other one is dead, up to 22 s with a ping-int of 10 s (drbd.conf-8.4(5)), it refuses.
      bury() {
        case $(state) in 'cs:Connected ro:Secondary/Primary '*) ;; *) return 0 ;; esac
        with_other || drbdadm disconnect --force "$resource" > /dev/null 2>&1
      }

      # A copy that is being resynced has all of it at hand, through the other one.
      promote() {
        was_behind=$(cat "$behind" 2> /dev/null)
        bury
        tries=0
        until systemctl start -- "$primary"; do
          tries=$((tries + 1))
          if [ $tries -ge 20 ]; then
            # nothing was written here, so nobody has become behind by it
            [ -n "$was_behind" ] || forgive
            return 1
          fi
          sleep 1
          systemctl reset-failed -- "$primary"
        done
        case $(state) in 'cs:StandAlone '*) drbdadm connect "$resource" > /dev/null 2>&1 ;; esac
      }

      # Whether the node with the other copy works with this one. If not, its power was cut before this one was told to start.
      with_other() {
        other=$(sed -n 's/^  on \\(.*\\) {$/\\1/p' "/etc/drbd.d/$resource.res" | grep -vxF "$(uname -n)")
        crm_node --partition | tr ' ' '\\n' | grep -qxF "$other"
      }

      # Two nodes that begin to use it before they have met would each have a state of its own.
      meet() {
        [ "${OCF_RESKEY_CRM_meta_clone_max:-1}" -gt 1 ] || return 0
        tries=0
        while [ $tries -lt 120 ]; do
          case $(state) in *' ro:'*'/Unknown '*) ;; *) return 0 ;; esac
          with_other || return 0
          tries=$((tries + 1))
          sleep 1
        done
        return 1
      }

      start() {
        monitor && return 0
        meet || { say err 'the copies do not find each other'; return 1; }
        mkdir -p "${mark%/*}"
        echo "since $(date -u +%Y-%m-%dT%H:%M:%SZ)" > "$mark"
        promote || { rm -f "$mark"; say err 'it cannot be made primary'; return 1; }
        systemctl start -- "$target"
        for unit in $(units); do
          until systemctl --quiet is-active -- "$unit"; do
            case $(systemctl is-active -- "$unit") in
              activating | reloading) sleep 0.5 ;;
              *) say err "$unit did not start"; return 1 ;;
            esac
          done
        done
      }

      # Who still has a file open must not cost the node its power, which is what a failed stop does.
      unmount() {
        signal=TERM
        while mountpoint --quiet -- "$1"; do
          say warning "$1 is busy, so these are ended: $(fuser --ismountpoint --kill "-$signal" --mount "$1" 2> /dev/null)"
          signal=KILL
          sleep 1
          systemctl stop -- "$2"
        done
      }

      stop() {
        over=$(units)
        # from the top down, by the units' own order; the resource last, when nobody needs it any more
        # shellcheck disable=SC2086
        systemctl stop -- "cairn-boot-$resource.service" $over
        for unit in $over; do
          case $unit in *.mount) unmount "$(systemctl show --property=Where --value -- "$unit")" "$unit" ;; esac
        done
        systemctl stop -- "$target" "$primary"
        case $(state) in *' ro:Primary/'*) drbdadm secondary "$resource" || { say err 'it is still primary'; return 1; } ;; esac
        rm -f "$mark"
      }
      case $1 in
        start) start ;;
        stop) stop ;;
        monitor | status) monitor ;;
        validate-all) [ -n "$resource" ] || exit 2 ;;
        meta-data)
          cat <<END
      <?xml version="1.0"?>
      <resource-agent name="stack" version="1.0">
        <version>1.1</version>
        <longdesc lang="en">A DRBD resource in use, with everything that Cairn has put over it.</longdesc>
        <shortdesc lang="en">A DRBD resource with all over it</shortdesc>
        <parameters>
          <parameter name="resource" required="1" unique-group="resource">
            <longdesc lang="en">The name of the DRBD resource.</longdesc>
            <shortdesc lang="en">DRBD resource</shortdesc>
            <content type="string"/>
          </parameter>
        </parameters>
        <actions>
          <action name="start" timeout="600s"/>
          <action name="stop" timeout="300s"/>
          <action name="monitor" timeout="60s" interval="15s"/>
          <action name="meta-data" timeout="5s"/>
          <action name="validate-all" timeout="5s"/>
        </actions>
      </resource-agent>
      END
          ;;
        *) exit 3 ;;
      esac
      """;

  private static final String GIVE_POWER =
      """
      # An alert agent (Pacemaker Explained 2.1, "Alerts"), run as hacluster. A node whose power was cut gets it back when what it
      # had in use runs elsewhere: that does not wait for the board, nor share the disks and links with a boot.
      export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
      node=${CRM_alert_node:-}
      case "${CRM_alert_kind:-} ${CRM_alert_rc:-} ${CRM_alert_desc:-}" in 'fencing 0 Operation reboot '*) ;; *) exit 0 ;; esac
      crm_resource --wait --timeout=60 > /dev/null 2>&1
      tries=0
      until stonith_admin --unfence "$node"; do
        tries=$((tries + 1))
        [ $tries -lt 10 ] || exit 1
        sleep 5
      done
      """;

  // 45 s: the first of the two may have to give way for up to 30 s itself, see FenceAgent
  private static final String FENCE_PEER =
      """
      # sh fence-peer.sh RESOURCE NODE NODE [both]
      # Run by DRBD where the resource is in use, or about to be, and the other copy is out of reach (drbd.conf-8.4(5),
      # fence-peer). Nothing is written until it ends with 4 or 7: then the other node cannot take over with its older copy.
      export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
      resource=$1 peer=$2 first=$2 use=${4:-one}
      [ "$peer" != "$(uname -n)" ] || peer=$3
      say() { logger --tag cairn-fence --priority "daemon.$1" "$resource: $2"; }
      # 5: the other one is taken for dead, as wherever a person decides
      [ -e @DECIDES@ ] || exit 5

      seen() { crm_mon --one-shot --output-as=xml 2> /dev/null | grep "<node name=\\"$peer\\" " | grep ' expected_up=' | head -n 1; }
      # Who has said it takes it back: so that is on the disk first.
      mark_behind() {
        mkdir -p @HOME@/behind
        echo "$peer" > "@HOME@/behind/$resource"
        sync "@HOME@/behind/$resource" @HOME@/behind
        crm_attribute --node "$peer" --name "cairn-behind-$resource" --update yes --lifetime forever > /dev/null 2>&1
      }

      # Both write, and only one can go on. The first of the two is quicker, so that not both go.
      shoot() {
        drbdadm role "$resource" | grep -q '^Primary/' || return 1
        [ "$(uname -n)" = "$first" ] || sleep 45
        say warning "the copy on $peer is cut off while it is in use: its power is cut"
        stonith_admin --reboot "$peer" --timeout=120 > /dev/null 2>&1
      }

      tries=0
      while [ $tries -lt 300 ]; do
        case $(seen) in
          *' online="true"'*' unclean="false"'*)
            if [ "$use" = both ]; then
              shoot && mark_behind && exit 7
              sleep 1
              tries=$((tries + 20))
              continue
            fi
            # it may have died a moment ago: who is still there after that time has heard what was said
            if mark_behind && sleep @SETTLED@; then
              case $(seen) in *' online="true"'*' unclean="false"'*)
                say warning "the copy on $peer is cut off, and may not take over until it has all again"
                exit 4 ;;
              esac
            fi ;;
          *' online="false"'*' unclean="false"'*)
            if mark_behind; then
              say warning "$peer is without power, or has ended in order"
              exit 7
            fi ;;
        esac
        tries=$((tries + 1))
        sleep 0.5
      done
      say crit "nobody knows what $peer does, so nothing is written"
      exit 1
      """;

  static final String HOLDING =
      """
      # sh pacemaker.sh hold|follow|go-on
      # Run by Cairn: while it changes something, Pacemaker only looks on. That ends by itself when that command does.
      set -eu
      export LC_ALL=C
      lock=/run/lock/cairn.lock
      held() { crm_attribute --type crm_config --set-name cairn-options --attr-id cairn-held --name maintenance-mode "$@" > /dev/null; }

      # Where something has failed, it is never content: then it is enough that it does nothing here.
      rests() {
        tries=0
        while grep -q -s 'cairn/[s]tack' /proc/[0-9]*/cmdline; do
          tries=$((tries + 1))
          [ $tries -lt 600 ] || return 1
          sleep 1
        done
      }

      # Whether the command that asked for the hold still runs. By its name: one that logs in anew has another "since".
      is_wanted() {
        ! flock --wait "$1" "$lock" true || return 1
        now=$(sed 's/, since [^,]*$//' "$lock.holder")
        [ -z "$now" ] || [ "$now" = "$(sed 's/, since [^,]*$//' "$lock.held" 2> /dev/null)" ]
      }

      # What is where has changed behind its back.
      look_again() {
        # another node may have seen to it
        held --query 2> /dev/null || exit 0
        for each in $(crm_resource --list-raw | grep '^cairn-' | grep -v '^cairn-board-'); do
          crm_resource --refresh --resource "$each" > /dev/null 2>&1
        done
        crm_resource --wait --timeout=120 > /dev/null || true
      }

      case $1 in
        hold)
          systemctl --quiet is-active pacemaker.service || exit 0
          flock "$lock.held" cp "$lock.holder" "$lock.held"
          # first who lets it go on, for Cairn may be killed at any moment; one of an earlier command may just be ending
          systemd-run --quiet --collect --unit="cairn-pacemaker-goes-on-$$" --property=Restart=on-failure \\
            --property=RestartSec=10 sh "$0" follow
          held --update true
          # from then on it starts and stops nothing; what it has begun it ends
          crm_resource --wait --timeout=60 > /dev/null 2>&1 || rests ;;
        follow)
          # nothing is locked while Pacemaker looks at it all again, so that the next command of Cairn can begin
          while true; do
            while is_wanted 3; do :; done
            last=$(cat "$lock.holder" 2> /dev/null || true)
            look_again
            ! flock "$lock.held" sh "$0" let-go "$last" || break
          done ;;
        let-go)
          # what was changed meanwhile has not been looked at
          [ "$(cat "$lock.holder" 2> /dev/null || true)" = "$2" ] && ! is_wanted 0 || exit 1
          ! held --query 2> /dev/null || held --delete ;;
        go-on)
          look_again
          held --delete ;;
      esac
      """;
}
