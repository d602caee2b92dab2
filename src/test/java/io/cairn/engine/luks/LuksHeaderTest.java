package io.cairn.engine.luks;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node's script with the real cryptsetup, on a plain file. */
class LuksHeaderTest {
  private static final String BEGIN =
      """
      cd "$0"; PATH=$PATH:/usr/sbin:/sbin
      luks() { verb=$1; shift; sh luks.sh "$verb" crypt disk "$@"; }
      refuses() { before=$(cksum disk lib/luks/* 2>&1 || :); ! luks "$@" || exit 1; [ "$before" = "$(cksum disk lib/luks/* 2>&1 || :)" ]; }
      truncate --size=20M disk
      luks generate
      passphrase=$(cat run/luks/crypt.key)
      """;

  private static void passes(Path folder, String script) throws IOException {
    Files.writeString(
        folder.resolve("luks.sh"),
        LuksScript.FILE
            .text()
            .replace("/run/cairn", folder + "/run")
            .replace("/var/lib/cairn", folder + "/lib")
            .replace("sync --file-system", "sync"));
    LocalCommand.Result result =
        LocalCommand.of("sh", "-euxc", BEGIN + script, folder.toString()).run(_ -> {});
    assertThat(result.status()).as(result.output()).isZero();
  }

  @Test
  void replacesAnInterruptedHeaderButNoFinishedOne(@TempDir Path folder) throws IOException {
    passes(
        folder,
        """
        refuses write_header 512
        luks seal key-file
        luks write_header 512
        truncate --size=512 disk; truncate --size=20M disk
        luks write_header 512
        cryptsetup config --subsystem cairn --label "$(head -n 1 lib/luks/crypt.sealed)" disk
        luks is_ours
        refuses write_header 512
        echo "$passphrase" | cryptsetup open --test-passphrase disk
        luks erase
        cmp --bytes=20M disk /dev/zero
        """);
  }

  @Test
  void leavesForeignContentAlone(@TempDir Path folder) throws IOException {
    passes(
        folder,
        """
        luks seal key-file
        echo data | dd of=disk conv=notrunc
        refuses write_header 512
        echo theirs | cryptsetup luksFormat --batch-mode --pbkdf pbkdf2 --pbkdf-force-iterations 1000 disk
        refuses write_header 512
        refuses erase
        cryptsetup config --subsystem cairn-unfinished --label other disk
        refuses write_header 512
        """);
  }

  @Test
  void neverReplacesASealedKey(@TempDir Path folder) throws IOException {
    passes(
        folder,
        """
        luks seal key-file
        id=$(head -n 1 lib/luks/crypt.sealed)
        rm -r run
        refuses generate
        echo wrong | refuses unlock "$id"
        echo "$passphrase" | luks unlock "$id"
        [ -e run/luks/crypt.typed ]
        echo other > run/luks/crypt.key
        refuses seal key-file
        luks unseal
        [ "$(cat run/luks/crypt.*)" = "$passphrase" ]
        """);
  }
}
