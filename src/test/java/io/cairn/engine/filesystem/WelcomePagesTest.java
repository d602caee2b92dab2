package io.cairn.engine.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.engine.ScratchRoot;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WelcomePagesTest {
  @Test
  void onlyAnUnchangedCopyMayBeHidden(@TempDir Path directory) {
    String script =
        """
        mount -t tmpfs none /usr/share; mount -t tmpfs none /var; mkdir -p /usr/share/nginx/html /var/www/html
        echo welcome | tee /usr/share/nginx/html/index.html > /var/www/html/index.nginx-debian.html
        look() { for path in /var/www /var/www/html; do if %s; then echo hidden; else echo kept; fi; done; }
        look; echo mine >> /var/www/html/index.nginx-debian.html; look"""
            .formatted(WelcomePages.ONLY);

    assertThat(new ScratchRoot(directory).run(script).lines())
        .containsExactly("hidden", "hidden", "kept", "kept");
  }
}
