package io.cairn.failover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single replica gets its peer, with faults between any two steps. */
@Tag("slow")
class FirstPeerSearchTest {
  @Test
  void startsAloneOnlyUntilItHasAPeer(@TempDir Path directory) throws IOException {
    Searches today = new Searches(Product.today(), directory, new HashMap<>());
    today.assertNoCounterexample(
        Design.FIRST_PEER,
        new Search.Scope(2, Search.Pace.UNATTENDED, "reset|reboot|cut|power-off db2"));
    today.assertNoCounterexample(
        Design.FIRST_PEER, new Search.Scope(3, Search.Pace.AT_ANY_MOMENT, ""));
  }
}
