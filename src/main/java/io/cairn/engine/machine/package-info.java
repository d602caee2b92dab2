/**
 * Virtual machines: QEMU with KVM, run by libvirt (9.0 of Debian 12, 11.3 of Debian 13), or Xen
 * (4.17 of Debian 12). Their differences are behind {@link io.cairn.engine.machine.Hypervisor}.
 *
 * <pre>
 * /var/lib/cairn/machines/NAME/    on every node that may run it:
 *   domain.xml                     libvirt's definition (formatdomain.html)
 *   meta-data, network-config      for cloud-init inside (its data source NoCloud)
 * /var/lib/libvirt/images/cairn-NAME.iso
 *                                  the two, and user-data with the SSH keys: a second disk of the VM
 * MOUNT/machines/NAME.qcow2        its disk, if the lower layer is a file system
 * /etc/xen/NAME.cfg                Xen's definition, in place of domain.xml
 * cairn-machine-NAME.service       starts and stops it, with machine.sh or xen.sh
 * </pre>
 *
 * <p>Without KVM, QEMU emulates the CPU, which is slow. Debian's packages define a network named
 * default in libvirt and do not start it; Cairn does not use it.
 *
 * <p>A device's content shows whether the image was written completely, because the partition table
 * is written last.
 */
@NullMarked
package io.cairn.engine.machine;

import org.jspecify.annotations.NullMarked;
