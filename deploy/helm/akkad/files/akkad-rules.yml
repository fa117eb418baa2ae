# Alert rules for a cluster of akkad members that Prometheus scrapes as job "akkad" (see prometheus.yml).
# Rules written for etcd work too: all metrics except akkad_* and jvm_* have etcd's names.
groups:
  - name: akkad-cluster
    rules:
      - alert: MembersDown
        # A member that cannot be scraped, or that does not answer its peers.
        expr: |
          max by (job, namespace) (
            sum by (job, namespace) (up{job="akkad"} == bool 0)
            or
            count by (job, namespace) (
              sum by (job, namespace, To) (rate(etcd_network_peer_sent_failures_total{job="akkad"}[2m])) > 0.01
            )
          ) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} member(s) of {{ $labels.job }} are down"
      - alert: InsufficientMembers
        # The survivor of a pair is a quorum by itself.
        expr: |
          sum by (job, namespace) (up{job="akkad"} == bool 1)
            < ((count by (job, namespace) (up{job="akkad"}) + 1) / 2)
          unless max by (job, namespace) (akkad_pair_state{job="akkad", state="one_copy"}) == 1
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "only {{ $value }} member(s) of {{ $labels.job }} are left: no quorum, nothing can be written"
      - alert: NoLeader
        expr: etcd_server_has_leader{job="akkad"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "member {{ $labels.instance }} knows no leader"
      - alert: HighNumberOfLeaderChanges
        expr: |
          increase(
            (
              max by (job, namespace) (etcd_server_leader_changes_seen_total{job="akkad"})
              or 0 * absent(etcd_server_leader_changes_seen_total{job="akkad"})
            )[15m:1m]
          ) >= 4
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} leader changes within 15 minutes: slow disks, a slow network, or too little processor time"
      - alert: MemberCommunicationSlow
        expr: |
          histogram_quantile(
            0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket{job="akkad"}[5m])
          ) > 0.15
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "answers of member {{ $labels.To }} take {{ $value }} s to reach {{ $labels.instance }}"
      - alert: HighNumberOfFailedProposals
        expr: rate(etcd_server_proposals_failed_total{job="akkad"}[15m]) * 900 > 5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} proposals of {{ $labels.instance }} failed within 15 minutes"
      - alert: HeartbeatsLate
        expr: increase(etcd_server_heartbeat_send_failures_total{job="akkad"}[15m]) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "leader {{ $labels.instance }} sent {{ $value }} heartbeats late: its process is held up"
      - alert: ClusterNodeUnreachable
        expr: akkad_cluster_unreachable_members{job="akkad"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} gets no Akka heartbeats from {{ $value }} node(s)"

  # Only members with a witness have this metric; see docs/deploy/pair.md.
  - name: akkad-pair
    rules:
      - alert: PairWaiting
        expr: akkad_pair_state{job="akkad", state="waiting"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} waits for the other member: start that; forcing loses the writes that it took alone"
      - alert: PairHasOneCopy
        expr: akkad_pair_state{job="akkad", state="one_copy"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "new writes to the pair of {{ $labels.instance }} depend on one disk: start or replace the absent member"
      - alert: PairHasNoFailover
        expr: akkad_pair_state{job="akkad", state="no_failover"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the pair of {{ $labels.instance }} might not survive the loss of a member; akkadctl status says why"

  - name: akkad-requests
    rules:
      - alert: HighNumberOfFailedRequests
        expr: |
          100
            * sum without (grpc_type, grpc_code) (
              rate(grpc_server_handled_total{
                job="akkad",
                grpc_code=~"Unknown|FailedPrecondition|ResourceExhausted|Internal|Unavailable|DataLoss|DeadlineExceeded"
              }[5m])
            )
            / sum without (grpc_type, grpc_code) (rate(grpc_server_handled_total{job="akkad"}[5m]))
            > 5
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} % of {{ $labels.grpc_method }} on {{ $labels.instance }} fail"
      - alert: RequestsSlow
        # Only with --metrics=extensive.
        expr: |
          histogram_quantile(
            0.99,
            sum without (grpc_type) (
              rate(grpc_server_handling_seconds_bucket{
                job="akkad", grpc_method!="Defragment", grpc_type="unary"
              }[5m])
            )
          ) > 0.15
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "p99 of {{ $labels.grpc_method }} on {{ $labels.instance }} is {{ $value }} s"
      - alert: SlowApplies
        expr: increase(etcd_server_slow_apply_total{job="akkad"}[15m]) > 50
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} requests took too long to apply on {{ $labels.instance }}; its log says why"
      - alert: SlowReads
        expr: increase(etcd_server_slow_read_indexes_total{job="akkad"}[15m]) > 5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} reads on {{ $labels.instance }} were not confirmed by the leader in time"

  - name: akkad-disk
    rules:
      - alert: HighFsyncDurations
        expr: |
          histogram_quantile(
            0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="akkad"}[5m])
          ) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "p99 of the journal's syncs on {{ $labels.instance }} is {{ $value }} s"
      - alert: HighFsyncDurations
        expr: |
          histogram_quantile(
            0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="akkad"}[5m])
          ) > 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "p99 of the journal's syncs on {{ $labels.instance }} is {{ $value }} s"
      - alert: HighCommitDurations
        expr: |
          histogram_quantile(
            0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket{job="akkad"}[5m])
          ) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "p99 of the store's commits on {{ $labels.instance }} is {{ $value }} s"
      - alert: DatabaseQuotaLowSpace
        expr: last_over_time(akkad_quota_used_ratio{job="akkad"}[5m]) * 100 > 95
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "the store of {{ $labels.instance }} takes {{ $value }} % of its quota: compact, or raise the quota"
      - alert: HeapNearlyFull
        expr: |
          akkad_heap_advised_bytes{job="akkad"} / 1048576
          and akkad_heap_data_bytes{job="akkad"} / akkad_heap_data_limit_bytes{job="akkad"} > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the heap of {{ $labels.instance }} is nearly full: compact, delete keys, or set -Xmx{{ $value }}m"
      - alert: HeapFull
        expr: |
          akkad_heap_advised_bytes{job="akkad"} / 1048576
          and akkad_heap_data_bytes{job="akkad"} / akkad_heap_data_limit_bytes{job="akkad"} > 0.97
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "the heap of {{ $labels.instance }} is full: compact, delete keys, or set -Xmx{{ $value }}m"
      # With authentication on, only --listen-metrics-urls and root's certificate get the tenants' names.
      - alert: TenantNearLimit
        expr: |
          akkad_tenant_near_limit{job="akkad"} > 0
          or on (instance) akkad_tenants_near_limit{job="akkad"} > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "a tenant {{ $labels.tenant }} is at or near a limit: akkadctl tenant list says what helps"
      - alert: ExcessiveDatabaseGrowth
        expr: predict_linear(akkad_quota_used_ratio{job="akkad"}[4h], 4 * 60 * 60) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "the store of {{ $labels.instance }} will reach its quota within four hours"
      - alert: DatabaseHighFragmentationRatio
        expr: |
          (
            last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes{job="akkad"}[5m])
            / last_over_time(etcd_mvcc_db_total_size_in_bytes{job="akkad"}[5m])
          ) < 0.5
          and etcd_mvcc_db_total_size_in_use_in_bytes{job="akkad"} > 104857600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "only {{ $value }} of the store of {{ $labels.instance }} is in use"
      - alert: AlarmRaised
        expr: etcd_debugging_server_alarms{job="akkad"} > 0
        labels:
          severity: critical
        annotations:
          summary: "alarm {{ $labels.alarm_type }} of member {{ $labels.server_id }}"

  - name: akkad-process
    rules:
      - alert: FileDescriptorsRunOut
        expr: |
          100 * process_open_fds{job="akkad"} / process_max_fds{job="akkad"} > 80
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value }} % of its file descriptors"
      - alert: LongGcPauses
        expr: |
          histogram_quantile(0.99, rate(akkad_gc_pause_seconds_bucket{job="akkad"}[5m])) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "p99 of the collector's pauses on {{ $labels.instance }} is {{ $value }} s: give it more heap"
      - alert: ActorFallsBehind
        expr: akkad_actor_mailbox_messages{job="akkad"} > 10000
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} messages wait for {{ $labels.actor }} of {{ $labels.instance }}"
      - alert: ActorsDie
        expr: increase(akkad_actor_starts_total{job="akkad"}[15m]) > 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.actor }} of {{ $labels.instance }} was started {{ $value }} times within 15 minutes"
      - alert: AnswerMemoryFull
        expr: |
          akkad_answer_memory_bytes{job="akkad"}
            / ignoring (area) jvm_memory_max_bytes{job="akkad", area="heap"} > 0.35
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "clients of {{ $labels.instance }} do not take their answers: long lists are about to be refused"
      - alert: CutOverUnfinished
        expr: akkad_standby_mode{job="akkad"} > 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "clients of {{ $labels.instance }} wait: run akkadctl follow with --cut-over or --abort"
      - alert: CertificateExpiresSoon
        expr: (akkad_certificate_renewal_timestamp_seconds{job="akkad"} > 0) < time()
        labels:
          severity: warning
        annotations:
          summary: "renew the {{ $labels.port }} certificate of {{ $labels.instance }}; its log names the file"
      - alert: CertificateExpired
        expr: (akkad_certificate_expiry_timestamp_seconds{job="akkad"} > 0) < time()
        labels:
          severity: critical
        annotations:
          summary: "new connections to the {{ $labels.port }} port of {{ $labels.instance }} fail"
      - alert: BackupMissing
        expr: akkad_server_backup_missing{job="akkad"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "the settings of {{ $labels.instance }} name a backup, and none has reported"
      - alert: BackupStoppedReporting
        expr: akkad_server_backup_stale{job="akkad"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "the last backup that {{ $labels.instance }} knows of is stale; akkadctl status says how old it is"
      - alert: AutopilotWaits
        expr: akkad_autopilot_waiting_seconds{job="akkad"} > 300
        labels:
          severity: warning
        annotations:
          summary: "autopilot on {{ $labels.instance }} cannot go on with a join or a repair; akkadctl status says why"
      - alert: AutopilotKeptOldFiles
        expr: akkad_autopilot_files_aside{job="akkad"} > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} was rebuilt; check its disk and delete member.damaged, which blocks the next repair"
      - alert: AutopilotPaused
        expr: akkad_autopilot_paused{job="akkad"} > 0
        for: 6h
        labels:
          severity: warning
        annotations:
          summary: "autopilot is still paused: run akkadctl autopilot resume"
      - alert: TwoHistories
        expr: increase(akkad_peer_dropped_messages_total{job="akkad", reason="other_history"}[5m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "a peer of {{ $labels.instance }} has the data of another founding or restore; see akkadctl status"
      - alert: GuardFailing
        expr: akkad_guard_failing{job="akkad"} > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.guard }} of {{ $labels.instance }} is not in force as set; see akkadctl status"
      - alert: ConnectionsRefused
        expr: increase(akkad_client_connections_refused_total{job="akkad"}[5m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is short of file descriptors; find the client that leaks connections"
