#!/bin/sh
# Survey and plan of 100 nodes of 50 layers each, which answer from memory.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

missed=

# In a process of its own for each size, with the JVM options of ./cairn. The replies of finished nodes come from an
# earlier survey and plan in that process, so only their first parse is cold, and their memory figure includes both.
# Fresh nodes start cold; their plan has 140 steps per node.
plan() {
  . bin/find-jdk.sh
  find_jdk
  # what the nodes answer from memory is recorded, and must be what they are asked today
  ./mvnw -q test-compile surefire:test -Dtest.excludedTags=none -Dtest.groups=bench > "$log" 2>&1 || { cat "$log" >&2; exit 1; }
  ./mvnw -q test-compile dependency:build-classpath -Dmdep.outputFile=target/bench.classpath -Dmdep.includeScope=test
  echo "state     nodes  file read  survey  plan  again: file read  survey  plan  processor  (ms)  answers  resident (MiB)"
  for size in fresh:100 finished:100; do
    state=${size%:*}
    nodes=${size#*:}
    if "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms128m -Xmx2g \
      -cp "target/test-classes:target/classes:$(cat target/bench.classpath)" io.cairn.cli.PlanBenchmark \
      "$state" "$nodes" 3 > "$log" 2>&1; then
      awk '{ read[$4] = $6; survey[$4] = $8; plan[$4] = $10; answers = $14; resident[$4] = $16; used[$4] = $18 }
        END { printf "%-8s %6d %10d %7d %5d %17d %7d %5d %10d %14d %15d\n", $1, $2, read[0], survey[0], plan[0],
          read[2], survey[2], plan[2], used[2], answers / 1024, resident[2] / 1024 }' "$log"
    else
      # told and not left out: what cannot be measured is a result, too
      echo "$state $nodes: not measured: $(grep -m 1 -o 'TOO_LARGE.*\|java\..*' "$log" | cut -c 1-160)"
      missed=yes
    fi
  done
  [ -z "$missed" ] || { echo "bench: not every size could be measured" >&2; exit 1; }
}

plan
