package io.cairn.engine.machine;

/**
 * The parts of a domain's definition for a Windows guest. They follow the defaults of virt-manager
 * 5.0 (virtinst/domain/clock.py, features.py and pm.py).
 */
final class WindowsXml {
  /**
   * The Hyper-V features, which need KVM. Without evmcs, avic and frequencies: they depend on the
   * node's CPU and clock, and the VM must also start on the other node.
   */
  static final String HYPERV =
      """
          <hyperv>
            <relaxed state='on'/>
            <vapic state='on'/>
            <spinlocks state='on' retries='8191'/>
            <vpindex state='on'/>
            <runtime state='on'/>
            <synic state='on'/>
            <stimer state='on'/>
            <tlbflush state='on'/>
            <ipi state='on'/>
          </hyperv>
      """;

  private WindowsXml() {}

  /** By default each CPU is a socket, of which Windows Pro uses two (virt-manager's issue 1092). */
  static String topology(int cpus) {
    return "    <topology sockets='1' cores='%d' threads='1'/>\n".formatted(cpus);
  }

  /** Windows keeps local time in the RTC. If it could sleep, the power button might suspend it. */
  static String clock(boolean hasKvm) {
    return """
          <clock offset='localtime'>
            <timer name='rtc' tickpolicy='catchup'/>
            <timer name='pit' tickpolicy='delay'/>
            <timer name='hpet' present='no'/>
        %s  </clock>
          <pm>
            <suspend-to-mem enabled='no'/>
            <suspend-to-disk enabled='no'/>
          </pm>
        """
        .formatted(hasKvm ? "    <timer name='hypervclock' present='yes'/>\n" : "");
  }
}
