package io.cairn.provider.openstack;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.shell.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The openstack(1) command-line client.
 *
 * @param cloud the name in clouds.yaml
 */
record Client(String cloud) {
  /** Marks shell syntax in an argument; the cluster file cannot contain this character. */
  private static final String SYNTAX = "\0";

  private static final String OUTPUT = SYNTAX + "$(";
  private static final String FILE = SYNTAX + "<(printf '";
  private static final String FILE_END = "')";

  /** The number of concurrent clients; each takes a second to start. */
  private static final int AT_ONCE = 4;

  /** The whole command line. */
  List<String> argv(List<String> command) {
    return Stream.concat(Stream.of("openstack", "--os-cloud", cloud), command.stream()).toList();
  }

  /** The arguments as they are shown. */
  static List<String> shown(List<String> command) {
    return command.stream().map(word -> word.replace(SYNTAX, "")).toList();
  }

  /** The whole command line as text for bash. */
  String line(List<String> command) {
    return argv(command).stream().map(Client::quoted).collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    String text = word.replace(SYNTAX, "");
    if (word.startsWith(FILE)) {
      return text;
    }
    return word.contains(OUTPUT) ? '"' + text + '"' : Shell.quote(word);
  }

  /** The output of another call, as a command substitution of the shell. */
  String output(String command) {
    return OUTPUT + String.join(" ", argv(List.of())) + " " + command + ")";
  }

  /** A file with these lines, as a process substitution of the shell. Only one per command. */
  static String file(String... lines) {
    return FILE + String.join("\\n", lines) + "\\n" + FILE_END;
  }

  /** The content of the command's {@link #file}. */
  static String input(List<String> command) {
    return command.stream()
        .filter(word -> word.startsWith(FILE))
        .map(word -> word.substring(FILE.length(), word.length() - FILE_END.length()))
        .findFirst()
        .orElse("")
        .replace("\\n", "\n");
  }

  /** The ID of the project that the credentials are for. */
  String project() {
    return run(List.of("token", "issue", "-f", "value", "-c", "project_id")).strip();
  }

  private String expanded(String word) {
    if (word.startsWith(FILE)) {
      return "/dev/stdin";
    }
    int from = word.indexOf(OUTPUT);
    if (from < 0) {
      return word;
    }
    String inner = word.substring(from + OUTPUT.length(), word.length() - 1);
    List<String> whole = List.of(inner.split(" "));
    return word.substring(0, from)
        + run(whole.subList(argv(List.of()).size(), whole.size())).strip();
  }

  /**
   * Runs the command and returns its output; throws {@link CloudFailure} with the client's message
   * on failure.
   */
  String run(List<String> command) {
    List<String> argv = argv(command).stream().map(this::expanded).toList();
    try {
      Process process = new ProcessBuilder(argv).start();
      try (OutputStream stdin = process.getOutputStream()) {
        stdin.write(input(command).getBytes(StandardCharsets.UTF_8));
      }
      CompletableFuture<String> errors =
          CompletableFuture.supplyAsync(
              () -> {
                try {
                  return new String(
                      process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
                } catch (IOException e) {
                  return e.toString();
                }
              });
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new CloudFailure(
            "a request to the cloud '%s' failed: %s\nCommand: %s"
                .formatted(cloud, errors.join().strip(), String.join(" ", argv)));
      }
      return out;
    } catch (IOException e) {
      throw new CloudFailure(
          "the OpenStack client is not installed on this computer. Install it: apt install python3-openstackclient",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CloudFailure("interrupted during a request to the cloud", e);
    }
  }

  /** Runs the command, and parses its JSON output. */
  JsonNode ask(List<String> command) {
    List<String> whole = new ArrayList<>(command);
    whole.addAll(List.of("-f", "json"));
    try {
      return JSON.readTree(run(whole));
    } catch (JacksonException e) {
      throw new CloudFailure("openstack(1) printed invalid JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** Runs several commands concurrently, and parses their JSON output. */
  <K> Map<K, JsonNode> askAll(Map<K, List<String>> commands) {
    Map<K, JsonNode> said = new LinkedHashMap<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
      Map<K, CompletableFuture<JsonNode>> answers = new LinkedHashMap<>();
      commands.forEach(
          (key, command) ->
              answers.put(key, CompletableFuture.supplyAsync(() -> ask(command), pool)));
      answers.forEach((key, answer) -> said.put(key, join(answer)));
    }
    return said;
  }

  private static JsonNode join(CompletableFuture<JsonNode> answer) {
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof CloudFailure failure ? failure : e;
    }
  }
}
