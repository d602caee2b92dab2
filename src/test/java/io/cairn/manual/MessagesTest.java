package io.cairn.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.MessageCode;
import io.cairn.diagnostic.ProblemCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessagesTest {
  @Test
  void pageFollowsFromTheSource() throws IOException {
    Golden.check(Path.of("docs/messages.md"), MessagesPage.text());
  }

  @Test
  void everyCodeOfTheCataloguesIsOnThePage() throws IOException {
    Set<String> codes =
        Stream.<MessageCode>concat(Stream.of(Code.values()), Stream.of(ProblemCode.values()))
            .map(MessageCode::id)
            .collect(Collectors.toSet());
    Set<String> told =
        Pattern.compile("(?m)^(?:### |\\| )([A-Z]+-\\d+)")
            .matcher(MessagesPage.text())
            .results()
            .map((MatchResult entry) -> entry.group(1))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(told).isEqualTo(codes);
    assertThat(MessagesPage.RETIRED.split("\\s")).doesNotContainAnyElementsOf(codes);
    assertThat(MessagesPage.text()).doesNotContain(": null\n");
  }
}
