package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmType;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The scripts that connect their input and output to a VM; see {@code Host.attach}. */
public record VmConsole(VirtualMachine layer) {
  /** The key that ends virsh's and xl's console: Ctrl+]. */
  public static final int ESCAPE = 0x1d;

  /** The node that runs the VM. The target of a live migration has it paused. */
  public Optional<NodeName> node(Context context) {
    return Stream.<Predicate<VmFacts>>of(VmFacts::isRunning, VmFacts::isUp)
        .flatMap(
            state ->
                context.cluster().nodesOf(layer).stream()
                    .filter(
                        node ->
                            context
                                .facts(node)
                                .filter(facts -> state.test(VmFacts.of(layer, facts)))
                                .isPresent()))
        .findFirst();
  }

  /**
   * Carries VNC; empty under Xen. The running VM may be older than its definition. {@code vcpucount
   * --live} fails with libvirt's message if the VM has stopped.
   */
  public Optional<String> screen() {
    return Optional.of(
            Script.of(
                    """
                    virsh --connect=qemu:///system vcpucount --live -- @name@ > /dev/null || exit
                    display=$(virsh --connect=qemu:///system domdisplay --type vnc -- @name@ 2> /dev/null)
                    case $display in vnc+unix://*) ;; *)
                      echo "@name@ was started without a screen. It gets one with 'cairn apply' and 'cairn restart @name@'." >&2
                      exit 1 ;;
                    esac
                    attached
                    exec socat STDIO "UNIX-CONNECT:${display#vnc+unix://}"
                    """)
                .withShell("name", layer.name())
                .text())
        .filter(_ -> layer.by() == VmType.KVM);
  }

  /**
   * Both tools need a terminal, which script(1) provides. They outlive the end of its input, so
   * they get their escape key then, repeatedly: one that is sent before they read, or together with
   * other keys, is lost (libvirt, tools/virsh-console.c). --force takes the console from an earlier
   * session (virsh(1)).
   */
  public String serial() {
    String console =
        switch (layer.by()) {
          case KVM -> "virsh --quiet --connect=qemu:///system console --force -- " + layer.name();
          case XEN -> "xl console " + layer.name();
        };
    return """
        attached
        { exec 2> /dev/null; cat; while printf '\\%03o'; do sleep 1; done; } | {
          SHELL=/bin/sh script --quiet --flush --return --command %s /dev/null || echo "the console has ended with exit status $?" >&2
          kill $$
        }
        """
        .formatted(ESCAPE, Shell.quote(console));
  }
}
