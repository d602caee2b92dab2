package io.cairn.engine.raid;

import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.CreationMarker;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * The removal of the superblocks from an array's members, under a marker on the node. {@code mdadm
 * --zero-superblock} leaves the bitmap, which without the marker would look like user data after an
 * interruption.
 */
record SuperblockWipe(RaidView view) {
  /** The members with a superblock of the array, or with the remains of an interrupted wipe. */
  List<RaidView.Member> members() {
    List<RaidView.Member> members = new ArrayList<>(view.carriers());
    members.addAll(view.halfWiped());
    return members;
  }

  private CreationMarker note() {
    return RaidProbes.wiping(view.layer());
  }

  /** Writes the marker, before anything is wiped. */
  Command begin() {
    return note().begin(members().stream().map(RaidView.Member::path).toList());
  }

  /** Removes the marker, once the start of each member is zeroed. */
  Command end() {
    return note().end();
  }

  /** Removes one member's superblock, if it has one; the member's start must be zeroed next. */
  List<Command> of(RaidView.Member member, Step.Builder step) {
    RaidGuards guards = new RaidGuards(view);
    step.check(BlankDevice.isBlank(member.path()));
    if (member.content() instanceof MemberContent.Superblock(_, var uuid)) {
      step.guard(guards.belongsTo(member.path(), uuid));
      return List.of(RaidCommands.zeroSuperblock(member.path()));
    }
    step.guard(guards.wasBeingWiped(member.path()))
        .guard(Guard.isClosed(member.path()))
        .guard(BlankDevice.isBlank(member.path()));
    return List.of();
  }
}
