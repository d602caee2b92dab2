package io.cairn.engine.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.ScratchRoot;
import io.cairn.contract.Stack;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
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

  @Test
  void deletesThePageOnlyWhereItIsAloneAndNothingIsMounted(@TempDir Path directory) {
    Layer www = Stack.of("www: { type: ext4, over: /dev/vdb, mount: /var/www }").layer("www");
    String script =
        """
  mount -t tmpfs none /usr/share; mkdir -p /usr/share/nginx/html
  page() { mkdir -p /var/www/html; echo welcome | tee /usr/share/nginx/html/index.html > /var/www/html/index.html; }
  delete() { %s echo "$1: $(find /var/www -mindepth 1 | wc -l)"; }
  page; delete alone
  page; echo mine >> /var/www/html/index.html; delete changed
  page; touch /var/www/.mine; delete beside
  mount -t tmpfs none /var/www; page; delete mounted
  """
            .formatted(WelcomePages.deletion((FileSystem) www));
    assertThat(new ScratchRoot(directory).run(script).lines())
        .containsExactly("alone: 0", "changed: 2", "beside: 3", "mounted: 2");
  }
}
