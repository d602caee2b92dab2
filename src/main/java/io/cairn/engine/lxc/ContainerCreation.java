package io.cairn.engine.lxc;

import io.cairn.contract.step.Command;
import io.cairn.graph.Lxc;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The commands that create a container's root file system under a temporary name, and rename it
 * once it is complete.
 *
 * @param ids the UID range of its files; empty for a privileged container
 */
record ContainerCreation(Lxc layer, ContainerPaths place, Optional<IdRange> ids) {

  List<Command> commands(ContainerImage image) {
    List<Command> commands = new ArrayList<>();
    commands.add(clearAway());
    switch (image) {
      case ContainerImage.Tarball tarball -> {
        commands.add(directory());
        commands.add(emptyRootfs());
        commands.add(unpack(tarball));
      }
      // lxc-create restricts the directory itself: 0770 (lxccontainer.c, do_create_container_dir)
      case ContainerImage.Download download -> commands.add(fetch(download));
    }
    commands.add(new RootfsCustomization(layer, place.unfinished() + "/rootfs", ids).atFirst());
    commands.add(
        Command.script(
            "echo %s > %s"
                .formatted(
                    Shell.quote(layer.image()),
                    Shell.quote(place.unfinished() + "/" + ContainerPaths.ORIGIN))));
    commands.add(finish());
    return List.copyOf(commands);
  }

  /** Removes the remains of an interrupted attempt. */
  Command clearAway() {
    return Command.script(
        "mkdir --parents --mode=0755 -- %s\n".formatted(Shell.quote(place.all()))
            + LxcShell.deleteTree(place, place.unfinished()));
  }

  /** Creates the container's directory under its temporary name. */
  Command directory() {
    return Command.exec(
        "install", "--directory", "--mode=0750", "--group=" + group(), "--", place.unfinished());
  }

  /** Gives the directory of an existing container the permissions of a new one. */
  Command restrict() {
    return place
        .containers()
        .within("chown 0:%2$d ./%1$s; chmod 0750 ./%1$s".formatted(layer.name(), group()));
  }

  /**
   * The group of the container's root, which needs access besides the node's root: LXC switches to
   * its IDs before it mounts the root file system (start.c, do_start).
   */
  private long group() {
    return ids.map(IdRange::start).orElse(0L);
  }

  private Command emptyRootfs() {
    String rootfs = Shell.quote(place.unfinished() + "/rootfs");
    String make =
        place.hasSubvolumes()
            ? "btrfs subvolume create -- " + rootfs + " > /dev/null"
            : "mkdir --mode=0755 -- " + rootfs;
    String own =
        ids.map(range -> "\nchown %1$d:%1$d -- %2$s".formatted(range.start(), rootfs)).orElse("");
    return Command.script(make + own);
  }

  /**
   * Unpacks as the container's root, so that owners and file capabilities are mapped correctly.
   * Device nodes cannot be created that way and are not needed: LXC populates {@code /dev}.
   */
  private Command unpack(ContainerImage.Tarball tarball) {
    List<String> argv = new ArrayList<>(ids.map(IdRange::prefix).orElse(List.of()));
    argv.addAll(List.of("tar", "--extract"));
    tarball.unpacker().ifPresent(argv::add);
    argv.addAll(
        List.of(
            "--file=-",
            "--directory=" + place.unfinished() + "/rootfs",
            "--numeric-owner",
            "--preserve-permissions",
            "--xattrs",
            "--xattrs-include=security.capability",
            // only at the top: a directory named dev elsewhere in the tree is unpacked
            "--anchored",
            "--exclude=./dev/*",
            "--exclude=dev/*"));
    return Command.script(
        "progress %s\n%s < %s"
            .formatted(
                Shell.quote("unpacking " + tarball.path()),
                Shell.join(argv),
                Shell.quote(tarball.path())));
  }

  /** The template runs within the same ID range; its configuration is replaced later. */
  private Command fetch(ContainerImage.Download image) {
    String map = ids.map(IdRange::config).orElse("");
    return Command.script(
        Script.of(
                """
                progress 'fetching @distribution@ @release@ from the image server'
                umask 022
                mkdir --parents -- /run/cairn/lxc
                printf '%s' @idMap@ > /run/cairn/lxc/@name@.create
                lxc-create --lxcpath=@lxcPath@ --name=@temporaryName@ --config=/run/cairn/lxc/@name@.create --bdev=@backingStore@ --template=download -- --dist=@distribution@ --release=@release@ --arch="$(dpkg --print-architecture)\"""")
            .withShell("distribution", image.distribution())
            .withShell("release", image.release())
            .with("idMap", map)
            .withShell("name", layer.name())
            .with("lxcPath", place.all())
            .withShell("temporaryName", place.unfinished().substring(place.all().length() + 1))
            .withShell("backingStore", place.hasSubvolumes() ? "btrfs" : "dir")
            .text());
  }

  /** Syncs the file system, then gives the directory its final name. */
  Command finish() {
    return Command.script(
        "sync --file-system -- %1$s\nmv --no-target-directory -- %1$s %2$s"
            .formatted(Shell.quote(place.unfinished()), Shell.quote(place.home())));
  }
}
