package io.cairn.engine.node;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Seen;
import io.cairn.shell.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kernel modules that a node needs, as modinfo(8) sees them for the running kernel.
 *
 * @param available those that can be loaded, or are built in
 * @param missing those that are not installed
 * @param forbidden those that modprobe.d(5) forbids to load
 * @param kernel whether the running kernel's modules are still installed
 */
record KernelModules(
    List<Module> available, List<String> missing, List<String> forbidden, Kernel kernel) {
  KernelModules {
    forbidden = List.copyOf(forbidden);
    available = List.copyOf(available);
    missing = List.copyOf(missing);
  }

  private static final Pattern NOT_FOUND = Pattern.compile("Module (\\S+) not found");

  /** A module that can be loaded, with its version if it reports one. */
  record Module(String name, Optional<String> version) {}

  /** The presence of the running kernel in {@code /lib/modules}. */
  enum Kernel {
    INSTALLED,
    REPLACED
  }

  static Seen<KernelModules> read(NodeFacts facts) {
    Optional<Reply> reply = facts.reply(NodeProbes.MODULES);
    if (reply.isEmpty() || !reply.get().ok()) {
      return new Seen.Unknown<>(reply.map(Reply::err).orElse("not probed").strip());
    }
    List<Module> available = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    List<String> forbidden = new ArrayList<>();
    boolean inFile = false;
    for (String line : reply.get().out().lines().toList()) {
      int colon = line.indexOf(':');
      String value = line.substring(colon + 1).strip();
      Matcher notFound = NOT_FOUND.matcher(line);
      if (notFound.find()) {
        missing.add(notFound.group(1));
      } else if (line.startsWith("install ")) {
        forbidden.add(line.split(" ")[1]);
      } else if (line.startsWith("filename:")) {
        // "(builtin)" has no file; its name is on an earlier line
        inFile = value.startsWith("/");
        if (inFile) {
          available.add(new Module(name(value), Optional.empty()));
        }
      } else if (line.startsWith("version:") && inFile) {
        available.add(new Module(available.removeLast().name(), Optional.of(value)));
      }
    }
    Kernel kernel =
        reply.get().out().startsWith("kernel gone\n") ? Kernel.REPLACED : Kernel.INSTALLED;
    missing.removeIf(facts.system().modules()::containsKey);
    forbidden.removeIf(facts.system().modules()::containsKey);
    return new Seen.Present<>(new KernelModules(available, missing, forbidden, kernel));
  }

  // as in /lib/modules/6.12.57/kernel/drivers/block/drbd/drbd.ko.xz
  private static String name(String file) {
    return file.substring(file.lastIndexOf('/') + 1).replaceAll("\\.ko.*", "").replace('-', '_');
  }

  /** The version of a module that can be loaded. */
  Optional<String> version(String module) {
    return available.stream()
        .filter(m -> m.name().equals(module))
        .findFirst()
        .flatMap(Module::version);
  }
}
