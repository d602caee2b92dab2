# For promtool test rules: how many alerts fire, and when.
rule_files: [../../../../docs/prometheus/rules.yml]
tests:
  # the server of one cluster dies; that of another moves to a new port
  - interval: 1m
    input_series:
      - { series: 'cairn_survey_timestamp_seconds{cluster="dead",instance="a"}', values: 0+60x10 stale }
      - { series: 'cairn_survey_timestamp_seconds{cluster="moved",instance="b"}', values: 0+60x10 stale }
      - { series: 'cairn_survey_timestamp_seconds{cluster="moved",instance="c"}', values: _x11 660+60x1400 }
    alert_rule_test:
      - { alertname: CairnMetricsStale, eval_time: 20m }
      - alertname: CairnMetricsStale
        eval_time: 30m
        exp_alerts: &dead
          - exp_labels: { cluster: dead, severity: warning }
            exp_annotations: { summary: "No recent survey of dead, so Cairn's other alerts are blind." }
      - { alertname: CairnMetricsStale, eval_time: 23h, exp_alerts: *dead }
  - interval: 1m
    input_series:
      - { series: 'cairn_survey_timestamp_seconds{cluster="c"}', values: 0+60x30 1800x30 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="CairnMetricsStale", alertstate="firing"}) or vector(0)
        eval_time: 30m
        exp_samples: [{ value: 0 }]
      - expr: count(ALERTS{alertname="CairnMetricsStale", alertstate="firing"}) or vector(0)
        eval_time: 50m
        exp_samples: [{ value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'cairn_node_up{cluster="c",node="a"}', values: 1 0 0 1x10 0x10 }
      - { series: 'cairn_layer_health{cluster="c",layer="db",health="failed"}', values: 0x10 1x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="CairnNodeDown", alertstate="firing"}) or vector(0)
        eval_time: 10m
        exp_samples: [{ value: 0 }]
      - expr: count(ALERTS{alertname="CairnNodeDown", alertstate="firing"}) or vector(0)
        eval_time: 22m
        exp_samples: [{ value: 1 }]
      - expr: count(ALERTS{alertname="CairnLayerFailed", alertstate="firing"}) or vector(0)
        eval_time: 10m
        exp_samples: [{ value: 0 }]
      - expr: count(ALERTS{alertname="CairnLayerFailed", alertstate="firing"}) or vector(0)
        eval_time: 20m
        exp_samples: [{ value: 1 }]
      - expr: count(ALERTS{alertname="CairnMetricsStale", alertstate="firing"}) or vector(0)
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'cairn_node_quorum{cluster="c",node="a"}', values: 0x20 }
      - { series: 'cairn_node_quorum{cluster="c",node="b"}', values: 1x10 0x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="CairnNoQuorum", alertstate="firing"}) or vector(0)
        eval_time: 10m
        exp_samples: [{ value: 0 }]
      - expr: count(ALERTS{alertname="CairnNoQuorum", alertstate="firing"}) or vector(0)
        eval_time: 20m
        exp_samples: [{ value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'cairn_cluster_health{cluster="c",health="ok"}', values: 0x40 }
      - { series: 'cairn_cluster_health{cluster="c",health="busy"}', values: 1x20 0x20 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="CairnClusterUnhealthy", alertstate="firing"}) or vector(0)
        eval_time: 20m
        exp_samples: [{ value: 0 }]
      - expr: count(ALERTS{alertname="CairnClusterUnhealthy", alertstate="firing"}) or vector(0)
        eval_time: 40m
        exp_samples: [{ value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'cairn_layer_sync_ratio{layer="slow"}', values: 0+0.001x140 }
      - { series: 'cairn_layer_sync_ratio{layer="stalled"}', values: 0.4x140 }
      - { series: 'cairn_plan_steps{cluster="c"}', values: 2x140 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="CairnResyncStalled", alertstate="firing"}) or vector(0)
        eval_time: 140m
        exp_samples: [{ value: 1 }]
      - expr: count(ALERTS{alertname="CairnDrift", alertstate="firing"}) or vector(0)
        eval_time: 30m
        exp_samples: [{ value: 0 }]
      - expr: count(ALERTS{alertname="CairnDrift", alertstate="firing"}) or vector(0)
        eval_time: 70m
        exp_samples: [{ value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'cairn_layer_used_bytes{type="vg"}', values: 95x15 }
      - { series: 'cairn_layer_used_bytes{type="thinpool"}', values: 95x15 }
      - { series: 'cairn_layer_size_bytes{type="vg"}', values: 100x15 }
      - { series: 'cairn_layer_size_bytes{type="thinpool"}', values: 100x15 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="CairnLayerFilling", alertstate="firing"}) or vector(0)
        eval_time: 15m
        exp_samples: [{ value: 1 }]
