package io.cairn.cli.command;

import io.cairn.app.StartLab;
import io.cairn.app.file.NameLookup;
import io.cairn.app.port.UserException;
import io.cairn.cli.option.ChangeOptions;
import io.cairn.cli.option.FileOption;
import io.cairn.cli.terminal.ExitCode;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.provider.lab.BmcFault;
import io.cairn.provider.lab.DiskHealth;
import io.cairn.provider.lab.Lab;
import io.cairn.provider.lab.LabStatus;
import io.cairn.provider.lab.Power;
import io.cairn.provider.lab.ethernet.LinkState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "lab",
    description = {
      "Runs the cluster in lab VMs on this computer.",
      "The lab VMs have real kernels: use them to rehearse changes and outages."
    },
    footer = {
      "  cairn lab up -f examples/erp.yaml",
      "  cairn status --lab -f examples/erp.yaml",
      "  cairn lab power off node1 -f examples/erp.yaml",
      "  cairn lab down -f examples/erp.yaml"
    },
    synopsisSubcommandLabel = "COMMAND")
public final class LabCommand {
  private static Lab lab(Cluster cluster) {
    return Lab.ofUser(cluster.name(), line -> System.err.println("lab: " + line));
  }

  @Command(
      name = "up",
      description = {
        "Boots a VM for every node, and applies the file to them.",
        "Shows the status at the end."
      },
      footer = {
        "  cairn lab up -f examples/erp.yaml",
        "  cairn lab up --no-apply     only boot them"
      })
  int up(
      @Mixin ChangeOptions options,
      @Option(names = "--no-apply", description = "only boot the VMs") boolean noApply) {
    options.lab = true;
    StartLab lab = new StartLab(options.invocation());
    if (noApply) {
      lab.boot();
      return ExitCode.OK;
    }
    return ExitCode.of(lab.bootAndApply());
  }

  @Command(
      name = "down",
      description = "Stops and removes the lab VMs; the image cache stays.",
      footer = {"  cairn lab down"})
  int down(@Mixin FileOption options) {
    lab(options.source().parse().cluster()).down();
    return ExitCode.OK;
  }

  @Command(
      name = "status",
      description = {
        "Shows which lab VMs run, and how to log in.",
        "Also which links and disks are broken."
      },
      footer = {"  cairn lab status", "  cairn lab status --json"})
  int status(
      @Mixin FileOption options,
      @Option(names = "--json", description = "the same, as JSON") boolean json) {
    LabStatus status = lab(options.source().parse().cluster()).status();
    System.out.print(json ? status.json() : status.text());
    return ExitCode.OK;
  }

  @Command(
      name = "ssh",
      description = "Logs in to a lab VM, or runs a command there.",
      footer = {"  cairn lab ssh node1", "  cairn lab ssh node1 -- drbdadm status"})
  int ssh(
      @Mixin FileOption options,
      @Parameters(index = "0", paramLabel = "NODE", description = "a node of the file") String node,
      @Parameters(
              index = "1..*",
              paramLabel = "COMMAND",
              arity = "0..*",
              description = "a command to run; without it a login shell")
          List<String> command) {
    Cluster cluster = options.source().parse().cluster();
    List<String> argv =
        new ArrayList<>(StartLab.login(lab(cluster), NameLookup.node(cluster, node)));
    argv.addAll(Optional.ofNullable(command).orElse(List.of()));
    try {
      return new ProcessBuilder(argv).inheritIO().start().waitFor();
    } catch (IOException e) {
      throw new UserException("ssh cannot be started: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserException("interrupted", e);
    }
  }

  enum PowerAction {
    ON,
    OFF,
    CYCLE,
    PAUSE,
    RESUME
  }

  @Command(
      name = "power",
      description = "Powers a lab VM off without a shutdown, or on; or pauses it.",
      footer = {"  cairn lab power off node1", "  cairn lab power cycle node2"})
  int power(
      @Mixin FileOption options,
      @Parameters(
              index = "0",
              paramLabel = "on|off|cycle|pause|resume",
              description = "cycle: off, then on; pause: stop its CPU and its watchdog")
          PowerAction action,
      @Parameters(index = "1", paramLabel = "NODE", description = "a node of the file")
          String name) {
    Cluster cluster = options.source().parse().cluster();
    NodeName node = NameLookup.node(cluster, name);
    Lab lab = lab(cluster);
    switch (action) {
      case ON -> lab.power(node, Power.ON);
      case OFF -> lab.power(node, Power.OFF);
      case PAUSE -> lab.pause(node);
      case RESUME -> lab.resume(node);
      case CYCLE -> {
        lab.power(node, Power.OFF);
        lab.power(node, Power.ON);
      }
    }
    return ExitCode.OK;
  }

  @Command(
      name = "replace",
      description = {
        "Replaces a lab VM with a new server.",
        "It has blank disks, a fresh system, a new host key, and the same name and addresses. The old VM's data is lost."
      },
      footer = {
        "  cairn lab replace node2",
        "  cairn apply --lab     rebuilds it from the other replicas"
      })
  int replace(
      @Mixin FileOption options,
      @Parameters(index = "0", paramLabel = "NODE", description = "a node of the file")
          String name) {
    Cluster cluster = options.source().parse().cluster();
    lab(cluster).replace(cluster, NameLookup.node(cluster, name));
    return ExitCode.OK;
  }

  @Command(
      name = "save",
      description = {
        "Saves a checkpoint of the whole lab: memory, disks and links.",
        "The lab goes on running. An earlier checkpoint of that name is replaced; 'lab down' removes them all."
      },
      footer = {"  cairn lab save healthy"})
  int save(
      @Mixin FileOption options,
      @Parameters(index = "0", paramLabel = "NAME", description = "a name for the checkpoint")
          String name) {
    Cluster cluster = options.source().parse().cluster();
    lab(cluster).save(cluster, name);
    System.out.println("Saved. To return to this state: cairn lab restore " + name);
    return ExitCode.OK;
  }

  @Command(
      name = "restore",
      description = {
        "Returns the whole lab to a checkpoint.",
        "Everything that happened in the lab since is discarded, and the clocks are set to the present. The checkpoint stays."
      },
      footer = {"  cairn lab restore healthy"})
  int restore(
      @Mixin FileOption options,
      @Parameters(index = "0", paramLabel = "NAME", description = "as given to 'lab save'")
          String name) {
    Cluster cluster = options.source().parse().cluster();
    lab(cluster).restore(cluster, name);
    System.out.println("The lab is back at the checkpoint " + name + ".");
    return ExitCode.OK;
  }

  @Command(
      name = "fetch",
      description = {
        "Downloads Debian packages for the lab VMs.",
        "Lab VMs reach no mirror. Afterwards, apt finds the packages in file:/usr/share/cairn/mirror."
      },
      footer = {
        "  cairn lab fetch trixie     for 'cairn upgrade --release 13 --lab'",
        "  cairn lab fetch trixie redis-server"
      })
  int fetch(
      @Mixin ChangeOptions options,
      @Parameters(
              index = "0",
              paramLabel = "SUITE",
              description = "as in trixie or trixie-backports")
          String suite,
      @Parameters(
              index = "1..*",
              arity = "0..*",
              paramLabel = "PACKAGE",
              description = "with their dependencies (default: those of a release upgrade)")
          @Nullable List<String> packages) {
    options.lab = true;
    new StartLab(options.invocation()).fetch(suite, packages == null ? List.of() : packages);
    return ExitCode.OK;
  }

  @Command(
      name = "registry",
      description = {
        "Turns the lab's container registry off or on.",
        "A lab with a Compose application has one in place of Docker Hub, with a few stand-in images."
      },
      footer = {"  cairn lab registry off"})
  int registry(
      @Mixin FileOption options,
      @Parameters(index = "0", paramLabel = "on|off", description = "the action") Power wanted) {
    lab(options.source().parse().cluster()).registry(wanted);
    return ExitCode.OK;
  }

  enum LinkAction {
    CUT,
    HEAL,
    DELAY
  }

  @Command(
      name = "link",
      description = {
        "Cuts, repairs or delays the link between two lab VMs.",
        "This affects all their networks, in both directions. A delayed link can also have loss and limited bandwidth, like a WAN link."
      },
      footer = {
        "  cairn lab link cut node1 node2",
        "  cairn lab link delay node1 node2 --ms 20",
        "  cairn lab link delay node1 node2 --ms 40 --loss 0.5 --mbit 10"
      })
  int link(
      @Mixin FileOption options,
      @Parameters(index = "0", paramLabel = "cut|heal|delay", description = "the action")
          LinkAction action,
      @Parameters(index = "1", paramLabel = "NODE", description = "a node of the file") String one,
      @Parameters(index = "2", paramLabel = "NODE", description = "a node of the file")
          String other,
      @Option(
              names = "--ms",
              paramLabel = "MILLISECONDS",
              defaultValue = "50",
              description = "delay in one direction (default: ${DEFAULT-VALUE})")
          int milliseconds,
      @Option(
              names = "--loss",
              paramLabel = "PERCENT",
              defaultValue = "0",
              description = "with delay: the frame loss, in percent")
          double loss,
      @Option(
              names = "--mbit",
              paramLabel = "MEGABITS",
              description =
                  "with delay: the bandwidth in each direction; frames that queue for more than half a second are dropped")
          @Nullable Integer rate) {
    Cluster cluster = options.source().parse().cluster();
    LinkState state =
        switch (action) {
          case CUT -> new LinkState.Cut();
          case HEAL -> new LinkState.Up();
          case DELAY ->
              new LinkState.Slow(
                  Duration.ofMillis(milliseconds),
                  loss,
                  rate == null ? OptionalInt.empty() : OptionalInt.of(rate));
        };
    lab(cluster).link(NameLookup.node(cluster, one), NameLookup.node(cluster, other), state);
    return ExitCode.OK;
  }

  enum BmcAction {
    FAIL,
    REFUSE,
    LIE,
    HEAL
  }

  @Command(
      name = "bmc",
      aliases = "board",
      description = {
        "Breaks or repairs the BMC of a lab VM.",
        "With fail the BMC does not answer, with refuse it rejects every password, with lie it reports that the VM is"
            + " off and switches nothing."
      },
      footer = {"  cairn lab bmc fail node1", "  cairn lab bmc heal node1"})
  int bmc(
      @Mixin FileOption options,
      @Parameters(index = "0", paramLabel = "fail|refuse|lie|heal", description = "the action")
          BmcAction action,
      @Parameters(index = "1", paramLabel = "NODE", description = "a node of the file")
          String node) {
    Cluster cluster = options.source().parse().cluster();
    Set<BmcFault> faults =
        switch (action) {
          case FAIL -> Set.of(BmcFault.BROKEN);
          case REFUSE -> Set.of(BmcFault.REFUSING);
          case LIE -> Set.of(BmcFault.LYING);
          case HEAL -> Set.of();
        };
    lab(cluster).breakBmc(NameLookup.node(cluster, node), faults);
    return ExitCode.OK;
  }

  enum DiskAction {
    FAIL,
    HANG,
    HEAL,
    REPLACE,
    GROW
  }

  @Command(
      name = "disk",
      description = {
        "Breaks, repairs, replaces or grows a disk of a lab VM.",
        "A failed disk answers every request with an I/O error, a replaced one is blank, and a grown one keeps its data.",
        "A hung disk stops answering until it is healed, or its VM is reset."
      },
      footer = {
        "  cairn lab disk fail node1 store1",
        "  cairn lab disk replace node1 store1",
        "  cairn lab disk grow node1 store1 4G     after 'replace': a larger blank one"
      })
  int disk(
      @Mixin FileOption options,
      @Parameters(
              index = "0",
              paramLabel = "fail|hang|heal|replace|grow",
              description = "the action")
          DiskAction action,
      @Parameters(index = "1", paramLabel = "NODE", description = "a node of the file") String node,
      @Parameters(
              index = "2",
              paramLabel = "DISK",
              description = "its name in the lab, as in store1 for virtio-store1")
          String disk,
      @Parameters(
              index = "3",
              arity = "0..1",
              paramLabel = "SIZE",
              description = "with grow: the new size, as in 4G")
          @Nullable String size) {
    Cluster cluster = options.source().parse().cluster();
    if ((action == DiskAction.GROW) != (size != null)) {
      throw new UserException(
          "a size belongs to 'grow', and to nothing else: cairn lab disk grow node1 store1 4G");
    }
    NodeName name = NameLookup.node(cluster, node);
    Lab lab = lab(cluster);
    switch (action) {
      case FAIL -> lab.disk(name, disk, DiskHealth.FAILING);
      case HANG -> lab.hang(name, disk);
      case HEAL -> lab.disk(name, disk, DiskHealth.WORKING);
      case REPLACE -> lab.disk(name, disk, DiskHealth.REPLACED);
      case GROW -> lab.enlarge(name, disk, size(String.valueOf(size)));
    }
    return ExitCode.OK;
  }

  private static Size size(String text) {
    return Size.parse(text)
        .orElseThrow(() -> new UserException("'" + text + "' is not a size: " + Size.RULE));
  }
}
