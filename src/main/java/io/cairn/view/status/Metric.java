package io.cairn.view.status;

/** The gauges of {@link Metrics}, named by Prometheus' "Metric and label naming". */
enum Metric {
  SURVEY("survey_timestamp_seconds", "The time of the survey that these metrics come from."),
  CLUSTER_HEALTH("cluster_health", "1 for the health of the cluster's worst part."),
  CHANGING("cluster_changing", "1 while a Cairn command changes the cluster."),
  FINDINGS("findings", "The number of findings with that message code."),
  PLAN_REFUSED("plan_refused", "1 if an error prevents planning."),
  PLAN_STEPS("plan_steps", "The number of steps that cairn apply would run."),
  NODE_UP("node_up", "1 if the node answered the survey."),
  QUORUM("node_quorum", "1 if Pacemaker runs on the node, in a partition with quorum."),
  LAYER_HEALTH("layer_health", "1 for the layer's health on the node."),
  LAYER_ACTIVE("layer_active", "1 if the layer is primary, mounted or running on the node."),
  LAYER_USED("layer_used_bytes", "The used space of a file system, pool or volume group."),
  LAYER_SIZE("layer_size_bytes", "The total space of a file system, pool or volume group."),
  SYNC_PROGRESS("layer_sync_ratio", "The progress of a running resync or verification."),
  OUT_OF_SYNC("drbd_out_of_sync_bytes", "The data that DRBD has marked as out of sync."),
  LAG_BYTES("drbd_lag_bytes", "The data that the replica at the other site lacks."),
  LAG_SECONDS("drbd_lag_seconds", "The time by which the replica at the other site is behind."),
  LAST_BACKUP(
      "backup_last_success_timestamp_seconds",
      "The start of the layer's last complete backup; 0 if there is none."),
  LAST_RESTORE_TEST(
      "backup_last_restore_test_timestamp_seconds",
      "The time of the layer's last successful restore test; 0 if there is none."),
  LAST_REHEARSAL(
      "rehearsal_last_success_timestamp_seconds",
      "The time of the layer's last successful rehearsal on this standby; 0 if there is none."),
  REHEARSAL_START(
      "rehearsal_start_seconds", "The time that the copy took to start in that rehearsal.");

  private final String name;
  private final String help;

  Metric(String name, String help) {
    this.name = name;
    this.help = help;
  }

  String id() {
    return "cairn_" + name;
  }

  String help() {
    return help;
  }
}
