#!/bin/sh
# The time to check a file, by the number of layers on one node.
set -eu
cd "$(dirname "$0")/.."
. bench/support/common.sh

# in a process of its own for each size, without the start of Java and with code that it has compiled
check() {
  . bin/find-jdk.sh
  find_jdk
  ./mvnw -q test-compile dependency:build-classpath -Dmdep.outputFile=target/bench.classpath -Dmdep.includeScope=test
  before=
  echo "layers  check (ms of processor time)  times as much"
  for layers in 200 2000 20000; do
    took=$("$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms128m -Xmx2g \
      -cp "target/test-classes:target/classes:$(cat target/bench.classpath)" io.cairn.cli.ManyLayers "$layers")
    printf '%6d %29s %14s\n' "$layers" "$took" "${before:+$(ratio "$took" "$before")}"
    before=$took
  done
}

check
