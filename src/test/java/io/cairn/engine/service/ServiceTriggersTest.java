package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** db.socket is enabled and listens; db.timer is loaded, but nobody uses it. */
final class ServiceTriggersTest {
  @Test
  void socketOfStandbyIsStoppedAndThenFollowsTheService(@TempDir Path root) throws IOException {
    ServiceNode node = node(root, 3);
    Step step = node.register().orElseThrow();
    assertThat(step.why()).isEqualTo("db.socket would start it on a standby");
    assertThat(node.programs().run(step)).isEmpty();

    assertThat(node.programs().calls()).contains("systemctl stop -- db.socket");
    assertThat(root.resolve("etc/systemd/system/db.socket.d/cairn.conf"))
        .hasContent(
            ManagedFile.HEADER
                + """
                [Unit]
                DefaultDependencies=no
                Conflicts=shutdown.target
                Before=shutdown.target
                After=sysinit.target srv-cairn\\x2dtest.mount
                PartOf=db.service
                PartOf=cairn-r0.target
                ConditionPathIsMountPoint=/srv/cairn-test
                """);
    assertThat(root.resolve("etc/systemd/system/db.service.d/cairn-db.socket.conf"))
        .hasContent(ManagedFile.HEADER + "[Unit]\nWants=db.socket\n");
    assertThat(root.resolve("etc/systemd/system/db.timer.d")).doesNotExist();
    assertThat(node.register()).isEmpty();
  }

  @Test
  void socketOfRunningServiceKeepsListening(@TempDir Path root) throws IOException {
    ServiceNode node = node(root, 0);
    assertThat(node.programs().run(node.register().orElseThrow())).isEmpty();
    assertThat(node.programs().calls()).noneMatch(call -> call.startsWith("systemctl stop"));
  }

  @Test
  void destroyingTheServiceRemovesTheDropIns(@TempDir Path root) throws IOException {
    ServiceNode node = node(root, 0);
    node.programs().run(node.register().orElseThrow());
    assertThat(node.programs().run(node.forget())).isEmpty();
    assertThat(root.resolve("etc/systemd/system/db.socket.d")).isEmptyDirectory();
    assertThat(root.resolve("etc/systemd/system/db.service.d")).isEmptyDirectory();
  }

  private static ServiceNode node(Path root, int isActiveStatus) throws IOException {
    String systemctl =
        """
      case $* in
        show*TriggeredBy*) echo db.socket db.timer ;;
        *is-active*db.service) exit %d ;;
        *is-active*db.timer) exit 3 ;;
        disable*db.socket) rm %s/etc/systemd/system/sockets.target.wants/db.socket ;;
      esac"""
            .formatted(isActiveStatus, root);
    FakePrograms programs = new FakePrograms(root).with("systemctl", systemctl);
    programs.link("etc/systemd/system/sockets.target.wants/db.socket", "db.socket");
    return new ServiceNode(programs, "db.service");
  }
}
