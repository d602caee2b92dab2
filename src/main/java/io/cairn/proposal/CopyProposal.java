package io.cairn.proposal;

import io.cairn.engine.lvm.state.Vg;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.foreign.ForeignServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The proposal that copies directories of the first server to new file systems. Several share one
 * DRBD resource, which keeps the order of their writes.
 *
 * @param hasMetadata whether the operator has named a device for external metadata
 */
record CopyProposal(ServerPair pair, List<String> paths, boolean hasMetadata)
    implements PairProposal {
  private static final long MIB = 1 << 20;

  /** mke2fs.conf(5), inode_ratio */
  private static final long BYTES_PER_INODE = 16 << 10;

  /** A directory, and the size of a file system that it would fill with blocks or inodes. */
  private record Directory(String path, long bytes) {
    static Directory parse(String line) {
      String[] words = line.split(" ");
      return new Directory(
          words[0], Math.max(number(words, 1), number(words, 2) * BYTES_PER_INODE));
    }

    /** Btrfs counts no inodes. */
    private static long number(String[] words, int index) {
      return index < words.length && words[index].matches("\\d{1,17}")
          ? Long.parseLong(words[index])
          : 0;
    }

    Size ample() {
      return Extents.holding(new Size(Math.max(2 * bytes, 1024 * MIB))).size();
    }

    Size least() {
      return Extents.holding(new Size(bytes + bytes / 4 + 128 * MIB)).size();
    }
  }

  private MountInspection inspection() {
    return new MountInspection(paths.getFirst(), pair.first().facts());
  }

  private List<Directory> directories() {
    return inspection().values("directory").stream().map(Directory::parse).toList();
  }

  @Override
  public List<String> obstacles() {
    List<String> found = new ArrayList<>(inspection().obstacles());
    if (!found.isEmpty()) {
      return found;
    }
    if (hasMetadata) {
      found.add("a directory is copied to a new volume, and needs no --metadata");
    }
    Size least = disk(Directory::least);
    servers()
        .filter(server -> group(server, least).isEmpty())
        .forEach(server -> found.add(ServerPair.lacksGroup(server, least, "data")));
    found.addAll(pair.obstacles(inspection()));
    return found;
  }

  private Stream<ForeignServer> servers() {
    return Stream.of(pair.first(), pair.second());
  }

  private static Optional<String> group(ForeignServer server, Size free) {
    return ServerPair.groupsWith(free, server).findFirst();
  }

  /** A volume group over DRBD needs an extent for its metadata, and a LUKS header four. */
  private Size disk(Function<Directory, Size> size) {
    long sum = directories().stream().map(size).mapToLong(Size::bytes).sum();
    return ProtectionProposal.withMetadata(
        new Size(sum + (paths.size() > 1 ? 5 * Extents.SIZE.bytes() : 0)));
  }

  @Override
  public String text(String cluster) {
    Function<Directory, Size> size =
        servers()
                .allMatch(server -> group(server, withSnapshot(disk(Directory::ample))).isPresent())
            ? Directory::ample
            : Directory::least;
    FileDraft draft = pair.draft();
    String disks = disks(draft, disk(size));
    String resource = draft.name("r0");
    draft.layers.add(
        resource,
        "the files are copied from the preferred node",
        "type: drbd",
        "over: " + disks,
        "prefer: " + pair.first().name());
    List<String> fileSystems =
        paths.size() == 1
            ? List.of(fileSystem(draft, resource + "-data", resource, paths.getFirst()))
            : volumes(draft, resource, size);
    new ServiceLayers(inspection(), pair.second().name())
        .add(draft, fileSystems.size() == 1 ? fileSystems.getFirst() : fileSystems.toString());
    if (paths.size() == 1) {
      RehearsalOffer.describeForLater(
          draft.layers,
          disk(size),
          servers().allMatch(server -> group(server, withSnapshot(disk(size))).isPresent()));
    }
    return ServerPair.text(draft, cluster, resource);
  }

  /** Several directories get a volume group over DRBD, which cannot be rehearsed. */
  private Size withSnapshot(Size disk) {
    return paths.size() == 1 ? RehearsalOffer.withRoom(disk) : disk;
  }

  private String disks(FileDraft draft, Size size) {
    List<String> groups =
        servers()
            .map(
                server ->
                    group(server, withSnapshot(size)).or(() -> group(server, size)).orElseThrow())
            .toList();
    servers().forEach(server -> claimNames(draft, server, groups));
    String why = "room for the files, and for their growth";
    String name = draft.name("r0-disk");
    if (groups.getFirst().equals(groups.getLast())) {
      ServerPair.group(draft, groups.getFirst(), "");
      ServerPair.lv(draft, groups.getFirst(), name, size, why);
      return name;
    }
    String other = draft.name("r0-disk");
    ServerPair.group(draft, groups.getFirst(), "nodes: [" + pair.first().name() + "]");
    ServerPair.group(draft, groups.getLast(), "nodes: [" + pair.second().name() + "]");
    ServerPair.lv(draft, groups.getFirst(), name, size, why);
    ServerPair.lv(draft, groups.getLast(), other, size, why);
    return pair.perNode(name, other);
  }

  private static void claimNames(FileDraft draft, ForeignServer server, List<String> groups) {
    server.lvm().groups().found().stream()
        .flatMap(List::stream)
        .map(Vg::name)
        .forEach(draft::claim);
    groups.forEach(group -> server.volumes(group).forEach(volume -> draft.claim(volume.name())));
  }

  private List<String> volumes(FileDraft draft, String resource, Function<Directory, Size> size) {
    String group = draft.name(resource + "-vg");
    draft.layers.add(
        group, "one resource keeps the order of all writes", "type: vg", "over: " + resource);
    List<String> fileSystems = new ArrayList<>();
    for (Directory directory : directories()) {
      String name = directory.path().replaceFirst("^/var/", "");
      String volume = draft.name(name + "-lv");
      ServerPair.lv(draft, group, volume, size.apply(directory), "for " + directory.path());
      fileSystems.add(fileSystem(draft, name, volume, directory.path()));
    }
    return fileSystems;
  }

  private static String fileSystem(FileDraft draft, String wish, String over, String path) {
    String name = draft.name(wish);
    draft.layers.add(
        name,
        "gets a copy of the directory, which is kept with the suffix .before-cairn",
        "type: ext4",
        "over: " + over,
        "mount: " + path);
    return name;
  }
}
