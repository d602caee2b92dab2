import java.io.IOException;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;

/**
 * Copies libraries so that Java's start cache takes their classes: it leaves out those that are in
 * a format before Java 6, and those that are signed ("Skipping ...: Old class has been linked",
 * "... is signed" with -Xlog:cds).
 */
final class Renew {
  private static final ClassFile CLASSES =
      ClassFile.of(
          StackMapsOption.GENERATE_STACK_MAPS,
          ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader())));

  private Renew() {}

  /**
   * PROGRAM TO: a jar file and a folder. The manifest names the libraries, since Maven leaves their
   * older versions beside them.
   */
  public static void main(String[] arguments) throws IOException {
    Path program = Path.of(arguments[0]);
    try (JarFile jar = new JarFile(program.toFile())) {
      for (String name : jar.getManifest().getMainAttributes().getValue("Class-Path").split(" ")) {
        Path library = program.resolveSibling(name);
        copy(library, Path.of(arguments[1]).resolve(library.getFileName()));
      }
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (JarFile in = new JarFile(from.toFile());
        OutputStream file = Files.newOutputStream(to);
        JarOutputStream out = new JarOutputStream(file)) {
      for (Enumeration<JarEntry> entries = in.entries(); entries.hasMoreElements(); ) {
        JarEntry entry = entries.nextElement();
        String name = entry.getName();
        if (name.matches("META-INF/[^/]*\\.(SF|RSA|DSA|EC)") || entry.isDirectory()) {
          continue;
        }
        JarEntry copy = new JarEntry(name);
        copy.setTime(entry.getTime());
        out.putNextEntry(copy);
        byte[] bytes = in.getInputStream(entry).readAllBytes();
        out.write(name.endsWith(".class") ? renewed(bytes) : bytes);
      }
    }
  }

  private static byte[] renewed(byte[] bytes) {
    ClassModel old = CLASSES.parse(bytes);
    if (old.majorVersion() >= ClassFile.JAVA_6_VERSION) {
      return bytes;
    }
    try {
      return CLASSES.transformClass(
          old,
          // code that is handed on as it is would stay without the frames of newer formats
          ClassTransform.transformingMethodBodies((code, element) -> code.with(element))
              .andThen(
                  ClassTransform.endHandler(
                      type -> type.withVersion(ClassFile.JAVA_8_VERSION, 0))));
    } catch (IllegalArgumentException _) {
      // it speaks of a library that Cairn does without
      return bytes;
    }
  }
}
