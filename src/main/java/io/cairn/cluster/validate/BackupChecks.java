package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.BackupGrammar;
import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.policy.SftpRepository;
import java.util.List;
import java.util.stream.Stream;

/**
 * The backup checks: the repository is outside the data that it protects, and each retention period
 * is set once.
 */
record BackupChecks(Draft draft, DraftStack stack, Problems problems) {
  void run() {
    draft.file().fields("backup").ifPresent(this::check);
  }

  /** Reports the warnings; only for a file without errors. */
  void advise(Value.Fields backup) {
    stack.bottomUp().stream()
        .filter(name -> Draft.type(draft.layer(name)).offers() == ProvidedKind.MACHINE)
        .filter(name -> !isDenied(name))
        .forEach(this::separateDisks);
    stack.bottomUp().stream()
        .filter(
            name ->
                Draft.type(draft.layer(name)).offers() == ProvidedKind.SHARED && !isLeftOut(name))
        .filter(name -> !holds(name, FieldValues.text(backup, "to")))
        .forEach(
            name ->
                problems.add(
                    problems
                        .at(ProblemCode.LIVE_BACKUP, draft.layer(name).at())
                        .saw("'" + name + "', which several nodes write to", "")
                        .because(
                            "Each file is read as it is at that moment: files that belong together, as those of a database, may not match after a restore.")
                        .correct(
                            "create a dump first, with 'before-backup'; or set 'backup: false'")));
  }

  private void separateDisks(String vm) {
    Value.Fields layer = draft.layer(vm);
    List<String> disks =
        layer.value("over").filter(Value.Words.class::isInstance).stream()
            .flatMap(over -> Draft.words(over).stream())
            .map(Value.Word::text)
            .filter(disk -> !isLeftOut(disk))
            .toList();
    if (disks.size() > 1 && !FieldValues.isSet(layer, "dedicated")) {
      problems.add(
          problems
              .at(ProblemCode.VM_DISKS_BACKUP, layer.spot("over"))
              .saw("'%s' with the disks %s".formatted(vm, String.join(", ", disks)), "")
              .because(
                  "Each disk is backed up from a snapshot of its own, at another moment. Data that spans disks, such as a volume group in the guest or a database with a separate log, may not be restorable.")
              .correct("keep such data on one disk, or dump it in the guest"));
    }
  }

  private boolean holds(String layer, String path) {
    return (path + "/").startsWith(FieldValues.text(draft.layer(layer), "mount") + "/");
  }

  private void check(Value.Fields backup) {
    backup.fields("keep").ifPresent(this::onceEach);
    stack.bottomUp().stream()
        .filter(name -> Draft.type(draft.layer(name)).word().equals("service"))
        .flatMap(name -> Draft.over(draft.layer(name)).stream())
        .forEach(this::noRawVolume);
    backup
        .word("to")
        .ifPresent(
            to -> {
              List<String> saved =
                  stack.bottomUp().stream()
                      .filter(name -> draft.layer(name).word("mount").isPresent())
                      .filter(name -> !isLeftOut(name))
                      .toList();
              saved.forEach(name -> notInside(to, name));
              onlyFor(backup, "host-key", "sftp:");
              onlyFor(backup, "ca", "rest:https:", "s3:https:");
              SftpRepository.parse(to.text())
                  .ifPresent(server -> notOnNode(to, server.host(), saved));
            });
  }

  /** A key that verifies nothing must not look as if it did. */
  private void onlyFor(Value.Fields backup, String key, String... kinds) {
    String to = FieldValues.text(backup, "to");
    if (backup.value(key).isPresent() && Stream.of(kinds).noneMatch(to::startsWith)) {
      problems.add(
          problems
              .at(ProblemCode.IMPOSSIBLE, backup.spot(key))
              .saw(
                  "'" + key + "' with " + Problems.quote(to),
                  "a repository that begins with " + Problems.anyOf(List.of(kinds))));
    }
  }

  private void onceEach(Value.Fields keep) {
    BackupGrammar.RESTIC_NAMES.forEach(
        (own, restic) -> {
          if (!keep.omits(own) && !keep.omits(restic)) {
            problems.add(
                problems
                    .at(ProblemCode.IMPOSSIBLE, keep.spot(restic))
                    .saw("both '%s' and '%s'".formatted(own, restic), "one of them")
                    .because("They are two names for the same setting."));
          }
        });
  }

  /** A restore would have to stop the service before it writes over the volume. */
  private void noRawVolume(Value.Word over) {
    Value.Fields below = draft.layers().get(over.text());
    if (below != null
        && List.of(ProvidedKind.VOLUME, ProvidedKind.THIN).contains(Draft.type(below).offers())
        && !isLeftOut(over.text())) {
      problems.add(
          problems
              .at(ProblemCode.WRONG_BACKING, over.at())
              .saw("a service over the volume '" + over.text() + "', which is to be backed up", "")
              .because("Cairn cannot back up a volume that a service uses as a block device.")
              .correct(
                  "'backup: false' for '" + over.text() + "', and back it up from its clients"));
    }
  }

  private boolean isLeftOut(String name) {
    return isDenied(name) || DraftStack.lower(draft, name).stream().anyMatch(this::isLeftOut);
  }

  private boolean isDenied(String name) {
    return draft
        .layer(name)
        .word("backup")
        .filter(word -> !FieldValues.isTrue(word.text()))
        .isPresent();
  }

  private void notInside(Value.Word to, String name) {
    String mount = FieldValues.text(draft.layer(name), "mount");
    if (!holds(name, to.text())) {
      return;
    }
    // a cluster file system has always been accepted as the directory that all nodes mount
    boolean isShared = Draft.type(draft.layer(name)).offers() == ProvidedKind.SHARED;
    problems.add(
        problems
            .at(isShared ? ProblemCode.BACKUP_BESIDE_DATA : ProblemCode.BACKUP_IN_DATA, to.at())
            .saw(
                "the repository in %s, the mount point of '%s'".formatted(mount, name),
                "a repository outside of the cluster's data")
            .because(
                "The backups would be lost together with that file system"
                    + (isShared ? ", which is itself not backed up." : "."))
            .correct(
                isShared
                    ? ""
                    : "use another server, or 'backup: false' for '%s' if it holds only backups"
                        .formatted(name)));
  }

  private void notOnNode(Value.Word to, String host, List<String> saved) {
    saved.stream()
        .flatMap(name -> stack.nodesOf(name).orElse(List.of()).stream())
        .filter(node -> isHost(node, host))
        .findFirst()
        .ifPresent(
            node ->
                problems.add(
                    problems
                        .at(ProblemCode.BACKUP_BESIDE_DATA, to.at())
                        .saw(
                            "the repository on '" + node + "', which holds data that is backed up",
                            "a server outside of the cluster")
                        .because("The backups would be lost together with that node.")));
  }

  private boolean isHost(String node, String host) {
    Value.Fields fields = draft.nodes().get(node);
    return host.equalsIgnoreCase(node)
        || host.equalsIgnoreCase("localhost")
        || IpAddress.parse(host).filter(draft.addresses(node)::contains).isPresent()
        || (fields != null
            && fields
                .word("ssh")
                .flatMap(ssh -> SshTarget.parse(ssh.text()))
                .filter(ssh -> ssh.port().isEmpty() && ssh.host().equalsIgnoreCase(host))
                .isPresent());
  }
}
