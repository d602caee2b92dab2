package io.cairn.engine.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.graph.Cluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ForeignSambaTest {
  @Test
  void findsUsesThatAreNoSectionOfSmbConf(@TempDir Path directory) {
    Cluster cluster = FileServer.of(FileServer.DOCS).stack().context().cluster();
    // the lines are those of testparm 4.17
    String script =
        """
  testparm() { cat /tmp/settings; }
  look() { %s
  }
  set +e
  printf '[global]\\n\\tusershare allow guests = Yes\\n[homes]\\n' > /tmp/settings
  mkdir -p /var/lib/samba/usershares; look; echo unused
  printf '\\t%%s\\n' 'passdb backend = ldapsam' 'realm = A.ORG' 'registry shares = Yes' 'security = DOMAIN' 'wins support = Yes' >> /tmp/settings
  touch /var/lib/samba/usershares/scans; look
  """
            .formatted(ExportServer.all(cluster).getFirst().protocol().foreignExports());
    assertThat(new ScratchRoot(directory).run(script).lines())
        .containsExactly(
            "unused",
            "passdb backend = ldapsam",
            "realm = A.ORG",
            "registry shares = Yes",
            "security = DOMAIN",
            "wins support = Yes",
            "the user share scans");
  }
}
