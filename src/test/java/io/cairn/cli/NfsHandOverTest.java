package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cluster.ClusterFile;
import io.cairn.cluster.ParseResult;
import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recorded hand-built pair, with NFS agents in its group. */
class NfsHandOverTest {
  private static final String SHOP = "<primitive id=\"Shop\"";
  private static final String AGENTS =
      agent("nfsserver", "nfs_shared_infodir=/srv/www/info")
          + agent(
              "exportfs",
              "directory=/srv/www/pub/",
              "fsid=root",
              "clientspec=10.1.0.0/255.255.255.0",
              "options=async,no_root_squash")
          + agent("portblock", "action=block", "portno=2049");
  private static final String LAYER =
      "  pub: { type: nfs, over: [www, ip], clients: [10.1.0.0/24], fsid: 0, options: [ro, no_root_squash] }\n";

  private final Path folder;

  NfsHandOverTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private static String agent(String type, String... parameters) {
    return Stream.of(parameters)
        .map(pair -> pair.replaceFirst("(.*?)=(.*)", "<nvpair name='$1' value='$2'/>"))
        .collect(
            Collectors.joining(
                "",
                "<primitive id='%1$s' class='ocf' type='%1$s'><instance_attributes>"
                    .formatted(type),
                "</instance_attributes></primitive>"));
  }

  private Planner.Result plan(String from, String to) throws IOException {
    Context recorded =
        PlanCasesTest.context(
            PlanCasesTest.copy(
                Path.of("src/test/resources/cases/plan/adopt/hand-built"),
                folder,
                (_, text) ->
                    text.replace(SHOP, AGENTS.replace(from, to) + SHOP)
                        .replace("| initrd ", "| no lists\n| initrd ")));
    String text =
        Files.readString(folder.resolve("cluster.yaml"))
            .replace("layers:\n", "layers:\n" + LAYER.replace(from, to));
    Cluster cluster =
        ((ParseResult.Parsed) ClusterFile.parse("cluster.yaml", text)).file().cluster();
    return Planner.plan(Context.of(cluster, recorded.observed(), recorded.engines()));
  }

  @Test
  void theServerStopsOnlyWhenItsSuccessorCanStart() throws IOException {
    List<Step> steps = plan("", "").plan().steps();

    assertThat(steps)
        .map(Step::id)
        .containsSequence("pub/stop-agents@alice", "pub/configure@alice", "pub/start@alice")
        .doesNotContain("pub/stop-agents@bob");
    assertThat(steps)
        .flatMap(Step::commands)
        .map(Command::toShell)
        .anyMatch(it -> it.contains("portblock nfsserver exportfs\n/srv/www/info"));
    assertThat(steps).map(Step::intent).contains("Export 10.1.0.30:/");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [ro,                   | [rw,                 | another directory, client, option
          10.1.0.0/24            | 10.1.0.0/25          | another directory, client, option
          fsid: 0                | fsid: 0, path: other | another directory, client, option
          fsid: 0                | fsid: 1              | no layer of the file describes
          2049                   | 3260                 | no layer of the file describes
          async                  | sec=krb5             | the option sec=krb5
          10.1.0.0/255.255.255.0 | *.example.com        | clients by name
          /srv/www/pub/          | /srv/a /srv/b        | not exactly one directory
          nfs_shared_infodir     | nfsd_args            | the parameter nfsd_args
          nfsserver              | nfsnotify            | one nfsserver agent
          """)
  void isRefused(String from, String to, String reason) throws IOException {
    Planner.Result result = plan(from, to);

    assertThat(result.isRefused()).isTrue();
    assertThat(result.findings()).anyMatch(it -> (it.place() + it.seen()).contains(reason));
  }

  @Test
  void anExportOutsideTheRootIsRefused() throws IOException {
    assertThat(
            plan("}\n", "}\n  public: { type: nfs, over: [www, ip], clients: [10.1.0.0/24] }\n")
                .findings())
        .filteredOn(it -> it.is(Code.EXPORT_OUTSIDE_ROOT))
        .map(Finding::place)
        .containsExactly("public");
  }
}
