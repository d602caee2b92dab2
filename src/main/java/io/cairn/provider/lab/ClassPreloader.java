package io.cairn.provider.lab;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * A loader of all classes in this package and its subpackages. An upgrade may replace the program's
 * files while a lab runs, and the emulated BMC has to boot nodes after that.
 */
final class ClassPreloader {
  private static final String PACKAGE = ClassPreloader.class.getPackageName();

  private ClassPreloader() {}

  static void load() throws IOException {
    for (String file : files()) {
      if (file.endsWith(".class") && !file.endsWith("package-info.class")) {
        try {
          Class.forName(PACKAGE + "." + file.replaceFirst("\\.class$", "").replace('/', '.'));
        } catch (ClassNotFoundException e) {
          throw new IOException("Could not load " + file, e);
        }
      }
    }
  }

  /** The class files, from the installed jar or from a checkout's build directory. */
  private static List<String> files() throws IOException {
    URL own = Objects.requireNonNull(ClassPreloader.class.getResource("ClassPreloader.class"));
    if (own.openConnection() instanceof JarURLConnection jar) {
      String directory = PACKAGE.replace('.', '/') + "/";
      return jar.getJarFile().stream()
          .map(ZipEntry::getName)
          .filter(name -> name.startsWith(directory))
          .map(name -> name.substring(directory.length()))
          .toList();
    }
    Path directory = Objects.requireNonNull(Path.of(URI.create(own.toString())).getParent());
    try (Stream<Path> files = Files.walk(directory)) {
      return files.map(file -> directory.relativize(file).toString()).toList();
    }
  }
}
