package io.cairn.lab.scenario;

import io.cairn.lab.CloudBed;
import io.cairn.lab.GuestImages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Instances of the test cloud. */
final class FixtureCloud extends IsolatedTestbed {
  FixtureCloud(FixtureLab lab) {
    super(lab, Path.of("src/test/cloud/instances"));
  }

  @Override
  public List<String> cairn(List<String> arguments) {
    return call("run", program().commandLine(arguments.toArray(String[]::new)));
  }

  @Override
  List<String> prepare() throws IOException {
    // the launcher may have to build
    program().run(List.of("./cairn", "--version")).exits(0);
    return List.of(CloudBed.ROOT.toString(), GuestImages.instance().toString());
  }
}
