package io.cairn.engine.drbd.state;

import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.net.IpAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A DRBD configuration file on a node, Cairn's or foreign.
 *
 * @param sum SHA-256 of the file on the node, in hexadecimal
 * @param text the content, with a placeholder for the secret
 * @param meaning the parsed content
 */
public record ResourceFile(String path, String sum, String text, Meaning meaning) {
  private static final Pattern FILE = Pattern.compile("file (\\S+) (/.*)");
  private static final Pattern RESOURCE =
      Pattern.compile("(?m)^\\s*resource\\s+\"?([A-Za-z0-9_.-]+)\"?\\s*\\{");
  // starts with a literal word, so that the matcher need not try every position
  private static final Pattern MINOR =
      Pattern.compile(
          "device(?<=\\bdevice)\\s+(?:(?:/dev/drbd[^\\s;]*\\s+)?minor\\s+|/dev/drbd)(\\d+)\\s*;");
  private static final Pattern PORT =
      Pattern.compile("address(?<=\\baddress)\\s+[^;]*[.\\]0-9]:(\\d{1,5})\\s*;");
  private static final Pattern RATE =
      Pattern.compile("c-max-rate(?<=\\bc-max-rate)\\s+(\\d+)M\\s*;");

  private static final Pattern END =
      Pattern.compile("on(?<=\\bon)\\s+\"?([A-Za-z0-9_.-]+)\"?\\s*\\{([^}]*)\\}");
  private static final Pattern EXTERNAL = Pattern.compile("meta-disk\\s+\"?/");
  private static final Pattern DISK = Pattern.compile("(?<!-)\\bdisk\\s+\"?([^\\s\";]+)");
  private static final Pattern ADDRESS =
      Pattern.compile("\\baddress\\s+(?:ipv[46]\\s+)?\\[?([^\\s;\\]]+?)\\]?:\\d+\\s*;");

  /**
   * One host section.
   *
   * @param disk the backing disk
   * @param address empty if it cannot be parsed
   */
  public record End(String host, String disk, Optional<IpAddress> address) {
    /** Whether the backing disk is another resource, as on the pair of a stacked resource. */
    public boolean isOverResource() {
      return disk.startsWith("/dev/drbd");
    }
  }

  public ResourceFile(String path, String sum, String text) {
    this(path, sum, text, Meaning.of(text));
  }

  /** The parsed content, without comments. */
  private record Meaning(
      String effective,
      List<String> resources,
      Set<Integer> minors,
      Set<Integer> ports,
      Set<Integer> rates) {
    static Meaning of(String text) {
      String effective = text.replaceAll("(?m)#.*$", "");
      return new Meaning(
          effective,
          RESOURCE.matcher(effective).results().map(found -> found.group(1)).toList(),
          numbers(MINOR, effective),
          numbers(PORT, effective),
          numbers(RATE, effective));
    }

    private static Set<Integer> numbers(Pattern pattern, String text) {
      Set<Integer> numbers = new TreeSet<>();
      Matcher matcher = pattern.matcher(text);
      while (matcher.find()) {
        numbers.add(Integer.parseInt(matcher.group(1)));
      }
      return Collections.unmodifiableSet(numbers);
    }
  }

  /** Parses the reply to {@link DrbdFacts#FILES_PROBE}. */
  static List<ResourceFile> parse(String answer) {
    List<ResourceFile> files = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    Matcher header = FILE.matcher("");
    for (String line : answer.lines().toList()) {
      Matcher next = FILE.matcher(line);
      if (next.matches()) {
        addTo(files, header, text);
        header = next;
      } else if (line.startsWith("| ")) {
        text.append(line.substring(2)).append('\n');
      }
    }
    addTo(files, header, text);
    return List.copyOf(files);
  }

  private static void addTo(List<ResourceFile> files, Matcher header, StringBuilder text) {
    if (header.hasMatch()) {
      files.add(new ResourceFile(header.group(2), header.group(1), text.toString()));
    }
    text.setLength(0);
  }

  public boolean isOurs() {
    return text.startsWith(ManagedFile.HEADER);
  }

  /** The resources that the file defines, in file order. */
  public List<String> resources() {
    return meaning.resources();
  }

  /** The minors that the file uses. */
  public Set<Integer> minors() {
    return meaning.minors();
  }

  /** The TCP ports that the file uses. */
  public Set<Integer> ports() {
    return meaning.ports();
  }

  /** The values of {@code c-max-rate} that are written in MiB per second. */
  Set<Integer> rates() {
    return meaning.rates();
  }

  /** The first value of that rate setting in KiB per second, if it has the unit K or M. */
  Optional<Long> kibibytes(String setting) {
    return Pattern.compile(setting + "\\s+(\\d{1,9})([KM])\\s*;")
        .matcher(effective())
        .results()
        .map(found -> Long.parseLong(found.group(1)) * (found.group(2).equals("M") ? 1024 : 1))
        .findFirst();
  }

  /** The host sections, in file order. */
  public List<End> ends() {
    return END.matcher(effective())
        .results()
        .map(
            found ->
                new End(
                    found.group(1),
                    first(DISK, found.group(2)).orElse(""),
                    first(ADDRESS, found.group(2)).flatMap(IpAddress::parse)))
        .toList();
  }

  private static Optional<String> first(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).findFirst();
  }

  /** Whether any host has its metadata on a device of its own. */
  public boolean hasExternalMetadata() {
    return EXTERNAL.matcher(effective()).find();
  }

  /** The text without comments. */
  public String effective() {
    return meaning.effective();
  }
}
