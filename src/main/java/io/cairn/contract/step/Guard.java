package io.cairn.contract.step;

import io.cairn.graph.Sha256;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Shell;

/**
 * A precondition or postcondition of a step, tested on the node immediately before or after the
 * step acts.
 *
 * @param what a sentence that is true when it holds, as in {@code the disk carries no signature}
 * @param test exits 0 when it holds; its output is shown otherwise
 */
public record Guard(String what, Command test) {
  public Guard {
    what = IpAddress.shortenedIn(what);
  }

  /** A guard tested by a piece of shell. */
  public static Guard that(String what, String script) {
    return new Guard(what, Command.script(script));
  }

  /** The file still has the text that was surveyed, byte for byte. */
  public static Guard unchanged(String path, String surveyed) {
    return hasDigest(path, Sha256.hex(surveyed));
  }

  /** The file still has the SHA-256 digest, in hexadecimal, that was surveyed. */
  public static Guard hasDigest(String path, String sha256) {
    return that(
        path + " is unchanged since the survey",
        "seen=$(sha256sum < %s | cut -d ' ' -f 1)\n[ \"$seen\" = %s ] || { echo 'the file has changed'; exit 1; }"
            .formatted(Shell.quote(path), Shell.quote(sha256)));
  }

  /**
   * No program has the device open for writing. Such a program is invisible to lsblk(8), and does
   * not hold the device exclusively.
   */
  public static Guard isClosed(DevicePath device) {
    return that(
        "no program has " + device + " open for writing",
        """
        kernel=$(readlink -f %s)
        writers=$(find /proc/[0-9]*/fd -maxdepth 1 -lname "$kernel" -perm /u+w -printf '%%h\\n' 2>/dev/null | sort -u)
        for fds in $writers; do
          name=; { read -r name < "${fds%%/fd}/comm"; } 2>/dev/null || continue
          echo "open by $name, ${fds%%/fd}"; exit 1
        done
        ! grep -l -x -F -- "$kernel" /sys/block/loop*/loop/backing_file 2>/dev/null || exit 1"""
            .formatted(Shell.quote(device.text())));
  }

  /** The path is mounted from this device. */
  public static Guard isMounted(String mount, DevicePath device) {
    return that(
        mount + " is mounted from " + device,
        """
        source=$(findmnt --noheadings --nofsroot --first-only --output SOURCE --mountpoint %s)
        [ "$(readlink --canonicalize "$source")" = "$(readlink --canonicalize %s)" ] || { echo "mounted from: $source"; exit 1; }"""
            .formatted(Shell.quote(mount), Shell.quote(device.text())));
  }

  /** The device is that of the replicated resource. */
  public static Guard isDeviceOf(LayerName resource, DevicePath device) {
    return that(
        device + " belongs to resource " + resource,
        "[ \"$(drbdadm sh-dev %s)\" = %s ]"
            .formatted(Shell.quote(resource.text()), Shell.quote(device.text())));
  }

  /** The DRBD resource is primary on the node. */
  public static Guard isPrimary(LayerName resource) {
    // 8.4 prints both roles, as in Primary/Secondary; 9 its own only
    return that(
        resource + " is primary on this node",
        "role=$(drbdadm role %s); [ \"${role%%%%/*}\" = Primary ] || { echo \"$role\"; exit 1; }"
            .formatted(Shell.quote(resource.text())));
  }
}
