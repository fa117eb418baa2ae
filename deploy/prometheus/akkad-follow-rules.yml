# Alerts for `akkadctl follow --listen-metrics-url`. Remove them after a cut-over, when that command exits.
groups:
  - name: akkad-follow
    rules:
      - alert: FollowerLags
        expr: akkad_follow_lag_seconds{job="akkad-follow"} > 30
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "the target of {{ $labels.instance }} may lack the writes of {{ $value | humanizeDuration }}"
      - alert: FollowerDown
        expr: up{job="akkad-follow"} == 0 or absent(up{job="akkad-follow"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "akkadctl follow is down: once the source compacts past it, its target must be restored again"
      - alert: FollowerUnverified
        expr: >-
          time() - akkad_follow_hashes_equal_timestamp_seconds{job="akkad-follow"}
          > 1500 + (akkad_follow_compare_interval_seconds{job="akkad-follow"} > 0)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot compare the hashes of its source and its target"
