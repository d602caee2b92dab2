package io.cairn.provider.openstack;

import io.cairn.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that build the cloud reference systems in an empty project. */
class ReferenceSystemsTest {
  @ParameterizedTest
  @ValueSource(strings = {"a4-drbd", "a4-gfs2", "a4-gluster"})
  void plansWhatTheFileDeclares(String name) throws IOException {
    Project project =
        new Project(Files.readString(Path.of("src/test/resources/cloud", name + ".yaml")));
    List<CloudStep> steps = new ArrayList<>(project.steps(Map.of(), 40));
    steps.addAll(project.ports().attach(Project.CLIENT));
    Golden.check("cloud/" + name + ".txt", String.join("\n", Project.commands(steps)) + "\n");
  }
}
