package io.cairn.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.session.AppContext;
import io.cairn.app.session.Invocation;
import io.cairn.contract.Engines;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.graph.name.LayerName;
import io.cairn.host.SshHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The reloading of files between surveys, of a node that is never reached. */
@Timeout(60)
public class WatchClusterTest {
  private static final String CLUSTER =
      """
      cluster: proxy
      nodes:
        web1: { ssh: root@10.1.0.5 }
      layers:
        nginx:
          type: service
          nodes: [web1]
          unit: nginx.service
          packages: [nginx]
          files:
            /etc/nginx/conf.d/site.conf: { from: site.conf }
      """;

  /** The surveys of that cluster file, with the test's own engines and hosts. */
  public static WatchCluster watch(Path file, Engines engines, AppContext.Connector hosts) {
    ScriptedOperator operator = new ScriptedOperator();
    return new WatchCluster(
        new Invocation(
            new AppContext(engines, (_, _) -> hosts),
            operator.frontend(),
            new ClusterSource(file, operator),
            AppContext.Place.SERVERS,
            /* yes= */ false));
  }

  private static Optional<String> declaredText(WatchCluster watch) throws InterruptedException {
    Cluster cluster = watch.next().context().cluster();
    return ((Service) cluster.layer(new LayerName("nginx"))).files().getFirst().text();
  }

  @Test
  void followsTheFilesThatTheClusterFileNames(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), CLUSTER);
    Path site = Files.writeString(folder.resolve("site.conf"), "listen 80;\n");
    AppContext.Connector dead =
        (node, lock) ->
            new SshHost(
                node.name(),
                () -> {
                  throw new IOException("No route to host");
                },
                lock);
    try (WatchCluster watch = watch(file, new Engines(List.of()), dead)) {
      assertThat(declaredText(watch)).contains("listen 80;\n");
      assertThat(watch.next().context().cluster()).isSameAs(watch.next().context().cluster());

      Files.writeString(site, "listen 81;\n");
      assertThat(declaredText(watch)).contains("listen 81;\n");
    }
  }
}
