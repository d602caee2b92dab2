# Alert rules for the metrics of `cairn status --prometheus`; see ../monitoring.md. They expect a survey every minute or two.
groups:
  - name: cairn
    rules:
      # A failed scrape ends a cluster's series, and absent() is silent while another cluster has one: so look back a day.
      # A cluster that you remove or rename fires for that day.
      - alert: CairnMetricsStale
        expr: time() - max by (cluster) (max_over_time(cairn_survey_timestamp_seconds[1d])) > 600 or absent(cairn_survey_timestamp_seconds)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "No recent survey of {{ or $labels.cluster \"any cluster\" }}, so Cairn's other alerts are blind."

      - alert: CairnNodeDown
        expr: cairn_node_up == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} does not answer."

      - alert: CairnLayerFailed
        expr: cairn_layer_health{health="failed"} == 1
        for: 3m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.layer }} has failed on {{ $labels.node }}. Run 'cairn status'."

      - alert: CairnNoQuorum
        expr: max by (cluster) (cairn_node_quorum) == 0
        for: 3m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.cluster }} has no quorum, and cannot fail over."

      # every state but these two: a lost replica or disk, an overdue backup, a blocked probe
      - alert: CairnClusterUnhealthy
        expr: sum by (cluster) (cairn_cluster_health{health=~"ok|busy"}) == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.cluster }} is not healthy. Run 'cairn status'."

      - alert: CairnResyncStalled
        expr: cairn_layer_sync_ratio == cairn_layer_sync_ratio offset 2h
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The resync of {{ $labels.layer }} on {{ $labels.node }} has gained less than 1 % in two hours."

      # a volume group may be allocated in full
      - alert: CairnLayerFilling
        expr: cairn_layer_used_bytes{type!="vg"} / cairn_layer_size_bytes > 0.9
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.layer }} on {{ $labels.node }} is {{ $value | humanizePercentage }} full."

      - alert: CairnDrift
        expr: cairn_plan_steps > 0
        for: 1h
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.cluster }} differs from its cluster file. Run 'cairn plan'."
