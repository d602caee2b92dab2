package io.cairn.engine.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.shell.Script;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The part of the CIB update that renames the cluster, with the real crm_attribute. */
final class ClusterNameInCibTest {
  @Test
  void replacesOnlyTheNameOfThePackage(@TempDir Path directory) {
    String update =
        Script.resource(CibUpdate.class, "cib-update.sh")
            .withShell("deletions", "")
            .withShell("simulation", "")
            .with("candidate", "wanted.xml")
            .with("agent", "hold.sh")
            .withShell("nodeCount", 2)
            .text();
    String script =
        """
  mkdir /etc/corosync; printf 'totem {\\n  cluster_name: erp\\n}\\n' > /etc/corosync/corosync.conf
  copy=/tmp/cib.xml; export CIB_file=$copy
  for name in debian mine; do
    cibadmin --empty > $copy; crm_attribute --name cluster-name --update $name
    %s
    crm_attribute --name cluster-name --query --quiet
  done
  """
            .formatted(
                update.substring(
                    update.indexOf("if grep"), update.indexOf("configuration > \"$copy.new\"")));
    assertThat(new ScratchRoot(directory).run(script).lines()).containsExactly("erp", "mine");
  }
}
