package io.cairn.engine.network.change;

import io.cairn.contract.step.ManagedFile;
import java.util.SequencedMap;

/**
 * The persistent network configuration of a node: the files of one program, and the commands that
 * make that program apply new ones. A new program gets its own package.
 */
public interface Configuration {
  /** The prefix of a line that Cairn has commented out in a foreign file. */
  String MARK = "#cairn# ";

  /** The program that applies the configuration, as {@link NetworkFacts#foreign} names it. */
  String program();

  /** The contents of the configuration files, by path. */
  SequencedMap<String, String> files();

  /** Whether Cairn alone writes that file. */
  boolean isOwn(String path);

  /** One of the configuration files, as it is written on the node. */
  ManagedFile file(String path, String text);

  /** Whether the configuration mentions that interface. */
  boolean names(String device);

  /**
   * Whether an MTU is declared, and Cairn's own file for the network does not set it. False without
   * such a file: a foreign configuration may set it in ways that Cairn does not read.
   */
  boolean lacksMtu(DesiredNetwork wanted, Link device);

  /** Its bonds and VLANs. */
  LinkFiles links();

  /** The files to write for a network that is as declared but not persistent. */
  Decision persist(Decider asked);

  /** The change for a network that is not as declared. */
  Decision change(Decider asked, Link device);

  /**
   * Whether the change reconfigures that interface, which removes the addresses that no file has.
   */
  default boolean reconfigures(NodeChange change, Link device) {
    return change.up().contains(device.name()) || change.down().contains(device.name());
  }

  /** Shell that runs before the new files of a change are written. */
  String before(NodeChange change);

  /**
   * Shell that runs after the files are written. Calling {@code goes_on} restarts the rollback
   * timer.
   */
  String after(NodeChange change);

  /** Shell that runs after files were written or restored for {@link Adjustment}s alone. */
  default String afterAdjustments() {
    return ":";
  }

  /** Rollback shell that runs before the former files are restored. */
  String takeDown(NodeChange change);

  /**
   * Rollback shell that runs after the former files are restored, and brings up the former network.
   * Sets {@code missing} if an interface does not come up.
   */
  String bringBack(NodeChange change);

  /** Rollback shell for a node that is booting and has no interface up yet. */
  String atBoot();
}
