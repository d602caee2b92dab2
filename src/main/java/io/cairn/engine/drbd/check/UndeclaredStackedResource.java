package io.cairn.engine.drbd.check;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.graph.Drbd;
import io.cairn.graph.Manual;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The check for an undeclared resource stacked on this one, as with a cluster file from before a
 * third replica was added. The declared upper layers would write below the stacked resource, and
 * its replicas would diverge unnoticed.
 */
final class UndeclaredStackedResource {
  private UndeclaredStackedResource() {}

  static Optional<Finding> finding(ResourceView view, Context context) {
    List<String> declared =
        context.cluster().above(view.declared()).stream()
            .filter(Drbd.class::isInstance)
            .map(upper -> upper.name().text())
            .toList();
    String device = view.slot().device().toString();
    for (ResourceView.OnNode on : view.everywhere()) {
      for (ResourceFile file : on.facts().files()) {
        // few files name the device, so only those are parsed into sections
        if (file.effective().contains(device)
            && !file.resources().equals(List.of(view.name().text()))
            && !declared.containsAll(file.resources())
            && isDisk(device, on, file)) {
          return Optional.of(finding(view, on, file));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the device is the backing disk on that node; the file also names the disks of other
   * nodes.
   */
  private static boolean isDisk(String device, ResourceView.OnNode on, ResourceFile file) {
    return Pattern.compile(
            "\\bon\\s+%s\\s*\\{[^}]*\\bdisk\\s+%s\\s*;"
                .formatted(Pattern.quote(on.node().text()), device))
        .matcher(file.effective())
        .find();
  }

  private static Finding finding(ResourceView view, ResourceView.OnNode on, ResourceFile file) {
    String other = String.join(", ", file.resources());
    return Finding.error(Code.DRBD_STACKED_ON_TOP)
        .at(Location.replica(view.name(), on.node()))
        .saw(
            other + " over " + view.slot().device() + ", in " + file.path(),
            "the stack that the file declares")
        .because(
            "The layers that the file declares over %s would write below %s, and its replicas would diverge unnoticed."
                .formatted(view.name(), other),
            "Declare %s in the cluster file again. To remove it, see %s."
                    .formatted(other, Manual.WITHOUT_THIRD_COPY)
                + " Only a resource that was never inserted can be dropped at once. In that case wipefs shows no drbd signature on the primary of %s, and you can delete the resource file on both nodes:\n  wipefs %s\n  rm %s"
                    .formatted(view.name(), view.slot().device(), file.path()));
  }
}
