package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.RehearsalGrammar;
import io.cairn.cluster.grammar.ScheduleSuggestions;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The checks of valid schedules that do not mean what they seem to say. */
record ScheduleChecks(Draft draft, Problems problems) {
  /** A date without the leading {@code *-} looks like a range of hours or days. */
  private static final Pattern BARE_DATE =
      Pattern.compile(
          "(?<weekdays>[A-Za-z]\\S* +)?(?<month>\\d[\\d,./]*)-(?<day>\\d[\\d,./]*)(?: +[\\d*]\\S*:\\S+)?(?: +[A-Z]\\S*)?");

  void run() {
    Stream.concat(draft.file().fields("backup").stream(), draft.layers().values().stream())
        .flatMap(
            fields ->
                Stream.concat(Stream.of(fields), fields.fields(RehearsalGrammar.REHEARSE).stream()))
        .flatMap(fields -> fields.value("every").stream())
        .map(Draft::words)
        .forEach(
            every -> {
              every.forEach(this::bareDate);
              splitWeekdays(every);
            });
  }

  private void bareDate(Value.Word every) {
    Matcher date = BARE_DATE.matcher(every.text());
    if (!date.matches()) {
      return;
    }
    String month = date.group("month");
    String day = date.group("day");
    boolean hasWeekdays = date.group("weekdays") != null;
    String hours = ScheduleSuggestions.meant(every.text());
    problems.add(
        problems
            .at(hasWeekdays ? ProblemCode.RANGE_AS_DATE : ProblemCode.DOUBTFUL_VALUE, every.at())
            .saw("%s-%s means %s".formatted(month, day, inWords(month, day)), "")
            .because(
                "Nothing runs on any other date"
                    + (hasWeekdays ? ", or in a year in which it falls on another weekday." : "."))
            .correct(
                "%s; if you mean the date, write *-%s-%s"
                    .formatted(
                        hours.matches(".*\\d\\.\\.\\d.*")
                            ? "for these hours: " + hours
                            : "write a range with two dots, as in 9..17:00 or *-*-1..5",
                        month,
                        day)));
  }

  private static String inWords(String month, String day) {
    return (month + day).matches("\\d+")
        ? day + " " + Month.of(Integer.parseInt(month)).getDisplayName(TextStyle.FULL, Locale.US)
        : "day " + day + " of month " + month;
  }

  /** YAML reads {@code [Mon,Wed 03:00]} as two schedules. */
  private void splitWeekdays(List<Value.Word> every) {
    if (every.stream().anyMatch(word -> word.text().contains(" "))) {
      every.stream()
          .filter(
              word -> word.text().matches("(?i)(?!month)(?:mon|tue|wed|thu|fri|sat|sun)[a-z.-]*"))
          .forEach(
              word ->
                  problems.add(
                      problems
                          .at(ProblemCode.DOUBTFUL_VALUE, word.at())
                          .saw(
                              Problems.quote(word.text()) + " is a schedule of its own, at 00:00",
                              "")
                          .because("In brackets a comma ends the value.")
                          .correct(
                              "quote a schedule with commas, as in \"Mon,Wed 03:00\", or give each day its time")));
    }
  }
}
