package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.filesystem.FileSystemEngine;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PostgresqlLocalesTest {
  private static final NodeName ACTIVE = new NodeName("n1");
  private static final NodeName STANDBY = new NodeName("n2");
  private static final String GERMAN =
      "locale C\nlocale de_DE.utf8\nlocale-default LANG=\"de_DE.UTF-8\"\ntime-zone Europe/Berlin\n";

  private final Stack stack =
      Stack.of(
              """
              r0:   { type: drbd, over: /dev/vdb, nodes: [n1, n2], prefer: n1 }
              data: { type: ext4, over: r0, mount: /var/lib/postgresql }
              db:   { type: service, over: data, unit: postgresql }
              """)
          .withDrbd(Map.of("r0", "n1"))
          .with(new FileSystemEngine())
          .with(new ServiceEngine());

  private PostgresqlLocales locales(String active, String standby) {
    stack.node("n1").reply("service:db", "unit active\n" + active);
    stack.node("n2").reply("service:db", "unit inactive\n" + standby);
    return new PostgresqlLocales((Service) stack.layer("db"), stack.context());
  }

  @Test
  void aStandbyGetsTheLocaleAndTheDefaultsOfTheActiveNode() {
    PostgresqlLocales locales = locales(GERMAN, "locale C\n");

    assertThat(locales.generate(ACTIVE)).isEmpty();
    assertThat(locales.generate(STANDBY)).isPresent();
    assertThat(locales.asOnActiveNode(STANDBY))
        .contains("LANG=\"de_DE.UTF-8\"", "TZ=Europe/Berlin");
  }

  @Test
  void aServiceThatHasFailedOverToANodeWithoutTheLocaleIsNotHealthy() {
    locales("locale C\n", GERMAN);

    LayerState running = new ServiceEngine().states(stack.context()).getFirst();

    assertThat(running.health()).isEqualTo(Health.DEGRADED);
    assertThat(running.findings()).extracting(Finding::code).contains("SERVICE-12");
  }

  @Test
  void equalOrUnknownLocalesChangeNothing() {
    assertThat(locales(GERMAN, GERMAN).asOnActiveNode(STANDBY)).isEmpty();
    assertThat(locales(GERMAN, GERMAN).generate(STANDBY)).isEmpty();
    assertThat(locales(GERMAN, "").generate(STANDBY)).isEmpty();
    assertThat(locales("", GERMAN).asOnActiveNode(STANDBY)).isEmpty();
  }

  @Test
  void ofAllLocalesOnlyTheDefaultCounts() {
    String all =
        IntStream.rangeClosed('A', 'Z')
            .mapToObj("locale en_A%c.utf8\n"::formatted)
            .collect(Collectors.joining());

    assertThat(locales(GERMAN + all, "locale C\n").finding(STANDBY).map(Finding::seen))
        .contains("n2 lacks de_DE.UTF-8");
  }

  @Test
  void aDefaultThatIsNotGeneratedOrNotPlainTextStaysOnItsNode() {
    assertThat(
            locales("locale C\nlocale-default LANG=de_DE@euro\n", GERMAN).asOnActiveNode(STANDBY))
        .isEmpty();
    assertThat(
            locales(GERMAN + "locale-default LC_TIME=fr_FR.UTF-8\n", GERMAN)
                .asOnActiveNode(STANDBY))
        .isEmpty();
    assertThat(
            locales("locale C\nlocale-default LANG=$(id).UTF-8\ntime-zone a;id\n", "locale C\n")
                .asOnActiveNode(STANDBY))
        .isEmpty();
  }
}
