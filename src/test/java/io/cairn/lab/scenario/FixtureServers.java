package io.cairn.lab.scenario;

import io.cairn.lab.GuestImages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Servers as Debian's installer leaves them, and a workstation with Cairn's package. */
final class FixtureServers extends IsolatedTestbed {
  FixtureServers(FixtureLab lab) {
    super(lab, Path.of("src/test/servers/servers"));
  }

  @Override
  public List<String> cairn(List<String> arguments) {
    Stream<String> installed = Stream.of("env", "--chdir=" + file().getParent(), "/usr/bin/cairn");
    return call("run", Stream.concat(installed, arguments.stream()).toList());
  }

  @Override
  List<String> prepare() throws IOException {
    String built = GuestImages.servers().toString();
    String deb = program().run(List.of("./package")).exits(0).text().lines().toList().getLast();
    // a rehearsal in the lab needs the lab's image
    patientProgram().cairn("lab", "up", "--no-apply").exits(0);
    program().cairn("lab", "down").exits(0);
    return List.of(built, deb);
  }
}
