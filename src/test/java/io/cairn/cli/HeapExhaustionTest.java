package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class HeapExhaustionTest {
  @Test
  void aFileThatFillsTheHeapGetsAMessage(@TempDir Path directory) throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("large.yaml"),
            IntStream.range(0, 60_000)
                .mapToObj("  n%1$d: { ssh: n%1$d.invalid }\n"::formatted)
                .collect(Collectors.joining("", "cluster: large\nnodes:\n", "")));
    Process cairn =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx24m",
                "-cp",
                System.getProperty("java.class.path"),
                Cairn.class.getName(),
                "check",
                file.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(cairn.inputReader(StandardCharsets.UTF_8).lines().toList())
        .last()
        .asString()
        .startsWith("cairn: out of memory.");
    assertThat(cairn.waitFor()).isEqualTo(1);
  }
}
