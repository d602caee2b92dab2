package io.cairn.engine.raid;

import io.cairn.contract.fact.NodeFacts;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The administrator's own ARRAY lines in mdadm.conf: those outside Cairn's blocks.
 *
 * <p>An array must not get a second line. With two for one name, {@code mdadm --assemble --scan}
 * assembles nothing (mdadm.c, {@code scan_assemble}), also in the initramfs; with two for one UUID
 * mdadm "cannot decide which to use".
 *
 * @param arrays the words of each line, in lower case
 */
record MdadmConf(List<List<String>> arrays) {
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^# BEGIN Cairn array (\\S+)$.*?^# END Cairn array \\1$");

  MdadmConf {
    arrays = List.copyOf(arrays);
  }

  static MdadmConf of(NodeFacts facts) {
    return parse(facts.file(RaidProbes.CONFIG).found().orElse(""));
  }

  // mdadm.conf(5): a word that starts with # begins a comment, a line that starts with white space
  // continues the previous one, and keywords may be cut to three letters of any case
  static MdadmConf parse(String text) {
    return new MdadmConf(
        BLOCK
            .matcher(text)
            .replaceAll("")
            .replaceAll("(?m)(?<!\\S)#.*$", "")
            .replaceAll("\\n+[ \\t]", " ")
            .toLowerCase(Locale.ROOT)
            .lines()
            .map(line -> Arrays.asList(line.strip().split("\\s+", -1)))
            .filter(words -> words.getFirst().length() >= 3 && "array".startsWith(words.getFirst()))
            .toList());
  }

  /** Whether a line has that UUID, however its digits are grouped. */
  boolean lists(String uuid) {
    return arrays.stream()
        .flatMap(List::stream)
        .anyMatch(word -> digits(word).equals("uuid=" + digits(uuid)));
  }

  private static String digits(String text) {
    return text.replaceAll("[-:.\"']", "");
  }
}
