package io.cairn.app;

import io.cairn.app.port.Duplex;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.engine.machine.VmConsole;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ShellChannel;
import io.cairn.shell.Printable;
import java.io.IOException;
import java.util.function.Function;

/**
 * {@code cairn console}: connects to a VM on the node that runs it. The caller closes the channel.
 */
public record OpenConsole(Invocation invocation, String name) {
  /** The key with which the user leaves the serial console. */
  public static final int ESCAPE = VmConsole.ESCAPE;

  /** A channel to the VM's VNC server. */
  public Duplex screen() {
    return open(
        console ->
            console
                .screen()
                .orElseThrow(
                    () ->
                        new UserException(
                            "a Xen guest has no screen: cairn console %s --serial"
                                .formatted(name))));
  }

  public Duplex serial() {
    return open(VmConsole::serial);
  }

  private Duplex open(Function<VmConsole, String> kind) {
    try (Session session = invocation.reading()) {
      if (!(session.layer(name) instanceof VirtualMachine vm)) {
        throw new UserException(name + " is not a VM. For its log: cairn logs " + name);
      }
      VmConsole console = new VmConsole(vm);
      String script = kind.apply(console);
      NodeName node =
          console
              .node(session.connection().quickSurvey())
              .orElseThrow(
                  () ->
                      new UserException(
                          name + " runs on no node that answers; see 'cairn status'."));
      try (Host host = session.another(node)) {
        ShellChannel channel = host.attach(script);
        return new Duplex(
            channel.fromShell(),
            channel.toShell(),
            () -> Printable.text(channel.lastWords()),
            channel::close);
      } catch (IOException e) {
        throw new UserException(node + ": " + Printable.text(String.valueOf(e.getMessage())), e);
      }
    }
  }
}
