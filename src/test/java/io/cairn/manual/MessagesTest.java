package io.cairn.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.MessageCode;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.view.explain.MessageHelp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MessagesTest {
  private final List<MessageHelp> messages;

  MessagesTest() throws IOException {
    messages = MessageTexts.all();
  }

  @Test
  void pageFollowsFromTheSource() {
    Golden.check(Path.of("docs/messages.md"), MessagesPage.text(messages));
  }

  @Test
  void shippedTextsFollowFromTheSource() {
    Golden.check(
        Path.of("src/main/resources/io/cairn/view/explain/messages.txt"),
        MessageTexts.resource(messages));
    assertThat(MessageHelp.all()).isEqualTo(messages);
  }

  @Test
  void everyCodeOfTheCataloguesHasOneText() {
    Set<String> codes =
        Stream.<MessageCode>concat(Stream.of(Code.values()), Stream.of(ProblemCode.values()))
            .map(MessageCode::id)
            .collect(Collectors.toSet());
    assertThat(messages).map(MessageHelp::code).containsExactlyInAnyOrderElementsOf(codes);
    assertThat(MessagesPage.RETIRED.split("\\s")).doesNotContainAnyElementsOf(codes);
    assertThat(MessagesPage.text(messages)).doesNotContain(": null\n");
  }
}
