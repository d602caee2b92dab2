package io.cairn.contract.step;

import io.cairn.graph.ServiceFile;
import io.cairn.shell.Shell;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Contents of the workstation's files that are never shown, logged or journalled.
 *
 * @param from the file on the workstation, as the cluster file names it
 * @param byHand shell that prints {@code input}, for a runbook
 */
public record Payload(String from, String input, String byHand) {
  /** The text of a secret file, in Base64. */
  public static Payload of(ServiceFile secret) {
    String from = secret.from().orElseThrow();
    byte[] text = secret.text().orElseThrow().getBytes(StandardCharsets.UTF_8);
    return new Payload(from, Base64.getEncoder().encodeToString(text), "base64 < " + word(from));
  }

  /** The shell word for a path on the workstation. */
  public static String word(String path) {
    return path.startsWith("~/") ? "~/" + Shell.quote(path.substring(2)) : Shell.quote(path);
  }

  @Override
  public String toString() {
    return "Payload[" + from + "]";
  }
}
