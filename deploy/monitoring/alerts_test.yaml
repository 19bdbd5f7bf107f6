# Run with: promtool test rules alerts_test.yaml
# Each alert stays quiet at first, and then fires. Series of p2 and of the job web never make it fire.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'paxon_ready{job="paxon", instance="a", process="p1"}', values: 1 1 1 0x10}
      - {series: 'paxon_ready{job="paxon", instance="b", process="p2"}', values: 0x13}
      - {series: 'up{job="paxon", instance="a"}', values: 1x13}
      - {series: 'up{job="web", instance="c"}', values: 0x13}
    alert_rule_test:
      - {alertname: PaxonClusterUnavailable, eval_time: 3m}
      - alertname: PaxonClusterUnavailable
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon}
            exp_annotations:
              summary: No process of paxon can serve.

  - interval: 1m
    input_series:
      - {series: 'up{job="paxon", instance="a"}', values: 1 0 1 0x10}
      - {series: 'up{job="web", instance="c"}', values: 0x13}
    alert_rule_test:
      - {alertname: PaxonProcessDown, eval_time: 4m}
      - alertname: PaxonProcessDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a}
            exp_annotations:
              summary: a of paxon does not answer scrapes.

  - interval: 1m
    input_series:
      - {series: 'paxon_healthy{job="paxon", instance="a", process="p1"}', values: 1 0 1 0x10}
    alert_rule_test:
      - {alertname: PaxonProcessStalled, eval_time: 3m}
      - alertname: PaxonProcessStalled
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: The event loop or the disk of p1 of paxon is blocked.

  - interval: 1m
    input_series:
      - {series: 'paxon_healthy{job="paxon", instance="a", process="p1"}', values: 1 1 0x10}
      - {series: 'paxon_directory_gone{job="paxon", instance="a", process="p1"}', values: 0 0 1x10}
      - {series: 'paxon_damaged_files{job="paxon", instance="a", process="p1"}', values: 0 0 2x10}
    alert_rule_test:
      - {alertname: PaxonDirectoryGone, eval_time: 1m}
      - {alertname: PaxonFileDamaged, eval_time: 1m}
      - {alertname: PaxonProcessStalled, eval_time: 5m}
      - alertname: PaxonDirectoryGone
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: p1 of paxon has lost its directory. Do not restart it.
      - alertname: PaxonFileDamaged
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: p1 of paxon has a damaged file. Keep it running.

  - interval: 1m
    input_series:
      - {series: 'paxon_ready{job="paxon", instance="a", process="p1"}', values: 1 0x10}
    alert_rule_test:
      - {alertname: PaxonProcessNotReady, eval_time: 5m}
      - alertname: PaxonProcessNotReady
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: p1 of paxon cannot serve.

  - interval: 1m
    input_series:
      - {series: 'paxon_left_behind{job="paxon", instance="a", process="p1"}', values: 0 0 1x10}
      - {series: 'paxon_left_behind{job="paxon", instance="b", process="p2"}', values: 1x12}
      - {series: 'paxon_image_needed{job="paxon", instance="b", process="p2"}', values: 1x12}
    alert_rule_test:
      - {alertname: PaxonProcessLeftBehind, eval_time: 2m}
      - alertname: PaxonProcessLeftBehind
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: p1 of paxon cannot catch up any more.

  - interval: 1m
    input_series:
      - {series: 'paxon_peer_differs_first_instance{job="paxon", instance="a", process="p2", peer="p1"}', values: 0 0 12345678x5}
      - {series: 'paxon_peer_differs_first_instance{job="paxon", instance="a", process="p2", peer="p3"}', values: 0x7}
    alert_rule_test:
      - {alertname: PaxonOrdersDiffer, eval_time: 1m}
      - alertname: PaxonOrdersDiffer
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p2, peer: p1}
            exp_annotations:
              summary: p2 and p1 of paxon have delivered different messages, from instance 12345678 on.

  # One follower misses a steady leader again and again.
  - interval: 1m
    input_series:
      - {series: 'paxon_leader_changes_total{job="paxon", instance="a", process="p1"}', values: 1x30}
      - {series: 'paxon_is_leader{job="paxon", instance="a", process="p1"}', values: 1x30}
      - {series: 'paxon_leader_changes_total{job="paxon", instance="b", process="p2"}', values: 1+1x30}
      - {series: 'paxon_is_leader{job="paxon", instance="b", process="p2"}', values: 0x30}
      - {series: 'paxon_leaders_replaced_total{job="paxon", instance="b", process="p2", cause="timeout"}', values: 0x30}
    alert_rule_test:
      - {alertname: PaxonFrequentLeaderChanges, eval_time: 30m}

  # Leaders follow each other for two causes, and the process that counts them never leads.
  - interval: 1m
    input_series:
      - {series: 'paxon_is_leader{job="paxon", instance="c", process="p3"}', values: 0x30}
      - {series: 'paxon_leaders_replaced_total{job="paxon", instance="c", process="p3", cause="timeout"}', values: 0+0.3x30}
      - {series: 'paxon_leaders_replaced_total{job="paxon", instance="c", process="p3", cause="unfit"}', values: 0+0.3x30}
    alert_rule_test:
      - alertname: PaxonFrequentLeaderChanges
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon}
            exp_annotations:
              summary: The leader of paxon has changed more than 6 times in 15 minutes.

  # A leader keeps losing its quorum, and nobody replaces it.
  - interval: 1m
    input_series:
      - {series: 'paxon_leader_changes_total{job="paxon", instance="a", process="p1"}', values: 1 2 3 4x16 5+1x20}
      - {series: 'paxon_is_leader{job="paxon", instance="a", process="p1"}', values: 1x40}
    alert_rule_test:
      - {alertname: PaxonFrequentLeaderChanges, eval_time: 16m}
      - alertname: PaxonFrequentLeaderChanges
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon}
            exp_annotations:
              summary: The leader of paxon has changed more than 6 times in 15 minutes.

  - interval: 1m
    input_series:
      - {series: 'paxon_peer_connected{job="paxon", instance="a", process="p1", peer="p2"}', values: 1 0x10}
    alert_rule_test:
      - {alertname: PaxonPeerDisconnected, eval_time: 5m}
      - alertname: PaxonPeerDisconnected
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1, peer: p2}
            exp_annotations:
              summary: p1 of paxon has no connection to p2.

  # p4 and p5 are cut off together. Each hears the other, which is no further behind than itself.
  - interval: 1m
    input_series:
      - {series: 'paxon_leader{job="paxon", instance="a", process="p1"}', values: 1x20}
      - {series: 'paxon_peer_lag_instances{job="paxon", instance="a", process="p1", peer="p5"}', values: 0+4000x20}
      - {series: 'paxon_peer_silence_seconds{job="paxon", instance="a", process="p1", peer="p5"}', values: 0+60x20}
      - {series: 'paxon_leader{job="paxon", instance="d", process="p4"}', values: 0x20}
      - {series: 'paxon_peer_lag_instances{job="paxon", instance="d", process="p4", peer="p5"}', values: 0x20}
      - {series: 'paxon_peer_silence_seconds{job="paxon", instance="d", process="p4", peer="p5"}', values: 0x20}
    alert_rule_test:
      - alertname: PaxonPeerLagging
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, peer: p5}
            exp_annotations:
              summary: p5 of paxon is more than 10,000 instances behind.

  # The link between p2 and p3 is cut, and p1 hears both. Only p3 lags.
  - interval: 1m
    input_series:
      - {series: 'paxon_leader{job="paxon", instance="a", process="p1"}', values: 1x20}
      - {series: 'paxon_peer_lag_instances{job="paxon", instance="a", process="p1", peer="p2"}', values: 100x20}
      - {series: 'paxon_peer_silence_seconds{job="paxon", instance="a", process="p1", peer="p2"}', values: 0x20}
      - {series: 'paxon_peer_lag_instances{job="paxon", instance="c", process="p3", peer="p2"}', values: 0+4000x20}
      - {series: 'paxon_peer_silence_seconds{job="paxon", instance="c", process="p3", peer="p2"}', values: 0+60x20}
      - {series: 'paxon_peer_lag_instances{job="paxon", instance="a", process="p1", peer="p3"}', values: 20000x20}
      - {series: 'paxon_peer_silence_seconds{job="paxon", instance="a", process="p1", peer="p3"}', values: 0x20}
      - {series: 'paxon_peer_lag_instances{job="paxon", instance="b", process="p2", peer="p3"}', values: 20000+4000x20}
      - {series: 'paxon_peer_silence_seconds{job="paxon", instance="b", process="p2", peer="p3"}', values: 0+60x20}
    alert_rule_test:
      - alertname: PaxonPeerLagging
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, peer: p3}
            exp_annotations:
              summary: p3 of paxon is more than 10,000 instances behind.

  # The disk /x is slow, /y is fast, and /z is idle.
  - interval: 1m
    input_series:
      - {series: 'paxon_shared_disk_fsyncs_total{job="paxon", instance="a", process="p1", disk="/x", number="1"}', values: 0+60x20}
      - {series: 'paxon_shared_disk_fsync_seconds_total{job="paxon", instance="a", process="p1", disk="/x", number="1"}', values: 0+24x20}
      - {series: 'paxon_shared_disk_fsyncs_total{job="paxon", instance="a", process="p1", disk="/y", number="2"}', values: 0+6000x20}
      - {series: 'paxon_shared_disk_fsync_seconds_total{job="paxon", instance="a", process="p1", disk="/y", number="2"}', values: 0+24x20}
      - {series: 'paxon_shared_disk_fsyncs_total{job="paxon", instance="a", process="p1", disk="/z", number="3"}', values: 5x20}
      - {series: 'paxon_shared_disk_fsync_seconds_total{job="paxon", instance="a", process="p1", disk="/z", number="3"}', values: 9x20}
    alert_rule_test:
      - {alertname: PaxonSharedDiskSlow, eval_time: 9m}
      - alertname: PaxonSharedDiskSlow
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1, disk: /x, number: "1"}
            exp_annotations:
              summary: The fsyncs of p1 of paxon on the shared disk /x take over 128 ms on average.

  # Nobody hears p2.
  - interval: 1m
    input_series:
      - {series: 'paxon_peer_lag_instances{job="paxon", instance="a", process="p1", peer="p2"}', values: 0+4000x20}
      - {series: 'paxon_peer_silence_seconds{job="paxon", instance="a", process="p1", peer="p2"}', values: 0+60x20}
    alert_rule_test:
      - {alertname: PaxonPeerLagging, eval_time: 12m}
      - alertname: PaxonPeerLagging
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, peer: p2}
            exp_annotations:
              summary: p2 of paxon is more than 10,000 instances behind.

  - interval: 1m
    input_series:
      - {series: 'paxon_peer_refusals_total{job="paxon", instance="a", process="p1"}', values: 0 1x8 2+9x10}
    alert_rule_test:
      - {alertname: PaxonPeersRefused, eval_time: 7m}
      - alertname: PaxonPeersRefused
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: p1 of paxon keeps refusing another process.

  - interval: 1m
    input_series:
      - {series: 'paxon_fsync_duration_seconds_bucket{job="paxon", instance="a", process="p1", le="0.128"}', values: 0x40}
      - {series: 'paxon_fsync_duration_seconds_bucket{job="paxon", instance="a", process="p1", le="0.256"}', values: 0+60x40}
      - {series: 'paxon_fsync_duration_seconds_bucket{job="paxon", instance="a", process="p1", le="+Inf"}', values: 0+60x40}
      - {series: 'paxon_fsync_duration_seconds_bucket{job="paxon", instance="b", process="p2", le="0.128"}', values: 0+60x40}
      - {series: 'paxon_fsync_duration_seconds_bucket{job="paxon", instance="b", process="p2", le="0.256"}', values: 0+60x40}
      - {series: 'paxon_fsync_duration_seconds_bucket{job="paxon", instance="b", process="p2", le="+Inf"}', values: 0+60x40}
    alert_rule_test:
      - {alertname: PaxonSlowFsync, eval_time: 9m}
      - alertname: PaxonSlowFsync
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, process: p1}
            exp_annotations:
              summary: More than 1% of the fsyncs of p1 of paxon take over 128 ms.

  - interval: 1m
    input_series:
      - {series: 'paxon_disk_free_bytes{job="paxon", instance="a", process="p1"}', values: 600-4x60}
      - {series: 'paxon_disk_size_bytes{job="paxon", instance="a", process="p1"}', values: 1000x60}
      - {series: 'paxon_disk_free_bytes{job="paxon", instance="b", process="p2"}', values: 300x60}
      - {series: 'paxon_disk_size_bytes{job="paxon", instance="b", process="p2"}', values: 1000x60}
    alert_rule_test:
      - {alertname: PaxonDiskFillingUp, eval_time: 30m}
      - alertname: PaxonDiskFillingUp
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: The disk of p1 of paxon will be full within 6 hours.

  - interval: 1m
    input_series:
      - {series: 'paxon_disk_free_bytes{job="paxon", instance="a", process="p1"}', values: 60 60 40x5}
      - {series: 'paxon_disk_size_bytes{job="paxon", instance="a", process="p1"}', values: 1000x7}
    alert_rule_test:
      - {alertname: PaxonDiskAlmostFull, eval_time: 2m}
      - alertname: PaxonDiskAlmostFull
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: Less than 5% of the disk of p1 of paxon is free.

  - interval: 1m
    input_series:
      - {series: 'go_memstats_heap_alloc_bytes{job="paxon", instance="a"}', values: 400 950x8 400 950x20}
      - {series: 'go_gc_gomemlimit_bytes{job="paxon", instance="a"}', values: 1000x30}
      - {series: 'paxon_build_info{job="paxon", instance="a", process="p1"}', values: 1x30}
    alert_rule_test:
      - {alertname: PaxonMemoryAlmostFull, eval_time: 18m}
      - alertname: PaxonMemoryAlmostFull
        eval_time: 29m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: The live memory of p1 of paxon is above 80% of GOMEMLIMIT.

  - interval: 1m
    input_series:
      - {series: 'paxon_shared_disk_failing{job="paxon", instance="a", process="p1", disk="/mnt/a"}', values: 0 1x5}
    alert_rule_test:
      - {alertname: PaxonSharedDiskFailing, eval_time: 2m}
      - alertname: PaxonSharedDiskFailing
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1, disk: /mnt/a}
            exp_annotations:
              summary: The shared disk /mnt/a fails for p1 of paxon.

  # The disk a runs out of bytes, and b of inodes. The file system of c counts no inodes.
  - interval: 1m
    input_series:
      - {series: 'paxon_shared_disk_free_bytes{job="paxon", disk="/mnt/a"}', values: 21 21 19x5}
      - {series: 'paxon_shared_disk_size_bytes{job="paxon", disk="/mnt/a"}', values: 100x7}
      - {series: 'paxon_shared_disk_free_inodes{job="paxon", disk="/mnt/a"}', values: 90x7}
      - {series: 'paxon_shared_disk_inodes{job="paxon", disk="/mnt/a"}', values: 100x7}
      - {series: 'paxon_shared_disk_free_bytes{job="paxon", disk="/mnt/b"}', values: 90x7}
      - {series: 'paxon_shared_disk_size_bytes{job="paxon", disk="/mnt/b"}', values: 100x7}
      - {series: 'paxon_shared_disk_free_inodes{job="paxon", disk="/mnt/b"}', values: 21 21 19x5}
      - {series: 'paxon_shared_disk_inodes{job="paxon", disk="/mnt/b"}', values: 100x7}
      - {series: 'paxon_shared_disk_free_bytes{job="paxon", disk="/mnt/c"}', values: 90x7}
      - {series: 'paxon_shared_disk_size_bytes{job="paxon", disk="/mnt/c"}', values: 100x7}
      - {series: 'paxon_shared_disk_free_inodes{job="paxon", disk="/mnt/c"}', values: 0x7}
      - {series: 'paxon_shared_disk_inodes{job="paxon", disk="/mnt/c"}', values: 0x7}
    alert_rule_test:
      - {alertname: PaxonSharedDiskAlmostFull, eval_time: 2m}
      - alertname: PaxonSharedDiskAlmostFull
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, disk: /mnt/a}
            exp_annotations:
              summary: Less than 20% of the bytes or inodes of the shared disk /mnt/a of paxon are free.
          - exp_labels: {severity: critical, job: paxon, disk: /mnt/b}
            exp_annotations:
              summary: Less than 20% of the bytes or inodes of the shared disk /mnt/b of paxon are free.

  - interval: 1m
    input_series:
      - {series: 'paxon_machine_blocked{job="paxon", instance="a", process="p1"}', values: 0 1x5}
    alert_rule_test:
      - {alertname: PaxonMachineBlocked, eval_time: 1m}
      - alertname: PaxonMachineBlocked
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: One command blocks the state machine of p1 of paxon.

  - interval: 1m
    input_series:
      - {series: 'paxon_machine_unapplied_instances{job="paxon", instance="a", process="p1"}', values: 554x6}
      - {series: 'paxon_machine_stalled{job="paxon", instance="a", process="p1"}', values: 0 1x5}
      - {series: 'paxon_machine_blocked{job="paxon", instance="a", process="p1"}', values: 0x6}
      - {series: 'paxon_machine_unapplied_instances{job="paxon", instance="b", process="p2"}', values: 554x6}
      - {series: 'paxon_machine_stalled{job="paxon", instance="b", process="p2"}', values: 1x6}
      - {series: 'paxon_machine_blocked{job="paxon", instance="b", process="p2"}', values: 1x6}
    alert_rule_test:
      - {alertname: PaxonMachineBehind, eval_time: 2m}
      - alertname: PaxonMachineBehind
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: The state machine of p1 of paxon is too far behind to serve, with 554 unapplied instances.

  - interval: 1m
    input_series:
      - {series: 'paxon_machine_clock_offset_seconds{job="paxon", instance="a", process="p1"}', values: 0 -90x9}
      - {series: 'paxon_machine_time_ahead_seconds{job="paxon", instance="a", process="p1"}', values: 0 900x9}
    alert_rule_test:
      - {alertname: PaxonClockWrong, eval_time: 5m}
      - alertname: PaxonClockWrong
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: The clock of p1 of paxon differs from those of the members.
      - {alertname: PaxonTimeAhead, eval_time: 1m}
      - alertname: PaxonTimeAhead
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon}
            exp_annotations:
              summary: The agreed time of paxon is ahead of the clocks, and stands still.

  - interval: 1m
    input_series:
      - {series: 'paxon_api_errors_total{job="paxon", instance="a", process="p1", status="timeout"}', values: 0+5x10}
      - {series: 'paxon_api_errors_total{job="paxon", instance="b", process="p2", status="malformed"}', values: 0+5x10}
      - {series: 'paxon_api_errors_total{job="paxon", instance="c", process="p3", status="no quorum"}', values: 0+5x10}
    alert_rule_test:
      - {alertname: PaxonRequestsFailing, eval_time: 5m}
      - alertname: PaxonRequestsFailing
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, process: p1}
            exp_annotations:
              summary: p1 of paxon keeps failing HTTP requests.
          - exp_labels: {severity: warning, job: paxon, process: p3}
            exp_annotations:
              summary: p3 of paxon keeps failing HTTP requests.

  - interval: 1m
    input_series:
      - {series: 'paxon_kv_errors_total{job="paxon", instance="a", process="p1", code="UNKNOWN"}', values: 0+5x10}
      - {series: 'paxon_kv_errors_total{job="paxon", instance="b", process="p2", code="WRONGTYPE"}', values: 0+5x10}
    alert_rule_test:
      - {alertname: PaxonStoreCommandsFailing, eval_time: 5m}
      - alertname: PaxonStoreCommandsFailing
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, process: p1}
            exp_annotations:
              summary: Commands at p1 of paxon keep getting no answer from a quorum.

  - interval: 1m
    input_series:
      - {series: 'paxon_api_connections{job="paxon", instance="a", process="p1"}', values: 80 81x10}
      - {series: 'paxon_api_connections_limit{job="paxon", instance="a", process="p1"}', values: 100x11}
      - {series: 'paxon_kv_connections{job="paxon", instance="a", process="p1"}', values: 1x11}
      - {series: 'paxon_kv_connections_limit{job="paxon", instance="a", process="p1"}', values: 100x11}
    alert_rule_test:
      - {alertname: PaxonConnectionsNearLimit, eval_time: 5m}
      - alertname: PaxonConnectionsNearLimit
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: Clients use more than 80% of the connections of p1 of paxon.

  - interval: 1m
    input_series:
      - {series: 'paxon_certificate_expiry_timestamp_seconds{job="paxon", instance="a", process="p1", key="tls"}', values: 1209720x10}
    alert_rule_test:
      - {alertname: PaxonCertificateExpiring, eval_time: 7m}
      - alertname: PaxonCertificateExpiring
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1, key: tls}
            exp_annotations:
              summary: The certificates in use under tls of p1 of paxon expire within 14 days.

  # Holes that are filled within ten minutes, and others that stay.
  - interval: 1m
    input_series:
      - {series: 'paxon_registers_whole{job="paxon", instance="a", process="p1"}', values: 0x9 1 0x40}
    alert_rule_test:
      - {alertname: PaxonStoreLacksChanges, eval_time: 35m}
      - alertname: PaxonStoreLacksChanges
        eval_time: 45m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: p1 of paxon may lack changes that the others have.

  # A renewal whose key comes a minute late, and one whose key never comes.
  - interval: 1m
    input_series:
      - {series: 'paxon_files_refused{job="paxon", instance="a", process="p1", key="tls"}', values: 0 1 0 1x10}
    alert_rule_test:
      - {alertname: PaxonFilesRefused, eval_time: 7m}
      - alertname: PaxonFilesRefused
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1, key: tls}
            exp_annotations:
              summary: p1 of paxon cannot use the files under tls, and would not start with them.

  # No process answers, so there is no series paxon_ready at all.
  - interval: 1m
    input_series:
      - {series: 'up{job="paxon", instance="a"}', values: 0x5}
    alert_rule_test:
      - alertname: PaxonClusterUnavailable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon}
            exp_annotations:
              summary: No process of paxon can serve.

  - interval: 1m
    input_series:
      - {series: 'paxon_tolerated_liars{job="paxon", instance="a", process="p1"}', values: 1x12}
      - {series: 'paxon_tolerated_liars{job="paxon", instance="b", process="p2"}', values: 1x12}
      - {series: 'paxon_tolerated_liars{job="paxon", instance="c", process="p3"}', values: 0x12}
      - {series: 'paxon_peer_convicted{job="paxon", instance="a", process="p1", peer="p3"}', values: 0 1x11}
      - {series: 'paxon_peer_convicted{job="paxon", instance="b", process="p2", peer="p3"}', values: 0 0 0 0 1x8}
      - {series: 'paxon_peer_convicted{job="paxon", instance="c", process="p3", peer="p2"}', values: 1x12}
      - {series: 'paxon_peer_convicted{job="paxon", instance="c", process="p4", peer="p2"}', values: 1x12}
    alert_rule_test:
      - {alertname: PaxonProcessLied, eval_time: 3m}
      - alertname: PaxonProcessLied
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, peer: p3}
            exp_annotations:
              summary: p3 of paxon has signed two proposals for one instance.

  # One snapshot fails, and the next succeeds. Later they fail for an hour, with no attempt in between.
  - interval: 1m
    input_series:
      - {series: 'paxon_image_failing{job="paxon", instance="a", process="p1"}', values: 0 1 0 1x60 0x5}
      - {series: 'paxon_images_failed_total{job="paxon", instance="a", process="p1"}', values: 0 1 1 2x66}
      - {series: 'paxon_warning{job="paxon", instance="a", process="p1", kind="snapshot"}', values: 0 1 0 1x60 0x5}
    alert_rule_test:
      - {alertname: PaxonSnapshotsFailing, eval_time: 7m}
      - alertname: PaxonSnapshotsFailing
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1}
            exp_annotations:
              summary: >-
                p1 of paxon cannot write a snapshot.
                Its history grows, or with a Durable machine a peer cannot catch up from it.
                Delete nothing before "paxon status" has shown why.
      - {alertname: PaxonWarningLasts, eval_time: 60m}
      - {alertname: PaxonSnapshotsFailing, eval_time: 65m}

  # Two replicas differ until one is corrected. A version waits for a short upgrade, and digests keep failing.
  - interval: 1m
    input_series:
      - {series: 'paxon_warning{job="paxon", instance="a", process="p1", kind="differs"}', values: 0 1x20 0x5}
      - {series: 'paxon_warning{job="paxon", instance="a", process="p1", kind="version"}', values: 0x9 1x10 0x5}
      - {series: 'paxon_warning{job="paxon", instance="a", process="p1", kind="digest"}', values: 0 1x25}
    alert_rule_test:
      - alertname: PaxonReplicasDiffer
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: paxon, instance: a, process: p1, kind: differs}
            exp_annotations:
              summary: The state machine of p1 of paxon differs from that of a peer.
      - {alertname: PaxonReplicasDiffer, eval_time: 23m}
      - {alertname: PaxonWarningLasts, eval_time: 14m}
      - alertname: PaxonWarningLasts
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: paxon, instance: a, process: p1, kind: digest}
            exp_annotations:
              summary: p1 of paxon has a warning of the kind digest, which "paxon status" explains.
