package io.cairn.contract.files;

import java.util.ArrayList;
import java.util.List;

/** The difference between two texts, as lines that begin with a space, a minus or a plus. */
public final class LineDiff {
  private static final int CONTEXT = 2;

  /** The largest table, 16 MB. Beyond it the changed part is shown as removed and added. */
  private static final long MOST_CELLS = 4_000_000;

  private LineDiff() {}

  /** The changed lines with their context; {@code ...} separates two changes. */
  public static List<String> of(String before, String after) {
    List<String> all = aligned(before.lines().toList(), after.lines().toList());
    List<String> shown = new ArrayList<>();
    int last = -1;
    for (int i = 0; i < all.size(); i++) {
      List<String> near =
          all.subList(Math.max(0, i - CONTEXT), Math.min(all.size(), i + CONTEXT + 1));
      if (near.stream().anyMatch(line -> !line.startsWith(" "))) {
        if (last >= 0 && last < i - 1) {
          shown.add("...");
        }
        shown.add(all.get(i));
        last = i;
      }
    }
    return shown;
  }

  private static List<String> aligned(List<String> old, List<String> now) {
    int shorter = Math.min(old.size(), now.size());
    int head = 0;
    while (head < shorter && old.get(head).equals(now.get(head))) {
      head++;
    }
    int tail = 0;
    while (head + tail < shorter && old.reversed().get(tail).equals(now.reversed().get(tail))) {
      tail++;
    }
    List<String> lines = new ArrayList<>();
    old.subList(0, head).forEach(line -> lines.add(" " + line));
    lines.addAll(
        middle(old.subList(head, old.size() - tail), now.subList(head, now.size() - tail)));
    old.subList(old.size() - tail, old.size()).forEach(line -> lines.add(" " + line));
    return lines;
  }

  /** By the longest common subsequence. */
  private static List<String> middle(List<String> old, List<String> now) {
    List<String> lines = new ArrayList<>();
    int i = 0;
    int j = 0;
    if ((long) old.size() * now.size() <= MOST_CELLS) {
      int[][] common = commonLengths(old, now);
      while (i < old.size() && j < now.size()) {
        if (old.get(i).equals(now.get(j))) {
          lines.add(" " + old.get(i++));
          j++;
        } else if (common[i + 1][j] >= common[i][j + 1]) {
          lines.add("-" + old.get(i++));
        } else {
          lines.add("+" + now.get(j++));
        }
      }
    }
    old.subList(i, old.size()).forEach(line -> lines.add("-" + line));
    now.subList(j, now.size()).forEach(line -> lines.add("+" + line));
    return lines;
  }

  private static int[][] commonLengths(List<String> old, List<String> now) {
    int[][] common = new int[old.size() + 1][now.size() + 1];
    for (int i = old.size() - 1; i >= 0; i--) {
      for (int j = now.size() - 1; j >= 0; j--) {
        common[i][j] =
            old.get(i).equals(now.get(j))
                ? common[i + 1][j + 1] + 1
                : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
    return common;
  }
}
