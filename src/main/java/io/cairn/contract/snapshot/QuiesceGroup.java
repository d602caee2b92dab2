package io.cairn.contract.snapshot;

import io.cairn.contract.QuiesceHooks;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The layers that are quiesced together on one node while their backing devices are snapshotted, on
 * that node and on others.
 *
 * <p>Cairn may die meanwhile, so a timer on the node resumes them after {@link #MOST_SECONDS}
 * seconds. The resume step fails if the timer fired first, because the snapshots may then be
 * inconsistent with each other.
 *
 * @param of the layer that is snapshotted
 * @param held in the order in which they are quiesced; they are resumed in reverse
 */
public record QuiesceGroup(LayerName of, List<QuiesceHooks> held, NodeName node) {
  private static final int MOST_SECONDS = 60;

  public QuiesceGroup {
    held = List.copyOf(held);
  }

  private String unit() {
    return "cairn-still-" + of;
  }

  private String flag() {
    return "/run/cairn/still/" + of;
  }

  private String names() {
    return held.stream().map(each -> each.layer().text()).collect(Collectors.joining(", "));
  }

  private String resumeScript() {
    return held.reversed().stream()
        .map(each -> each.resumeScript() + " || true")
        .collect(Collectors.joining("; "));
  }

  /** Quiesces the layers; earlier writes are on disk afterwards. */
  public Step hold() {
    Step.Builder step =
        Step.layer(of, "hold", node)
            .says("Quiesce " + names(), "the snapshots must be consistent with each other")
            .mark(PlanSymbol.CHANGE)
            .runs(Command.script(holdScript()));
    held.forEach(each -> step.guard(each.inUse()));
    return step.build();
  }

  private String holdScript() {
    String later = "rm --force %s; %s".formatted(flag(), resumeScript());
    String prepare =
        held.stream()
            .map(QuiesceHooks::prepare)
            .filter(text -> !text.isEmpty())
            .map(text -> text + "\n")
            .collect(Collectors.joining());
    String hold =
        held.stream()
            .map(
                each ->
                    "%s && is_in_time || { rm --force %s; %s; systemctl stop %s.timer; exit 1; }"
                        .formatted(each.hold(), flag(), resumeScript(), unit()))
            .collect(Collectors.joining("\n"));
    return Script.of(
            """
            @prepare@mkdir -p /run/cairn/still
            systemctl stop @unit@.timer 2> /dev/null || true
            systemd-run --quiet --collect --unit=@unit@ --on-active=@seconds@ --timer-property=AccuracySec=1s /bin/sh -c @onTimeout@
            : > @flag@
            is_in_time() { [ -e @flag@ ] || { echo 'quiescing took over @seconds@ s; try again, now that the caches are flushed' >&2; return 1; }; }
            @quiesce@""")
        .withShell("prepare", prepare)
        .withShell("unit", unit())
        .withShell("seconds", MOST_SECONDS)
        .with("onTimeout", later)
        .withShell("flag", flag())
        .withShell("quiesce", hold)
        .text();
  }

  /** Resumes the layers; fails if the timer has already resumed them. */
  public Step resume() {
    return Step.layer(of, "let-go", node)
        .says("Resume " + names(), "the snapshots are taken")
        .mark(PlanSymbol.CHANGE)
        .runs(
            Command.script(
                Script.of(
                        """
                        @resume@
                        systemctl stop @unit@.timer
                        [ -e @flag@ ] || {
                          echo 'they resumed automatically after @seconds@ s, before this step: the snapshots may be inconsistent with each other; delete them' >&2
                          exit 1
                        }
                        rm --force @flag@""")
                    .withShell("resume", resumeScript())
                    .withShell("unit", unit())
                    .withShell("flag", flag())
                    .withShell("seconds", MOST_SECONDS)
                    .text()))
        .build();
  }
}
