package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.RootDirectory;
import io.cairn.graph.FileSystem;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A qcow2 file that is a VM's disk, allocated as it is written. It is created under another name,
 * and renamed when it is complete.
 *
 * @param below the file system that holds it
 */
record FileDisk(VirtualMachine layer, FileSystem below, NodeName node, Context context)
    implements VmDisk {
  private static RootDirectory directory(FileSystem below) {
    return new RootDirectory(below.mount(), "machines");
  }

  static String path(VirtualMachine layer, FileSystem below) {
    return directory(below).path() + "/" + layer.name() + ".qcow2";
  }

  @Override
  public String path() {
    return path(layer, below);
  }

  private String quoted() {
    return Shell.quote(path());
  }

  /**
   * The probe for the file. It prints {@code there}, {@code absent} or {@code closed}; then {@code
   * readable} if every user can read it, and the output of {@link RootDirectory#probe}.
   */
  static String probe(VirtualMachine layer, FileSystem below) {
    return Script.of(
            """
            mountpoint --quiet -- @mount@ || { echo closed; exit 0; }
            if [ -e @disk@ ]; then echo there; else echo absent; fi
            [ -z "$(find @disk@ -maxdepth 0 -type f -perm /007 2> /dev/null)" ] || ! @isRoots@ || echo readable
            @directory@
            exit 0""")
        .with("mount", below.mount())
        .with("disk", path(layer, below))
        .withShell("isRoots", directory(below).isRoots())
        .withShell("directory", directory(below).probe())
        .text();
  }

  private Stream<String> seen(NodeFacts facts) {
    return facts.reply(VmProbes.file(layer)).map(Reply::out).orElse("").lines();
  }

  @Override
  public VmDiskContent content(NodeFacts facts) {
    return switch (seen(facts).findFirst().orElse("")) {
      case "there" -> new VmDiskContent.Whole();
      case "absent" -> new VmDiskContent.Blank();
      default -> new VmDiskContent.Unknown("is on a file system that is not mounted yet");
    };
  }

  /** Keeps the owner: libvirt gives the file to QEMU's user while the VM runs (qemu.conf). */
  @Override
  public Optional<Command> restrict(NodeFacts facts) {
    return seen(facts).anyMatch("readable"::equals)
        ? Optional.of(directory(below).within("chmod 0600 ./" + layer.name() + ".qcow2"))
        : Optional.empty();
  }

  @Override
  public List<String> writableDirectories(NodeFacts facts) {
    String word = RootDirectory.WRITABLE + " ";
    return seen(facts)
        .filter(line -> line.startsWith(word))
        .map(line -> line.substring(word.length()))
        .toList();
  }

  @Override
  public String source() {
    return """
        <disk type='file' device='disk'>
              <driver name='qemu' type='qcow2' cache='none' io='native' discard='unmap'/>
              <source file='%s'/>"""
        .formatted(path());
  }

  @Override
  public Optional<Size> size() {
    return layer.size();
  }

  @Override
  public String measured() {
    return "echo " + layer.size().map(Size::bytes).orElse(0L);
  }

  @Override
  public String growing() {
    return layer
        .size()
        .map(
            size ->
                """
                has=$(qemu-img info -f qcow2 --output=json -- %1$s | sed -n 's/^    "virtual-size": \\([0-9]*\\).*/\\1/p')
                [ "$has" -ge %2$d ] || qemu-img resize -q -f qcow2 %1$s %2$d
                """
                    .formatted(quoted(), size.bytes()))
        .orElse("");
  }

  @Override
  public List<Guard> isTheOneMeant() {
    return List.of(Guard.isMounted(below.mount(), context.deviceBelow(below, node)));
  }

  @Override
  public Guard isWhole() {
    return Guard.that(path() + " exists", "[ -f " + quoted() + " ]");
  }

  @Override
  public List<Guard> isWritable() {
    return List.of(isGone(), directory(below).guard());
  }

  // no copy-on-write on Btrfs: the file would soon be fragmented, and a block that the VM changes
  // while it is written would not match its checksum (btrfs(5),
  //
  // nodatacow). qemu-img would create the file with mode 0644, and keeps that of an existing one
  @Override
  public List<Command> write() {
    String noCow =
        below.format() == FileSystemFormat.BTRFS
            ? "chattr +C -- " + Shell.quote(directory(below).path()) + "\n"
            : "";
    boolean isEmpty = VmImage.of(layer.image()) instanceof VmImage.Installer;
    return List.of(
        Command.script(
            (isEmpty ? "" : ofImage())
                + Script.of(
                        """
                        mkdir --parents --mode=0711 -- @directory@
                        @noCow@install --mode=0600 --no-target-directory -- /dev/null @disk@.new
                        @fill@sync -- @disk@.new
                        mv --no-target-directory -- @disk@.new @disk@
                        sync -- @directory@""")
                    .with("directory", directory(below).path())
                    .withShell("noCow", noCow)
                    .withShell("disk", quoted())
                    .withShell("fill", isEmpty ? empty() : copy())
                    .text()));
  }

  private String empty() {
    return "qemu-img create -q -f qcow2 -- %s.new %d\n"
        .formatted(quoted(), layer.size().orElseThrow().bytes());
  }

  private String ofImage() {
    return VmImage.FUNCTIONS
        + VmImage.of(layer.image()).open(layer.by())
        + "\n"
        + layer
            .size()
            .map(
                size ->
                    """
                    [ "$size" -le %1$d ] || { echo "$image is a disk of $size bytes, and 'size' says %1$d" >&2; exit 1; }
                    """
                        .formatted(size.bytes()))
            .orElse("");
  }

  private String copy() {
    return "convert_image --image-opts -O qcow2 -- \"$(image_options '')\" %s.new\n"
            .formatted(quoted())
        + layer
            .size()
            .map(
                size -> "qemu-img resize -q -f qcow2 %s.new %d\n".formatted(quoted(), size.bytes()))
            .orElse("");
  }

  @Override
  public List<Guard> isRemovable() {
    return List.of();
  }

  @Override
  public List<Command> remove() {
    return List.of(Command.exec("rm", "--force", "--", path()));
  }

  @Override
  public Guard isGone() {
    return Guard.that(path() + " does not exist", "[ ! -e " + quoted() + " ]");
  }
}
