package io.cairn.engine.drbd.command;

import io.cairn.contract.step.Guard;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.Optional;

/**
 * The guards and checks for one resource on one node. They read {@code /proc/drbd} and the disk
 * when the step runs.
 */
public record DrbdGuards(LayerName resource, MinorPortAllocation.Slot slot) {

  /** The kernel's device with this minor belongs to this resource. */
  public Guard isTheOneMeant() {
    return Guard.that(
        slot.device() + " is " + resource,
        "drbdsetup events2 --now %1$s | grep -F 'device name:%1$s volume:0 minor:%2$d '"
            .formatted(resource, slot.minor()));
  }

  /** The configuration as drbdadm reads it names this device. */
  public Guard isReadAsMeant() {
    return Guard.that(
        "drbdadm resolves " + resource + " to " + slot.device() + " on this node",
        "[ \"$(drbdadm sh-dev %s)\" = %s ]".formatted(resource, slot.device()));
  }

  /** The backing disk that drbdadm would write to is the given disk, after resolving links. */
  public Guard isBackedBy(DevicePath disk) {
    return Guard.that(
        disk + " is the backing disk of " + resource,
        "[ \"$(readlink -f \"$(drbdadm sh-ll-dev %s)\")\" = \"$(readlink -f %s)\" ]"
            .formatted(resource, disk));
  }

  /** The device's line in /proc/drbd matches this shell pattern. */
  private Guard inState(String what, String pattern) {
    return Guard.that(
        what,
        """
        state=$(sed -n 's/^ *%d: //p' /proc/drbd)
        case $state in %s) ;; *) echo "state: ${state:-not configured}"; exit 1 ;; esac"""
            .formatted(slot.minor(), pattern));
  }

  public Guard isUp() {
    return inState("the resource is configured", "*' ro:'*");
  }

  public Guard isConnected() {
    return inState("both nodes are connected", "*' ro:'*/Primary' ds:'*|*' ro:'*/Secondary' ds:'*");
  }

  public Guard isDisklessWithGoodPeer() {
    return inState(
        "the resource is diskless here, and the peer's replica is up to date",
        "*' ds:Diskless/UpToDate '*");
  }

  public Guard isUpToDateHere() {
    return inState("the local replica is up to date", "*' ds:UpToDate/'*");
  }

  /** With a fencing policy, a disk that attaches without its peer is only Consistent. */
  public Guard isNotOutdated() {
    return inState(
        "the local replica is consistent, and not outdated",
        "*' ds:UpToDate/'*|*' ds:Consistent/'*");
  }

  public Guard isNotSuspended() {
    return inState("I/O is not suspended", "*' ds:'*' r'?????*");
  }

  /** The replica is consistent, even if outdated: DRBD resyncs from no other source. */
  public Guard isWholeHere() {
    return inState(
        "the local replica is consistent",
        "*' ds:UpToDate/'*|*' ds:Consistent/'*|*' ds:Outdated/'*");
  }

  public Guard isUpToDateOnBoth() {
    return inState("both replicas are up to date", "'cs:Connected '*' ds:UpToDate/UpToDate '*");
  }

  /** The peer is connected and secondary. */
  public Guard isPeerSecondary() {
    return inState("the peer is connected and secondary", "*' ro:'*/Secondary' ds:'*");
  }

  /**
   * Beside a diskless peer, DRBD calls a stale replica UpToDate too (drbd_state.c, sanitize_state).
   */
  public Guard hasPeerWithDisk() {
    return inState(
        "the peer has its disk, which may be the newer one",
        "*'/UpToDate '*|*'/Inconsistent '*|*'/Consistent '*|*'/Outdated '*");
  }

  public Guard isPeerPrimary() {
    return inState("the peer is primary", "*' ro:'*/Primary' ds:'*");
  }

  /** The replica still has the data generation that was shown to the operator. */
  public Guard holdsGeneration(String generation) {
    // the lowest bit only records the primary role
    return Guard.that(
        "the replica has not changed since it was shown",
        """
        ids=$(drbdadm get-gi %s/0)
        case $ids in %s[%s]:*) ;; *) echo "generation identifiers: $ids"; exit 1 ;; esac"""
            .formatted(
                resource,
                generation.substring(0, generation.length() - 1),
                lastDigits(generation)));
  }

  private static String lastDigits(String generation) {
    int digit = Character.digit(generation.charAt(generation.length() - 1), 16);
    return "%X%X".formatted(digit & ~1, digit | 1);
  }

  /**
   * The last online verification ran to its end. A lost connection aborts it, nothing restarts it,
   * and the resulting state looks the same. So this reads the kernel's ring buffer, which has the
   * message at once (drbd_worker.c, {@code drbd_resync_finished}; drbd_state.c).
   */
  public Guard isCompared() {
    return Guard.that(
        "all blocks were verified",
        """
        %s
        case $verified in
          'done '*) ;;
          'cut '*)
            set -- $verified
            echo "online verify was aborted at sector $2 of $(cat /sys/block/drbd%d/size), for example by a lost connection."
            echo "$3 KiB were out of sync up to that sector; if a node is primary, they are resynced when the nodes reconnect."
            echo 'The remaining blocks were not verified: run the verify again.'
            exit 1 ;;
          *) echo 'the kernel log does not show that online verify finished: run the verify again'; exit 1 ;;
        esac"""
            .formatted(lastVerify(), slot.minor()));
  }

  /** The verification found no out-of-sync block, including blocks that were resynced since. */
  public Guard hasNoDifference() {
    return Guard.that(
        "no block differs",
        """
        %s
        found=${verified##* }
        differing=$(awk -v minor=%d: '$1 ~ /^[0-9]+:$/ { mine = ($1 == minor) }
          mine && sub(/.* oos:/, "") { print $1 }' /proc/drbd)
        [ "$differing" -ge "${found:-0}" ] || differing=$found
        [ "$differing" = 0 ] || { echo "$differing KiB differ; for the next steps, run: cairn status"; exit 1; }"""
            .formatted(lastVerify(), slot.minor()));
  }

  /**
   * Sets {@code verified} to the outcome, the position and the out-of-sync KiB of the last
   * verification.
   */
  private String lastVerify() {
    return """
        verified=$(dmesg | awk '
          / drbd%1$d: Starting Online Verify from / { end = "open 0"; sectors = 0 }
          / drbd%1$d: Out of sync: / { sub(/.*size=/, ""); sectors += $1 }
          / drbd%1$d: Online Verify reached sector / { end = "cut " $NF }
          / drbd%1$d: Online verify done / { end = "done 0" }
          END { printf "%%s %%.0f", end, sectors / 2 }')"""
        .formatted(slot.minor());
  }

  /** The peer is not connected. */
  public Guard isAlone() {
    return inState("the peer does not answer", "*' ro:'*/Unknown' ds:'*");
  }

  /** The resource file has one host, so DRBD cannot connect. */
  public Guard hasNoPeer() {
    return Guard.that(
        "the resource file names no peer",
        "[ \"$(grep -c '^  on ' %s)\" = 1 ]".formatted(DrbdPaths.resource(resource)));
  }

  /** A waiting resource listens, except for a moment between two attempts to connect. */
  public Guard reachesPeerAt(IpAddress address) {
    return Guard.that(
        "the peer answers at %s, TCP port %d".formatted(address, slot.port()),
        """
        for _ in 1 2 3 4 5; do
          ! timeout 5 bash -c ': < /dev/tcp/%s/%d' || exit 0
          sleep 1
        done
        echo 'check the replication link, and any firewall on it'; exit 1"""
            .formatted(address, slot.port()));
  }

  /** As {@code GenerationIds.hasNeverSynced}. */
  public Guard hasNeverSynced() {
    return Guard.that(
        "no other node has a complete replica",
        """
        ids=$(drbdadm get-gi %s/0 < /dev/null)
        case $ids in *:000000000000000[45]:0000000000000000:*) ;; *) echo "generation identifiers: $ids"; exit 1 ;; esac"""
            .formatted(resource));
  }

  public Guard isPrimary() {
    return inState("the resource is primary here", "*' ro:Primary/'*");
  }

  public Guard hasPrimary() {
    return inState("this node or its peer is primary", "*Primary*");
  }

  public Guard isSecondary() {
    return inState("the resource is secondary here", "*' ro:Secondary/'*");
  }

  /** The resource is secondary or down. */
  public Guard isNotPrimary() {
    return Guard.that(
        "the resource is not primary here",
        "! grep -q '^ *%d: .* ro:Primary/' /proc/drbd".formatted(slot.minor()));
  }

  /** Also holds while the resource is down. */
  public Guard isNotUpToDateHere() {
    return Guard.that(
        "the local replica is not up to date",
        "! grep -q -s '^ *%d: .* ds:UpToDate/' /proc/drbd".formatted(slot.minor()));
  }

  /** Also holds while the resource is down. */
  public Guard seesNoUpToDatePeer() {
    return Guard.that(
        "no up-to-date peer is connected",
        "! grep -q -s '^ *%d: .*/UpToDate ' /proc/drbd".formatted(slot.minor()));
  }

  public Guard isDown() {
    return Guard.that(
        "the resource is not configured",
        """
        [ -e /proc/drbd ] || exit 0
        state=$(sed -n 's/^ *%d: cs://p' /proc/drbd)
        case $state in ''|Unconfigured*) ;; *) echo "connection state: $state"; exit 1 ;; esac"""
            .formatted(slot.minor()));
  }

  /**
   * Neither replica ever held data. The connected state covers the peer too: a new replica that
   * connects to a used one becomes its sync target.
   */
  public Guard isNewOnBoth() {
    return inState(
        "both nodes are connected, secondary, and hold no data",
        "'cs:Connected ro:Secondary/Secondary ds:Inconsistent/Inconsistent '*");
  }

  /** The backing disk has metadata, with or without a history. */
  public Guard hasMetadata() {
    return Guard.that(
        "the backing disk has DRBD metadata",
        "drbdadm get-gi %s/0 < /dev/null > /dev/null".formatted(resource));
  }

  /** The metadata shows that the replica holds data, current or not. */
  public Guard hasHistory() {
    return Guard.that(
        resource + " has metadata with generation identifiers",
        """
        ids=$(drbdadm get-gi %s/0 < /dev/null)
        case $ids in
          0000000000000004:*|0000000000000000:*) echo "generation identifiers: $ids"; exit 1 ;;
          [0-9A-F]*) ;;
          *) echo "no generation identifiers found"; exit 1 ;;
        esac"""
            .formatted(resource));
  }

  /**
   * The disk has no metadata, or freshly created metadata. If drbdmeta cannot read it, nothing at
   * the end of the disk may look like metadata.
   */
  public Guard hasNoHistory(DevicePath disk) {
    return Guard.that(
        resource + " was never primary on " + disk,
        """
        ids=$(drbdadm get-gi %1$s/0 2> /dev/null < /dev/null) || ids=
        case $ids in
          '') found=$(wipefs --no-act --noheadings --output TYPE %2$s)
              case $found in *drbd*) echo 'the DRBD metadata cannot be read'; exit 1 ;; esac ;;
          0000000000000004:0000000000000000:0000000000000000:0000000000000000:*) ;;
          *) echo "generation identifiers: $ids"; exit 1 ;;
        esac"""
            .formatted(resource, disk));
  }

  public Guard isJustCreated() {
    return Guard.that(
        "the metadata was just created",
        """
        ids=$(drbdadm get-gi %s/0)
        case $ids in
          0000000000000004:0000000000000000:0000000000000000:0000000000000000:*) ;;
          *) echo "generation identifiers: $ids"; exit 1 ;;
        esac"""
            .formatted(resource));
  }

  /** The backing disk exists and has the size that the plan saw. */
  public static Guard hasSize(DevicePath disk, Optional<Size> size) {
    String test = "[ -b %1$s ] || { echo '%1$s is not a block device'; exit 1; }".formatted(disk);
    return size.map(
            seen ->
                Guard.that(
                    disk + " has " + seen.sectors() + " sectors",
                    """
                    %s
                    size=$(blockdev --getsize64 %s)
                    [ "$size" = %d ] || { echo "the disk has $((size / 512)) sectors"; exit 1; }"""
                        .formatted(test, disk, seen.bytes())))
        .orElseGet(() -> Guard.that(disk + " exists", test));
  }

  /** The backing disk has no known signature. */
  public static Guard isWithoutSignature(DevicePath disk) {
    return Guard.that(
        disk + " has no signature",
        """
        found=$(wipefs --no-act --noheadings --output TYPE,UUID,LABEL %s)
        [ -z "$found" ] || { echo "found: $found"; exit 1; }"""
            .formatted(disk));
  }

  /** The disk is not mounted, and no device is built on it or holds it. */
  public static Guard isUnused(DevicePath disk) {
    return Guard.that(
        disk + " is not in use",
        """
        used=$(lsblk --noheadings --raw --output NAME,MOUNTPOINTS %1$s | sed '1s/^[^ ]* *//')
        held=$(ls "/sys/class/block/$(basename "$(readlink -f %1$s)")/holders")
        [ -z "$used$held" ] || { echo "in use by: $used $held"; exit 1; }"""
            .formatted(disk));
  }

  /** The node runs the module that the configuration is written for. */
  public static Guard isEight() {
    return Guard.that(
        "this kernel's DRBD module is version 8.4",
        """
        version=$(cat /sys/module/drbd/version 2>/dev/null || modinfo --field version drbd)
        case $version in 8.4.*) ;; *) echo "module version: ${version:-not installed}"; exit 1 ;; esac""");
  }

  /** The file exists and is not empty. */
  public static Guard isWritten(String path) {
    return Guard.that(path + " exists", "[ -s " + Shell.quote(path) + " ]");
  }
}
