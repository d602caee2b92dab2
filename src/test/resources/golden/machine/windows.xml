<!-- Managed by Cairn. Changes here are overwritten; change the cluster file. -->
<!-- What cloud-init reads: nothing -->
<domain type='kvm'>
  <name>web</name>
  <uuid>4213a1b2-5c3d-4e6f-8a9b-0c1d2e3f4a5b</uuid>
  <description>Defined by Cairn, which defines it anew when the cluster file changes.</description>
  <memory unit='b'>1073741824</memory>
  <vcpu>4</vcpu>
  <os>
    <type arch='x86_64' machine='q35'>hvm</type>
    <loader readonly='yes' secure='yes' type='pflash'>/usr/share/OVMF/OVMF_CODE_4M.secboot.fd</loader>
    <nvram template='/usr/share/OVMF/OVMF_VARS_4M.ms.fd' type='block'><source dev='/dev/mapper/web--vg-web--nvram'/></nvram>
    <boot dev='hd'/>
    <boot dev='cdrom'/>
  </os>
  <features>
    <acpi/>
    <apic/>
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
    <smm state='on'/>
  </features>
  <cpu mode='host-passthrough'>
    <topology sockets='1' cores='4' threads='1'/>
  </cpu>
  <clock offset='localtime'>
    <timer name='rtc' tickpolicy='catchup'/>
    <timer name='pit' tickpolicy='delay'/>
    <timer name='hpet' present='no'/>
    <timer name='hypervclock' present='yes'/>
  </clock>
  <pm>
    <suspend-to-mem enabled='no'/>
    <suspend-to-disk enabled='no'/>
  </pm>
  <devices>
    <disk type='block' device='disk'>
      <driver name='qemu' type='raw' cache='none' io='native' discard='unmap'/>
      <source dev='/dev/mapper/web--vg-web--system'/>
      <target dev='sda' bus='sata'/>
    </disk>
    <disk type='block' device='disk'>
      <driver name='qemu' type='raw' cache='none' io='native' discard='unmap'/>
      <source dev='/dev/mapper/web--vg-web--data'/>
      <target dev='sdc' bus='sata'/>
      <serial>data</serial>
    </disk>
    <disk type='file' device='cdrom'>
      <driver name='qemu' type='raw'/>
      <source file='/srv/Setup &amp; more.ISO' startupPolicy='optional'/>
      <target dev='sdd' bus='sata'/>
      <readonly/>
    </disk>
    <disk type='file' device='cdrom'>
      <driver name='qemu' type='raw'/>
      <source file='/srv/drivers.iso' startupPolicy='optional'/>
      <target dev='sde' bus='sata'/>
      <readonly/>
    </disk>
    <graphics type='vnc'>
      <listen type='socket'/>
    </graphics>
    <video>
      <model type='vga'/>
    </video>
    <input type='tablet' bus='usb'/>
    <interface type='bridge'>
      <mac address='00:15:5d:01:02:03'/>
      <source bridge='br0'/>
      <model type='e1000e'/>
    </interface>
    <?cairn-tpm /dev/mapper/web--vg-web--tpm /var/lib/libvirt/swtpm/4213a1b2-5c3d-4e6f-8a9b-0c1d2e3f4a5b ?>
    <tpm model='tpm-crb'>
      <backend type='emulator' version='2.0' persistent_state='yes'/>
    </tpm>
    <serial type='pty'/>
    <console type='pty'/>
    <channel type='unix'>
      <target type='virtio' name='org.qemu.guest_agent.0'/>
    </channel>
    <rng model='virtio'>
      <backend model='random'>/dev/urandom</backend>
    </rng>
  </devices>
</domain>
