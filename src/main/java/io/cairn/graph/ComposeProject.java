package io.cairn.graph;

import java.util.List;

/**
 * A Compose file with the files that it refers to, as read on the workstation.
 *
 * @param files the Compose file first, then the others in the order of their paths
 * @param images the images of the enabled services, except for those that are built
 */
public record ComposeProject(List<Member> files, List<String> images, List<Published> ports) {
  public ComposeProject {
    files = List.copyOf(files);
    images = List.copyOf(images);
    ports = List.copyOf(ports);
  }

  /**
   * One file, which may contain secrets.
   *
   * @param path relative to the Compose file's directory and normalized, without {@code ..},
   *     backslashes and control characters
   */
  public record Member(String path, boolean isExecutable, String base64) {
    @Override
    public String toString() {
      return path;
    }
  }

  /** A published port or range of ports; on the node's loopback address, or for the clients. */
  public record Published(int first, int last, boolean isUdp, boolean isLoopback) {
    public boolean hasTcp(int port) {
      return !isUdp && first <= port && port <= last;
    }
  }
}
