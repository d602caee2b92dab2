package io.cairn.contract.systemd;

import io.cairn.contract.fact.SharedQuery;
import io.cairn.shell.Script;
import java.util.List;

/** The properties of systemd units for the probes of a survey, from one {@code systemctl show}. */
public final class UnitProperties {
  private static final String QUERY =
      Script.resource(UnitProperties.class, "properties-probe.sh").text();

  private UnitProperties() {}

  /** For a unit, and for the database clusters that Debian's postgresql.service starts. */
  public static SharedQuery of(String unit) {
    return query(List.of(unit));
  }

  /** For units that matter only while {@code condition}, a unit of the probe, is not active. */
  public static SharedQuery unlessActive(String condition, List<String> units) {
    return query(List.of(condition + " " + String.join(" ", units)));
  }

  private static SharedQuery query(List<String> arguments) {
    return new SharedQuery("properties", QUERY, arguments);
  }

  /**
   * Shell that sets {@code $described}, and defines {@code is_described PROPERTY=VALUE}. That also
   * fails if the value is unknown, so its failure proves nothing.
   */
  public static String lookUp(String unit) {
    return Script.resource(UnitProperties.class, "described-probe.sh").with("unit", unit).text();
  }
}
