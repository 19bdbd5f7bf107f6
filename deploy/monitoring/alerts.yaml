# Alerts for Paxon. Each job is one cluster. docs/monitoring.md says what to do about each alert.
groups:
  - name: paxon
    rules:
      - alert: PaxonClusterUnavailable
        expr: (sum by (job) (paxon_ready) or 0 * count by (job) (up{job=~".*paxon.*"})) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No process of {{ $labels.job }} can serve.

      - alert: PaxonProcessDown
        expr: up{job=~".*paxon.*"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} does not answer scrapes."

      - alert: PaxonProcessStalled
        expr: paxon_healthy == 0 unless paxon_directory_gone == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The event loop or the disk of {{ $labels.process }} of {{ $labels.job }} is blocked.

      - alert: PaxonDirectoryGone
        expr: paxon_directory_gone == 1
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.process }} of {{ $labels.job }} has lost its directory. Do not restart it."

      - alert: PaxonFileDamaged
        expr: paxon_damaged_files > 0
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.process }} of {{ $labels.job }} has a damaged file. Keep it running."

      - alert: PaxonProcessNotReady
        expr: paxon_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.process }} of {{ $labels.job }} cannot serve."

      - alert: PaxonProcessLeftBehind
        expr: paxon_left_behind == 1 unless on (job, process) paxon_image_needed
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.process }} of {{ $labels.job }} cannot catch up any more."

      - alert: PaxonOrdersDiffer
        expr: paxon_peer_differs_first_instance > 0
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.process }} and {{ $labels.peer }} of {{ $labels.job }} have delivered different messages,
            from instance {{ printf "%.0f" $value }} on.

      # A liar can export anything. So more processes must say this than may lie.
      - alert: PaxonProcessLied
        expr: >-
          count by (job, peer) (max by (job, instance, peer) (paxon_peer_convicted) == 1)
          > on (job) group_left quantile by (job) (0.5, max by (job, instance) (paxon_tolerated_liars))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.peer }} of {{ $labels.job }} has signed two proposals for one instance."

      # A leader that was lost and found again counts only at a process that has led, and so has lost its
      # quorum. A follower that misses its leader says nothing about the cluster.
      - alert: PaxonFrequentLeaderChanges
        expr: >-
          max by (job) (sum without (cause) (increase(paxon_leaders_replaced_total[15m]))) > 6
          or max by (job) (increase(paxon_leader_changes_total[15m]) * max_over_time(paxon_is_leader[15m])) > 6
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The leader of {{ $labels.job }} has changed more than 6 times in 15 minutes.

      - alert: PaxonPeerDisconnected
        expr: paxon_peer_connected == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.process }} of {{ $labels.job }} has no connection to {{ $labels.peer }}."

      # A process that no longer hears a peer has an outdated view of it, and one without a leader may lag
      # itself. Their views count only if there is no other.
      - alert: PaxonPeerLagging
        expr: >-
          (max by (job, peer) (paxon_peer_lag_instances and paxon_peer_silence_seconds < 10
          and on (job, instance) paxon_leader > 0)
          or max by (job, peer) (paxon_peer_lag_instances)) > 10000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} of {{ $labels.job }} is more than 10,000 instances behind."

      - alert: PaxonStoreLacksChanges
        expr: paxon_registers_whole == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.process }} of {{ $labels.job }} may lack changes that the others have."

      - alert: PaxonPeersRefused
        expr: rate(paxon_peer_refusals_total[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.process }} of {{ $labels.job }} keeps refusing another process."

      - alert: PaxonSlowFsync
        expr: >-
          histogram_quantile(0.99,
          sum by (job, process, le) (rate(paxon_fsync_duration_seconds_bucket[5m]))) > 0.128
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: More than 1% of the fsyncs of {{ $labels.process }} of {{ $labels.job }} take over 128 ms.

      - alert: PaxonDiskFillingUp
        expr: >-
          predict_linear(paxon_disk_free_bytes[1h], 6 * 3600) < 0
          and paxon_disk_free_bytes / paxon_disk_size_bytes < 0.5
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The disk of {{ $labels.process }} of {{ $labels.job }} will be full within 6 hours.

      - alert: PaxonDiskAlmostFull
        expr: paxon_disk_free_bytes / paxon_disk_size_bytes < 0.05
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Less than 5% of the disk of {{ $labels.process }} of {{ $labels.job }} is free.

      - alert: PaxonMemoryAlmostFull
        expr: >-
          min_over_time(go_memstats_heap_alloc_bytes[10m]) / go_gc_gomemlimit_bytes
          * on (job, instance) group_left (process) paxon_build_info > 0.8
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The live memory of {{ $labels.process }} of {{ $labels.job }} is above 80% of GOMEMLIMIT.

      - alert: PaxonSharedDiskFailing
        expr: paxon_shared_disk_failing == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The shared disk {{ $labels.disk }} fails for {{ $labels.process }} of {{ $labels.job }}.

      - alert: PaxonSharedDiskSlow
        expr: rate(paxon_shared_disk_fsync_seconds_total[5m]) / rate(paxon_shared_disk_fsyncs_total[5m]) > 0.128
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            The fsyncs of {{ $labels.process }} of {{ $labels.job }} on the shared disk {{ $labels.disk }}
            take over 128 ms on average.

      - alert: PaxonSharedDiskAlmostFull
        expr: >-
          paxon_shared_disk_free_bytes / paxon_shared_disk_size_bytes < 0.2
          or paxon_shared_disk_free_inodes / paxon_shared_disk_inodes < 0.2
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Less than 20% of the bytes or inodes of the shared disk {{ $labels.disk }} of {{ $labels.job }} are free.

      - alert: PaxonMachineBlocked
        expr: paxon_machine_blocked == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: One command blocks the state machine of {{ $labels.process }} of {{ $labels.job }}.

      - alert: PaxonSnapshotsFailing
        expr: paxon_image_failing == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.process }} of {{ $labels.job }} cannot write a snapshot.
            Its history grows, or with a Durable machine a peer cannot catch up from it.
            Delete nothing before "paxon status" has shown why.

      - alert: PaxonReplicasDiffer
        expr: paxon_warning{kind=~"differs|disputed"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The state machine of {{ $labels.process }} of {{ $labels.job }} differs from that of a peer.

      # The kinds that are left out have alerts of their own.
      - alert: PaxonWarningLasts
        expr: paxon_warning{kind!~"snapshot|differs|disputed|clock|time|files"} == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.process }} of {{ $labels.job }} has a warning of the kind {{ $labels.kind }},
            which "paxon status" explains.

      - alert: PaxonMachineBehind
        expr: >-
          paxon_machine_unapplied_instances
          and paxon_machine_stalled == 1 unless paxon_machine_blocked == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            The state machine of {{ $labels.process }} of {{ $labels.job }} is too far behind to serve,
            with {{ printf "%.0f" $value }} unapplied instances.

      - alert: PaxonClockWrong
        expr: abs(paxon_machine_clock_offset_seconds) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.process }} of {{ $labels.job }} differs from those of the members.

      - alert: PaxonTimeAhead
        expr: max by (job) (paxon_machine_time_ahead_seconds) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The agreed time of {{ $labels.job }} is ahead of the clocks, and stands still.

      - alert: PaxonRequestsFailing
        expr: >-
          sum by (job, process)
          (rate(paxon_api_errors_total{status=~"no leader|no quorum|timeout|busy|failed|damaged|closed|too many connections"}[2m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.process }} of {{ $labels.job }} keeps failing HTTP requests."

      - alert: PaxonStoreCommandsFailing
        expr: sum by (job, process) (rate(paxon_kv_errors_total{code=~"UNKNOWN|TRYAGAIN"}[2m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Commands at {{ $labels.process }} of {{ $labels.job }} keep getting no answer from a quorum.

      - alert: PaxonConnectionsNearLimit
        expr: >-
          paxon_kv_connections / paxon_kv_connections_limit > 0.8
          or paxon_api_connections / paxon_api_connections_limit > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Clients use more than 80% of the connections of {{ $labels.process }} of {{ $labels.job }}.

      - alert: PaxonCertificateExpiring
        expr: paxon_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            The certificates in use under {{ $labels.key }} of {{ $labels.process }} of {{ $labels.job }} expire within 14 days.

      - alert: PaxonFilesRefused
        expr: paxon_files_refused == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.process }} of {{ $labels.job }} cannot use the files under {{ $labels.key }}, and would not start with them.
