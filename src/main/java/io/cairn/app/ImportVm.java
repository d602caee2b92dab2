package io.cairn.app;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.file.NameLookup;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.edit.LayerEdit;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Mobility;
import io.cairn.graph.ThinPool;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.SshTarget;
import io.cairn.host.Host;
import io.cairn.proposal.VmProposal;
import io.cairn.proposal.foreign.ForeignVm;
import io.cairn.shell.Printable;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code cairn import vm}: adds the entry of an exported VM to the cluster file. It changes nothing
 * on the nodes.
 *
 * @param over the volume group or thin pool; needed unless the file has only one
 * @param networks those of the VM's NICs, in their order
 */
public record ImportVm(
    Invocation invocation, Optional<String> name, Optional<String> over, List<String> networks) {
  /** Where the entry expects the files that are still on this computer. */
  private static final String ON_NODE = "/srv/import/";

  private static final Pattern REMOTE = Pattern.compile("(?s)([^/:]+):(/.*)");

  public ImportVm {
    networks = List.copyOf(networks);
  }

  /**
   * Imports the VM.
   *
   * @param source a path on this computer, or {@code NODE:PATH}
   */
  public void run(String source, boolean isDryRun) {
    ClusterFile file = invocation.parse();
    Layer storage = storage(file.cluster());
    Matcher remote = REMOTE.matcher(source);
    if (!remote.matches()) {
      importLocal(VmSource.local(source), file.cluster(), storage, isDryRun);
      return;
    }
    try (Session session = invocation.reading(file)) {
      NodeName node = session.node(remote.group(1));
      try (Host host = session.another(node)) {
        VmSource.Contents contents = VmSource.on(host, remote.group(2)).read();
        declare(
            propose(contents, contents.disks(), file.cluster(), storage, node),
            file.cluster(),
            isDryRun);
      }
    }
    sayNextStep(isDryRun);
  }

  private void importLocal(VmSource source, Cluster cluster, Layer storage, boolean isDryRun) {
    VmSource.Contents contents = source.read();
    NodeName node = cluster.nodesOf(storage).getFirst();
    String directory = ON_NODE + nameOf(contents.vm()) + "/";
    List<VmProposal.Disk> disks =
        contents.disks().stream()
            .map(
                disk ->
                    new VmProposal.Disk(
                        disk.image()
                            .map(image -> directory + image.substring(source.directory().length())),
                        disk.format(),
                        disk.size()))
            .toList();
    declare(propose(contents, disks, cluster, storage, node), cluster, isDryRun);
    // a descriptor, and also a VMDK or a snapshot, needs other files of its directory
    boolean isAlone = source.path().matches("(?i).*\\.(ova|vhdx)");
    SshTarget target = cluster.node(node).ssh();
    say(
        "Copy the %s to %s:"
            .formatted(isAlone ? "file" : "file, and those that belong to it,", node));
    say("  ssh ssh://%s mkdir -p %s".formatted(target, directory));
    say(
        "  scp %s scp://%s/%s"
            .formatted(Shell.quote(Printable.line(source.path())), target, directory));
    sayNextStep(isDryRun);
  }

  private VmProposal propose(
      VmSource.Contents contents,
      List<VmProposal.Disk> disks,
      Cluster cluster,
      Layer storage,
      NodeName node) {
    return new VmProposal(
        nameOf(contents.vm()),
        contents.vm(),
        disks,
        contents.hints(),
        storage.name().text(),
        networks(contents.vm(), cluster),
        node);
  }

  private String nameOf(ForeignVm vm) {
    return NameLookup.newLayer(name.orElseGet(() -> VmProposal.nameFor(vm))).text();
  }

  private void declare(VmProposal proposal, Cluster cluster, boolean isDryRun) {
    if (cluster.layers().containsKey(new LayerName(proposal.name()))) {
      throw UserException.refused(
          "the file has a layer " + proposal.name() + " already.", "Name the VM with --name.");
    }
    proposal.lines().forEach(line -> say("  " + line));
    list("Guessed; correct the entry if it is wrong:", proposal.guesses());
    list("Not carried over:", proposal.left());
    say("");
    ClusterSource file = invocation.source();
    String text =
        LayerEdit.appended(file.text(), proposal.lines())
            .orElseThrow(
                () ->
                    UserException.refused(
                        "the layers in " + file.path() + " are not on lines of their own.",
                        "Add the entry by hand."));
    file.parse(text);
    if (!isDryRun) {
      file.replace("import", text);
      say("Added %s to %s.".formatted(proposal.name(), file.path()));
    }
  }

  private void sayNextStep(boolean isDryRun) {
    say(
        isDryRun
            ? "The cluster file was not changed."
            : "Shut the original VM down, because the copy has its addresses. Then run 'cairn apply'.");
  }

  private void list(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      say("\n" + title);
      lines.forEach(line -> say("  " + line));
    }
  }

  private void say(String line) {
    invocation.reporter().say(line);
  }

  /** A volume group with a thin pool has little space of its own. */
  private Layer storage(Cluster cluster) {
    if (over.isPresent()) {
      return NameLookup.layer(cluster, over.get());
    }
    List<Layer> candidates =
        cluster.bottomUp().stream()
            .filter(
                layer ->
                    layer instanceof ThinPool
                        || (layer instanceof VolumeGroup
                            && cluster.above(layer).stream().noneMatch(ThinPool.class::isInstance)))
            .filter(
                layer ->
                    cluster.mobility(layer) instanceof Mobility.Fixed
                        && cluster.nodesOf(layer).size() > 1)
            .toList();
    if (candidates.size() != 1) {
      throw UserException.refused(
          candidates.isEmpty()
              ? "the VM needs a volume group or a thin pool on two nodes, and the file has none."
              : "the VM could be stored in any of "
                  + candidates.stream().map(Layer::name).toList()
                  + ".",
          "Name one with --over.");
    }
    return candidates.getFirst();
  }

  private List<String> networks(ForeignVm vm, Cluster cluster) {
    if (!networks.isEmpty() || vm.nics().isEmpty()) {
      return networks;
    }
    List<String> bridged =
        cluster.networks().values().stream()
            .filter(network -> network.bridge().isPresent())
            .map(network -> network.name().text())
            .toList();
    if (bridged.size() > 1) {
      throw UserException.refused(
          "the VM could be attached to any of " + bridged + ".",
          "Give --network once for each of its NICs.");
    }
    return bridged;
  }
}
