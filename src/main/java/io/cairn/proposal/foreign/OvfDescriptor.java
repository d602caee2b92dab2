package io.cairn.proposal.foreign;

import io.cairn.graph.Firmware;
import io.cairn.graph.unit.Size;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The reader of an OVF descriptor (DMTF DSP0243), with the extensions of VMware and VirtualBox. The
 * numbers are values of ResourceType in CIM_ResourceAllocationSettingData.
 */
public final class OvfDescriptor {
  private static final String CPU = "3";
  private static final String MEMORY = "4";
  private static final String NIC = "10";
  private static final List<String> CD = List.of("15", "16");
  private static final List<String> DISK = List.of("17", "31");

  private static final Pattern POWER = Pattern.compile("bytes?(?:\\*(2|10)\\^(\\d{1,2}))?");

  private final OvfElement envelope;
  private final OvfElement system;
  private final List<OvfElement> items;
  private final List<String> left = new ArrayList<>();

  /** The reason why a descriptor cannot be imported, as a clause. */
  public static final class Unreadable extends Exception {
    private static final long serialVersionUID = 1;

    Unreadable(String why) {
      super(why);
    }
  }

  private OvfDescriptor(OvfElement envelope, OvfElement system) {
    this.envelope = envelope;
    this.system = system;
    String size = defaultConfiguration();
    // further hardware sections describe the same VM for other products
    this.items =
        system.all("VirtualHardwareSection").stream()
            .findFirst()
            .orElse(system)
            .all("Item", "StorageItem", "EthernetPortItem")
            .stream()
            .filter(item -> List.of("", "normal").contains(item.attribute("bound")))
            .filter(
                item ->
                    item.attribute("configuration").isEmpty()
                        || List.of(item.attribute("configuration").split("\\s+")).contains(size))
            .toList();
  }

  public static ForeignVm read(byte[] xml) throws Unreadable {
    OvfElement envelope = OvfElement.parse(xml);
    // OVF 0.9 and oVirt
    List<OvfElement> systems =
        Stream.concat(
                envelope.all("VirtualSystem").stream(),
                envelope.all("Content").stream()
                    .filter(content -> content.attribute("type").endsWith("VirtualSystem_Type")))
            .toList();
    if (systems.size() != 1) {
      throw new Unreadable(
          "it describes %d VMs, and Cairn imports exactly one".formatted(systems.size()));
    }
    return new OvfDescriptor(envelope, systems.getFirst()).vm();
  }

  private ForeignVm vm() throws Unreadable {
    List<ForeignVm.Disk> disks = disks();
    if (disks.isEmpty() || !(disks.getFirst() instanceof ForeignVm.Disk.Stored)) {
      throw new Unreadable("it names no image for a boot disk");
    }
    noteOmissions(disks);
    return new ForeignVm(
        system.text("Name").orElse(system.attribute("id")),
        memory(),
        last(CPU)
            .flatMap(item -> item.text("VirtualQuantity"))
            .filter(count -> count.matches("\\d{1,4}"))
            .map(Integer::valueOf),
        firmware(),
        hasTpm(),
        isWindows(),
        uuid(),
        disks,
        nics(),
        left);
  }

  private String defaultConfiguration() {
    List<OvfElement> all = envelope.all("Configuration");
    return all.stream()
        .filter(each -> List.of("true", "1").contains(each.attribute("default")))
        .findFirst()
        .or(() -> all.stream().findFirst())
        .map(each -> each.attribute("id"))
        .orElse("");
  }

  private List<OvfElement> items(List<String> types) {
    return items.stream()
        .filter(item -> types.contains(item.text("ResourceType").orElse("")))
        .toList();
  }

  /** An item for the chosen configuration follows the general one, and replaces it. */
  private Optional<OvfElement> last(String type) {
    return items(List.of(type)).reversed().stream().findFirst();
  }

  private Optional<Size> memory() throws Unreadable {
    Optional<OvfElement> item = last(MEMORY);
    return item.isEmpty()
        ? Optional.empty()
        : Optional.of(
            size(
                item.get().text("VirtualQuantity").orElse(""),
                item.get().text("AllocationUnits").orElse("MegaBytes")));
  }

  /** The unit is one of DMTF DSP0004, annex C, or a word of earlier versions. */
  private static Size size(String count, String unit) throws Unreadable {
    String compact = unit.replace(" ", "").toLowerCase(Locale.ROOT);
    Matcher power = POWER.matcher(compact);
    double factor =
        switch (compact) {
          case "kilobytes", "kb" -> 1 << 10;
          case "megabytes", "mb" -> 1 << 20;
          case "gigabytes", "gb" -> 1 << 30;
          case "" -> 1;
          default ->
              !power.matches()
                  ? 0
                  : power.group(1) == null
                      ? 1
                      : Math.pow(
                          Integer.parseInt(power.group(1)), Integer.parseInt(power.group(2)));
        };
    double bytes = count.matches("\\d{1,16}") ? Long.parseLong(count) * factor : 0;
    if (bytes < 1 || bytes > 1L << 52) {
      throw new Unreadable("'%s %s' is not a size".formatted(count, unit));
    }
    return new Size((long) bytes);
  }

  private List<ForeignVm.Disk> disks() throws Unreadable {
    String boot =
        system.all("BootOrderSection").stream()
            .filter(section -> section.attribute("type").equals("disk"))
            .map(section -> section.attribute("instanceId"))
            .findFirst()
            .orElse("");
    List<ForeignVm.Disk> disks = new ArrayList<>();
    for (OvfElement item : items(DISK)) {
      boolean isBoot = item.text("InstanceID").filter(boot::equals).isPresent();
      disks.add(isBoot ? 0 : disks.size(), disk(item.text("HostResource").orElse("")));
    }
    return disks;
  }

  /** A reference such as {@code ovf:/disk/vmdisk1} or {@code ovf:/file/file1}. */
  private ForeignVm.Disk disk(String reference) throws Unreadable {
    String id = reference.substring(reference.lastIndexOf('/') + 1);
    Optional<OvfElement> disk =
        withId("Disk", "diskId", id).filter(_ -> !reference.contains("/file/"));
    if (disk.isEmpty()) {
      return stored(id);
    }
    if (!disk.get().attribute("parentRef").isEmpty()) {
      throw new Unreadable(
          "the disk " + id + " holds only the changes to another; export the VM without snapshots");
    }
    return disk.get().attribute("fileRef").isEmpty()
        ? new ForeignVm.Disk.Empty(
            size(disk.get().attribute("capacity"), disk.get().attribute("capacityAllocationUnits")))
        : stored(disk.get().attribute("fileRef"));
  }

  private ForeignVm.Disk stored(String id) throws Unreadable {
    OvfElement file =
        withId("File", "id", id)
            .orElseThrow(() -> new Unreadable("it has no file for the disk '" + id + "'"));
    String path = decoded(file.attribute("href")).replaceFirst("^(\\./)+", "");
    if (path.isEmpty()
        || path.matches(
            "(?s)[/\\\\].*|[A-Za-z][A-Za-z0-9+.-]*:.*|(.*/)?\\.\\.(/.*)?|.*\\p{Cc}.*")) {
      throw new Unreadable("it refers to '" + path + "', which is not a file in its own directory");
    }
    if (!List.of("", "identity").contains(file.attribute("compression"))
        || !file.attribute("chunkSize").isEmpty()) {
      throw new Unreadable(
          path
              + " is compressed or split; unpack or join it, and remove 'compression' and 'chunkSize' from the descriptor");
    }
    return new ForeignVm.Disk.Stored(path);
  }

  /** An href is a URI, but many products write the plain file name. */
  private static String decoded(String href) {
    return href.matches("([^%]++|%\\p{XDigit}{2})*+")
        ? URLDecoder.decode(href.replace("+", "%2B"), StandardCharsets.UTF_8)
        : href;
  }

  private Optional<OvfElement> withId(String name, String attribute, String id) {
    return envelope.all(name).stream()
        .filter(each -> !id.isEmpty() && each.attribute(attribute).equals(id))
        .findFirst();
  }

  /** VirtualBox has the MAC addresses in its own section, in the same order. */
  private List<ForeignVm.Nic> nics() {
    List<OvfElement> adapters =
        system.all("Adapter").stream()
            .filter(adapter -> adapter.attribute("enabled").equals("true"))
            .toList();
    List<ForeignVm.Nic> nics = new ArrayList<>();
    for (OvfElement item : items(List.of(NIC))) {
      Optional<OvfElement> adapter = adapters.stream().skip(nics.size()).findFirst();
      nics.add(
          new ForeignVm.Nic(
              adapter
                  .map(each -> each.attribute("type"))
                  .filter(type -> !type.isEmpty())
                  .or(() -> item.text("ResourceSubType"))
                  .orElse(""),
              item.text("Address")
                  .or(() -> item.text("MACAddress"))
                  .or(() -> adapter.map(each -> each.attribute("MACAddress")))
                  .map(mac -> mac.replaceAll("[:-]", ""))
                  .filter(digits -> digits.matches("(?!0{12})\\p{XDigit}{12}"))
                  .map(
                      digits ->
                          HexFormat.ofDelimiter(":").formatHex(HexFormat.of().parseHex(digits)))));
    }
    return nics;
  }

  /** The value of a key in VMware's sections. */
  private Optional<String> setting(String... keys) {
    return system.all("Config", "ExtraConfig").stream()
        .filter(config -> List.of(keys).contains(config.attribute("key")))
        .map(config -> config.attribute("value").toLowerCase(Locale.ROOT))
        .findFirst();
  }

  private Optional<Firmware> firmware() {
    boolean isSecure =
        setting("bootOptions.efiSecureBootEnabled", "uefi.secureBoot.enabled")
            .filter("true"::equals)
            .isPresent();
    return setting("firmware")
        .or(
            () ->
                system.all("Firmware").stream()
                    .map(each -> each.attribute("type").toLowerCase(Locale.ROOT))
                    .filter(type -> !type.isEmpty())
                    .findFirst())
        .map(
            type ->
                !type.startsWith("efi")
                    ? Firmware.BIOS
                    : isSecure ? Firmware.SECURE_BOOT : Firmware.UEFI);
  }

  private boolean hasTpm() {
    return items.stream()
            .anyMatch(
                item -> item.text("ResourceSubType").filter("vmware.vtpm"::equals).isPresent())
        || system.all("TrustedPlatformModule").stream()
            .anyMatch(tpm -> tpm.attribute("type").startsWith("v"));
  }

  /** "Darwin" is not Windows. */
  private boolean isWindows() {
    return system.all("OperatingSystemSection", "Section").stream()
        .flatMap(
            section ->
                Stream.of(
                    section.attribute("osType"),
                    section.text("OSType").orElse(""),
                    section.text("Description").orElse("")))
        .anyMatch(name -> name.matches("(?is)(microsoft )?win.*"));
  }

  /** VMware writes the bytes of uuid.bios with spaces between them. */
  private Optional<String> uuid() {
    return Stream.of(
            setting("uuid", "uuid.bios").stream(),
            system.all("Hardware", "Machine").reversed().stream()
                .map(each -> each.attribute("uuid")),
            Stream.of(system.attribute("id")))
        .flatMap(candidates -> candidates)
        .map(text -> text.replaceAll("[-{} ]", "").toLowerCase(Locale.ROOT))
        .filter(digits -> digits.matches("(?!0{32})\\p{XDigit}{32}"))
        .map(digits -> digits.replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-"))
        .findFirst();
  }

  private void noteOmissions(List<ForeignVm.Disk> disks) {
    long stored =
        envelope.all("Disk").stream().filter(disk -> !disk.attribute("fileRef").isEmpty()).count();
    if (stored > disks.stream().filter(ForeignVm.Disk.Stored.class::isInstance).count()) {
      left.add("an image that is not attached as a hard disk, such as that of an NVDIMM");
    }
    if (items(CD).stream().anyMatch(item -> item.text("HostResource").isPresent())) {
      left.add("the image in a CD drive: copy it to the nodes, and add 'cdroms'");
    }
    if (!system.all("Property").isEmpty()) {
      left.add("the OVF properties: configure the appliance on its console");
    }
    if (hasTpm()) {
      left.add(
          "the contents of the TPM: BitLocker asks for its recovery key, unless it was suspended");
    }
  }
}
