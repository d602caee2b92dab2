package io.cairn.proposal.foreign;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.graph.Firmware;
import io.cairn.graph.unit.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OvfDescriptorTest {
  private final String shop = Files.readString(Path.of("src/test/resources/ovf/shop.ovf"));

  OvfDescriptorTest() throws IOException {}

  private static ForeignVm read(String xml) throws OvfDescriptor.Unreadable {
    return OvfDescriptor.read(xml.getBytes(UTF_8));
  }

  private String withHardware(String xml) {
    return shop.replace("</VirtualHardwareSection>", xml + "</VirtualHardwareSection>");
  }

  @Test
  void readsTheHardware() throws Exception {
    assertThat(read(shop))
        .isEqualTo(
            new ForeignVm(
                "Shop",
                Optional.of(Size.mebibytes(256)),
                Optional.of(1),
                Optional.of(Firmware.BIOS),
                /* hasTpm= */ false,
                /* isWindows= */ false,
                Optional.of("4213a1b2-5c3d-4e6f-8a9b-0c1d2e3f4a5b"),
                List.of(
                    new ForeignVm.Disk.Stored("Shop app-disk1.vmdk"),
                    new ForeignVm.Disk.Stored("Shop app-disk2.vmdk")),
                List.of(new ForeignVm.Nic("E1000E", Optional.of("00:50:56:8a:12:34"))),
                List.of()));
  }

  @Test
  void readsItAsWindowsSavesIt() throws Exception {
    assertThat(read("\ufeff" + shop.replace("\n", "\r\n"))).isEqualTo(read(shop));
    assertThat(OvfDescriptor.read(shop.replace("UTF-8", "UTF-16").getBytes(UTF_16)))
        .isEqualTo(read(shop));
  }

  @ParameterizedTest
  @CsvSource({"MegaBytes, 256", "byte*2^30, 262144", "GigaBytes, 262144", "byte * 2^20, 256"})
  void readsTheUnitOfTheMemory(String unit, long mebibytes) throws Exception {
    assertThat(read(shop.replace(">byte * 2^20<", ">" + unit + "<")).memory())
        .contains(Size.mebibytes(mebibytes));
  }

  @Test
  void readsWindowsWithSecureBootAndTpm() throws Exception {
    ForeignVm vm =
        read(
            withHardware(
                    """
                    <Item><rasd:ResourceSubType>vmware.vtpm</rasd:ResourceSubType><rasd:ResourceType>1</rasd:ResourceType></Item>
                    <vmw:Config vmw:key="bootOptions.efiSecureBootEnabled" vmw:value="true"/>""")
                .replace("\"bios\"", "\"efi\"")
                .replace("debian12_64Guest", "windows2019srv_64Guest"));

    assertThat(vm.isWindows()).isTrue();
    assertThat(vm.firmware()).contains(Firmware.SECURE_BOOT);
    assertThat(vm.hasTpm()).isTrue();
    assertThat(vm.left()).singleElement().asString().contains("BitLocker");
  }

  @Test
  void readsTheSectionOfVirtualBox() throws Exception {
    ForeignVm vm =
        read(
            shop.replaceAll(".*(vmw:key|rasd:Address>).*", "")
                .replace(
                    "</VirtualSystem>",
                    """
                    <vbox:Machine uuid="{39A69C87-0433-4945-8E25-B89431544A28}"><Hardware><Firmware type="EFI"/>
                    <Adapter slot="0" enabled="false" MACAddress="080027000001"/>
                    <Adapter slot="1" enabled="true" MACAddress="080027000002" type="82540EM"/>
                    </Hardware></vbox:Machine></VirtualSystem>"""));

    assertThat(vm.firmware()).contains(Firmware.UEFI);
    assertThat(vm.uuid()).contains("39a69c87-0433-4945-8e25-b89431544a28");
    assertThat(vm.nics())
        .containsExactly(new ForeignVm.Nic("82540EM", Optional.of("08:00:27:00:00:02")));
  }

  @Test
  void takesTheDefaultConfiguration() throws Exception {
    String cpus =
        "<Item ovf:configuration='%s'><rasd:ResourceType>3</rasd:ResourceType><rasd:VirtualQuantity>%d</rasd:VirtualQuantity></Item>";
    String xml =
        withHardware(cpus.formatted("medium", 4) + cpus.formatted("large", 8))
            .replace(
                "<References>",
                "<Configuration ovf:id='large'/><Configuration ovf:id='medium' ovf:default='true'/><References>");

    assertThat(read(xml).cpus()).contains(4);
  }

  @Test
  void putsTheBootDiskFirstAndKeepsAnEmptyDisk() throws Exception {
    String xml =
        shop.replace(" ovf:fileRef=\"file1\"", "")
            .replace(
                "</VirtualSystem>",
                "<vmw:BootOrderSection vmw:instanceId='5' vmw:type='disk'/></VirtualSystem>");

    assertThat(read(xml).disks())
        .containsExactly(
            new ForeignVm.Disk.Stored("Shop app-disk2.vmdk"),
            new ForeignVm.Disk.Empty(Size.mebibytes(32)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/etc/passwd",
        "../x.vmdk",
        "a/../../x.vmdk",
        "%2e%2e/x.vmdk",
        "http://example.com/x.vmdk",
        "C:\\x.vmdk",
        "a&#10;b",
        ""
      })
  void refusesAFileOutsideItsDirectory(String href) {
    assertThatThrownBy(() -> read(shop.replace("Shop app-disk2.vmdk", href)))
        .hasMessageContaining("not a file in its own directory");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<Envelope | <!DOCTYPE a><Envelope | DOCTYPE",
        "</Envelope> | <VirtualSystem/></Envelope> | 2 VMs",
        "<File ovf:id=\"file2\" | <File ovf:compression='gzip' ovf:id=\"file2\" | compressed",
        "ovf:fileRef=\"file2\" | ovf:parentRef='vmdisk1' | only the changes",
        "ovf:/disk/vmdisk2 | ovf:/disk/other | no file for the disk",
        ">256< | >-1< | not a size"
      })
  void refusesWithTheCause(String text, String replacement, String cause) {
    assertThatThrownBy(() -> read(shop.replace(text, replacement))).hasMessageContaining(cause);
  }

  @Test
  void aDamagedDescriptorIsReadOrRefused() {
    List<String> values =
        List.of(
            "",
            "0",
            "-1",
            "99999999999999999999",
            "%",
            "%zz",
            "${size}",
            "byte * 2^99",
            "/",
            "\u00e4");
    List<MatchResult> spots =
        Pattern.compile("(?<==\")[^\"]*|(?<=>)[^<\\n]+").matcher(shop).results().toList();
    Random random = new Random(83);
    int accepted = 0;
    for (int round = 0; round < 1000; round++) {
      MatchResult spot = spots.get(random.nextInt(spots.size()));
      String xml =
          shop.substring(0, spot.start())
              + values.get(random.nextInt(values.size()))
              + shop.substring(spot.end());
      try {
        assertThat(read(xml).disks().getFirst()).as(xml).isInstanceOf(ForeignVm.Disk.Stored.class);
        accepted++;
      } catch (OvfDescriptor.Unreadable e) {
        assertThat(e).as(xml).message().isNotBlank();
      }
    }
    assertThat(accepted).isBetween(100, 999);
  }
}
