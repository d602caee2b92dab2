package io.cairn.app.session;

import io.cairn.contract.Engines;
import io.cairn.engine.address.AddressEngine;
import io.cairn.engine.backup.BackupEngine;
import io.cairn.engine.compose.ComposeEngine;
import io.cairn.engine.disk.DiskEngine;
import io.cairn.engine.disk.ExistingPartitions;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.export.ExportEngine;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.engine.firewall.FirewallEngine;
import io.cairn.engine.gluster.GlusterEngine;
import io.cairn.engine.luks.LuksEngine;
import io.cairn.engine.lvm.ExistingVolumes;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.lxc.LxcEngine;
import io.cairn.engine.machine.VmEngine;
import io.cairn.engine.network.NetworkEngine;
import io.cairn.engine.node.NodeEngine;
import io.cairn.engine.notify.NotifyEngine;
import io.cairn.engine.pacemaker.PacemakerEngine;
import io.cairn.engine.raid.ExistingArrays;
import io.cairn.engine.raid.RaidEngine;
import io.cairn.engine.rehearsal.RehearsalEngine;
import io.cairn.engine.service.ServiceEngine;
import io.cairn.engine.timer.TimerEngine;
import io.cairn.engine.ups.UpsEngine;
import io.cairn.engine.wireguard.WireGuardEngine;
import io.cairn.handover.HandOverEngine;
import io.cairn.operate.UpdateSnapshots;
import io.cairn.protect.CopyEngine;
import io.cairn.protect.ProtectionEngine;
import java.util.List;

/** The list of all engines. */
public final class AllEngines {
  private AllEngines() {}

  public static Engines build() {
    return new Engines(
        NodeEngine.before(
            List.of(
                new NetworkEngine(),
                new FirewallEngine(),
                new WireGuardEngine(),
                new ExistingPartitions(),
                new ExistingArrays(),
                new ExistingVolumes(),
                new DiskEngine(),
                new RaidEngine(),
                new LuksEngine(),
                new LvmEngine(),
                new DrbdEngine(),
                new FileSystemEngine(),
                new LxcEngine(),
                new VmEngine(),
                new AddressEngine(),
                new GlusterEngine(),
                new ServiceEngine(),
                new ComposeEngine(UpdateSnapshots::of),
                new ExportEngine(),
                new TimerEngine(),
                new PacemakerEngine(),
                new BackupEngine(),
                new RehearsalEngine(),
                new NotifyEngine(),
                new UpsEngine(),
                new ProtectionEngine(),
                new CopyEngine(),
                new HandOverEngine())));
  }
}
