package io.cairn.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * OpenStack's own services on this computer, with its client on Cairn's search path.
 *
 * @param folder what belongs to this one cloud
 */
public record CloudBed(Path folder) {
  /** For a field that a test fills before it begins. */
  static final CloudBed NONE = new CloudBed(Path.of(""));

  /** The root file system with the services and the client. */
  public static final Path ROOT =
      Path.of(System.getProperty("user.home"), ".cache/cairn/cloud/bookworm");

  private static final Program HERE = new Program(Path.of("").toAbsolutePath(), "");

  static CloudBed up() throws IOException {
    CloudBed bed = new CloudBed(Files.createTempDirectory("cairn-cloud-test"));
    Files.createDirectories(ROOT.getParent());
    cloud("build", ROOT);
    cloud("up", ROOT, bed.state());
    bed.script("openstack", "exec " + bed.client() + " \"$@\"");
    bed.shell("ssh-keygen -q -t ed25519 -N '' -f '%s'".formatted(bed.folder.resolve("key")));
    // the client sees that folder, and not this computer
    bed.shell(
        "mkdir -p '%1$s%2$s' && cp '%3$s/clouds.yaml' '%1$s%2$s/' && cp '%4$s' '%1$s%4$s'"
            .formatted(ROOT, bed.folder, bed.state(), bed.key()));
    return bed;
  }

  void down() {
    cloud("down", state());
    shell("rm -rf '%s%s'".formatted(ROOT, folder));
  }

  /** The client needs /proc to read user data from /dev/stdin. */
  private String client() {
    return "env OS_CLIENT_CONFIG_FILE='%s/clouds.yaml' unshare --root='%s' --mount-proc openstack"
        .formatted(folder, ROOT);
  }

  /** Runs the client as the cloud {@code shop} or {@code admin}. */
  void openstack(String cloud, String arguments) {
    shell("%s --os-cloud %s %s > /dev/null".formatted(client(), cloud, arguments));
  }

  /** Records an instance on the host of another in Nova's database, as a forced migration does. */
  void moveInstance(String name, String beside) {
    String update =
        "update instances set host = (select host from instances where display_name = ?) where display_name = ?";
    String program =
        "import sqlite3, sys; sqlite3.connect(sys.argv[1], 60, isolation_level=None).execute(sys.argv[2], sys.argv[3:])";
    HERE.run(
            List.of(
                "python3",
                "-c",
                program,
                state().resolve("nova.db").toString(),
                update,
                beside,
                name))
        .exits(0);
  }

  private Path state() {
    return folder.resolve("state");
  }

  /** The public key that its machines let in. */
  Path key() {
    return folder.resolve("key.pub");
  }

  private static void cloud(String verb, Path... folders) {
    List<String> argv = new ArrayList<>(List.of("src/test/cloud/cloud", verb));
    for (Path each : folders) {
      argv.add(each.toString());
    }
    HERE.run(argv).exits(0);
  }

  Program.CommandResult shell(String script) {
    return HERE.run(List.of("sh", "-c", script)).exits(0);
  }

  /** Puts a program of that name before the one that this computer may have. */
  void script(String name, String text) throws IOException {
    Path file = Files.createDirectories(folder.resolve("bin")).resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  /** Only the test of the login succeeds, and the host keys stay out of the user's known_hosts. */
  void imitateSsh() throws IOException {
    script(
        "ssh",
        """
        case " $* " in
          *' -G '*) echo 'userknownhostsfile %s' ;;
          *' true ') ;;
          *) exit 255 ;;
        esac"""
            .formatted(folder.resolve("known_hosts")));
  }

  /** A command of Cairn's that reaches the cloud. */
  List<String> cairn(Program program, String... command) {
    List<String> argv =
        new ArrayList<>(
            List.of(
                "env", "PATH=" + folder.resolve("bin") + ":" + System.getenv("PATH"), "./cairn"));
    argv.addAll(List.of(command));
    argv.addAll(List.of("-f", program.file()));
    return argv;
  }

  /** What the cloud says by itself, whatever stands in the way of Cairn. */
  JsonNode ask(String what) throws IOException {
    return new ObjectMapper()
        .readTree(
            shell("%s --os-cloud shop %s -f json 2> /dev/null".formatted(client(), what)).text());
  }
}
