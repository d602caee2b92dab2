package io.cairn.graph;

import java.util.List;

/**
 * The packages and files that Cairn keeps inside a container.
 *
 * @param packages with the SSH server, if the container has {@code ssh-keys}
 * @param files with {@link #AUTHORIZED_KEYS} likewise
 */
public record ContainerContents(List<String> packages, List<ServiceFile> files) {
  /** For a container that is left as its image made it. */
  public static final ContainerContents NONE = new ContainerContents(List.of(), List.of());

  /** The file that holds the {@code ssh-keys} (sshd_config(5), AuthorizedKeysFile). */
  public static final String AUTHORIZED_KEYS = "/root/.ssh/authorized_keys";

  public ContainerContents {
    packages = List.copyOf(packages);
    files = List.copyOf(files);
  }

  public boolean isEmpty() {
    return equals(NONE);
  }
}
