package io.cairn.proposal.foreign;

import io.cairn.graph.Layer;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One disk of a container or VM.
 *
 * @param kind {@code container} or {@code VM}
 */
public record GuestDisk(String kind, String guest, boolean startsAtBoot, State state, String path) {
  /** The state of the guest on the surveyed server. */
  public enum State {
    STOPPED,
    RUNNING,
    /** Running as its systemd unit. */
    UNIT
  }

  /** One line of guests-probe.sh. */
  static Optional<GuestDisk> parse(String line) {
    String[] words = line.split(" ", 5);
    return Stream.of(State.values())
        .filter(state -> words.length == 5 && state.name().equals(words[3]))
        .findFirst()
        .map(state -> new GuestDisk(words[0], words[1], words[2].equals("auto"), state, words[4]));
  }

  public boolean isRunning() {
    return state != State.STOPPED;
  }

  /** As in {@code container wiki}. */
  public String title() {
    return kind + " " + guest;
  }

  /** A container as an instance of lxc@.service, which LXC installs; libvirt has no such unit. */
  public Optional<ManagedResource.SystemService> service() {
    return kind.equals("container")
        ? Optional.of(new ManagedResource.SystemService("lxc@" + guest, false, title()))
        : Optional.empty();
  }

  public boolean isDescribedBy(Layer layer) {
    return service().filter(service -> service.isDescribedBy(layer)).isPresent();
  }
}
