# Tests for alerts.yaml. Each test lists all alerts that fire, so the series that it does not list must stay silent.
rule_files: [alerts.yaml]

tests:
  - name: one node is down, then all nodes are
    interval: 1m
    input_series:
      - {series: 'up{job="trivet", instance="a"}', values: 0x20}
      - {series: 'up{job="trivet", instance="b"}', values: 1x9 0x10}
      - {series: 'up{job="trivet-restarting", instance="c"}', values: 1 1 1 1 0 1x15}
      - {series: 'up{job="other", instance="d"}', values: 0x20}
    promql_expr_test:
      - expr: &firing count without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetNodeDown", job="trivet", instance="a"}'}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetNodeDown", job="trivet", instance="a"}'}
          - {value: 1, labels: '{alertname="TrivetClusterUnreachable", job="trivet"}'}

  - name: a lost quorum is reported for its own cluster, also after the nodes have restarted without a map
    interval: 1m
    input_series:
      - {series: 'trivet_partitions_unavailable{namespace="lost", node="w1"}', values: 0 64x4}
      - {series: 'trivet_partitions_unavailable{namespace="lost", node="w2"}', values: 0 0 NaN NaN NaN}
      - {series: 'trivet_partitions_unavailable{namespace="no-map", node="w1"}', values: NaN NaN NaN NaN NaN}
      - {series: 'trivet_partitions_unavailable{namespace="growing", node="w1"}', values: 0x4}
      - {series: 'trivet_partitions_unavailable{namespace="growing", node="w2"}', values: NaN NaN NaN NaN NaN}
      - {series: 'trivet_partitions_unavailable{namespace="brief", node="w1"}', values: 0 0 0 0 64}
    alert_rule_test:
      - alertname: TrivetNoQuorum
        eval_time: 4m
        exp_alerts:
          - exp_labels: {namespace: lost, severity: critical}
            exp_annotations:
              summary: 64 partitions have no quorum, so their keys cannot be read or written.
              runbook: docs/how-to/monitor.md#trivetnoquorum
          - exp_labels: {namespace: no-map, severity: critical}
            exp_annotations:
              summary: No node has the cluster map, so no key can be read or written.
              runbook: docs/how-to/monitor.md#trivetnoquorum

  - name: missing replicas count only if the cluster does not rebuild them
    interval: 1m
    input_series:
      - {series: 'trivet_partitions_under_replicated{cluster="stuck", node="w1"}', values: 96x20}
      - {series: 'trivet_partitions_under_replicated{cluster="stuck", node="w2"}', values: 96x20}
      - {series: 'trivet_partitions_under_replicated{cluster="healing", node="w1"}', values: 0x4 96x5 96-8x9}
      - {series: 'trivet_partitions_under_replicated{cluster="healthy", node="w1"}', values: 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetUnderReplicated", cluster="stuck"}'}

  - name: a zone's majority counts only if the cluster does not spread the replicas
    interval: 1m
    input_series:
      - {series: 'trivet_partitions_zone_dependent{cluster="uneven", node="w1"}', values: 40x70}
      - {series: 'trivet_partitions_zone_dependent{cluster="spreading", node="w1"}', values: 0x30 40-1x39}
    promql_expr_test:
      - expr: *firing
        eval_time: 61m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetZoneHoldsMajority", cluster="uneven"}'}

  - name: w1 has lasting problems, and w2 has brief ones
    interval: 1m
    input_series:
      - {series: 'trivet_map_version{node="w1"}', values: 0x12}
      - {series: 'trivet_map_version{node="w2"}', values: 7x10 0 0}
      - {series: 'trivet_cluster_relayed_nodes{node="w1"}', values: 1x12}
      - {series: 'trivet_cluster_relayed_nodes{node="w2"}', values: 0x10 1 1}
      - {series: 'trivet_store_up{node="w1"}', values: 0x12}
      - {series: 'trivet_store_up{node="w2"}', values: 1x10 0 0}
      - {series: 'trivet_postgres_recent_crashes{node="w1"}', values: 0x10 2 3}
      - {series: 'trivet_postgres_recent_crashes{node="w2"}', values: 0x10 1 2}
      - {series: 'trivet_self_check_failures_total{node="w1"}', values: 0x11 1}
      - {series: 'trivet_self_check_failures_total{node="w2"}', values: 0x12}
      - {series: 'trivet_rows_damaged{node="w1"}', values: 0x11 1}
      - {series: 'trivet_rows_damaged{node="w2"}', values: 0x12}
      - {series: 'trivet_rows_unrepairable{node="w1"}', values: 0x10 1 1}
      - {series: 'trivet_rows_unrepairable{node="w2"}', values: 0x12}
      - {series: 'trivet_keys_in_doubt{node="w1"}', values: 0x12}
      - {series: 'trivet_keys_in_doubt{node="w2"}', values: 0x11 1}
      - {series: 'trivet_store_set_aside{node="w1"}', values: 0x11 1}
      - {series: 'trivet_store_set_aside{node="w2"}', values: 0x12}
      - {series: 'trivet_clock_error_seconds{node="w1"}', values: 0x10 -60 -60}
      - {series: 'trivet_clock_error_seconds{node="w2"}', values: 0x11 60}
    promql_expr_test:
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetNodeNotJoined", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetNetworkBroken", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetDatabaseDown", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetDatabaseCrashing", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetSelfCheckFailed", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetDamagedRows", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetDamageRemains", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetDatabaseSetAside", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetClockWrong", node="w1"}'}

  - name: a slow database differs from a busy one, and from one that has stalled once
    interval: 1m
    input_series:
      - {series: 'trivet_store_statements_total{node="slow"}', values: 0+100x15}
      - {series: 'trivet_store_commit_seconds_total{node="slow"}', values: 0+15x15}
      - {series: 'trivet_store_statements_total{node="busy"}', values: 0+10000x15}
      - {series: 'trivet_store_commit_seconds_total{node="busy"}', values: 0+100x15}
      - {series: 'trivet_store_statements_total{node="stalled"}', values: 0+30x15}
      - {series: 'trivet_store_commit_seconds_total{node="stalled"}', values: 0x11 30x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetDatabaseSlow", node="slow"}'}

  - name: a disk fills up
    interval: 1m
    input_series:
      - {series: 'trivet_disk_size_bytes{node="w1"}', values: 100x6}
      - {series: 'trivet_disk_free_bytes{node="w1"}', values: 14x6}
      - {series: 'trivet_disk_size_bytes{node="w2"}', values: 100x6}
      - {series: 'trivet_disk_free_bytes{node="w2"}', values: 16x6}
      - {series: 'trivet_disk_size_bytes{node="w3"}', values: 100x6}
      - {series: 'trivet_disk_free_bytes{node="w3"}', values: 30x6}
      - {series: 'trivet_disk_level{node="w3"}', values: 1x6}
      - {series: 'trivet_disk_level{node="w4"}', values: 2x6}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetDiskNearlyFull", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetDiskNearlyFull", node="w3"}'}
          - {value: 1, labels: '{alertname="TrivetDiskFull", node="w4"}'}

  - name: a quota fills up
    interval: 1m
    input_series:
      - {series: 'trivet_quota_used_percent{node="w1", prefix="shop/"}', values: 80x3}
      - {series: 'trivet_quota_used_percent{node="w2", prefix="shop/"}', values: 81x3}
      - {series: 'trivet_quota_used_percent{node="w1", prefix="ads/"}', values: 79x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetQuotaNearlyFull", prefix="shop/"}'}

  - name: a rolling restart is not a failover storm
    interval: 1m
    input_series:
      - {series: 'trivet_partitions{job="storm", node="w1"}', values: 128x30}
      - {series: 'trivet_failovers_total{job="storm", node="w1"}', values: 0+8x30}
      - {series: 'trivet_failovers_total{job="storm", node="w2"}', values: 0+8x30}
      - {series: 'trivet_partitions{job="restart", node="w1"}', values: 128x30}
      - {series: 'trivet_failovers_total{job="restart", node="w1"}', values: 900x9 0 0 64x18}
      - {series: 'trivet_failovers_total{job="restart", node="w2"}', values: 900x9 964 0x19}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetFailoverStorm", job="storm"}'}

  - name: lasting overload counts, but a burst and a few rejections do not
    interval: 1m
    input_series:
      - {series: 'trivet_http_requests_seconds_count{node="lasting"}', values: 0+1000x15}
      - {series: 'trivet_limit_refusals_total{limit="http-queue", node="lasting"}', values: 0+20x15}
      - {series: 'trivet_http_requests_seconds_count{node="burst"}', values: 0+1000x15}
      - {series: 'trivet_limit_refusals_total{limit="http-queue", node="burst"}', values: 0x11 500x3}
      - {series: 'trivet_http_requests_seconds_count{node="few"}', values: 0+1000x15}
      - {series: 'trivet_limit_refusals_total{limit="http-queue", node="few"}', values: 0+5x15}
      - {series: 'trivet_limit_refusals_total{limit="http-renewals", node="few"}', values: 0+500x15}
      - {series: 'trivet_limit_refusals_total{limit="cached-keys", node="few"}', values: 0+500x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetOverloaded", node="lasting"}'}

  - name: a limit counts if it stays stuck
    interval: 1m
    input_series:
      - {series: 'trivet_limit_stuck_seconds{node="stuck"}', values: 0+60x5}
      - {series: 'trivet_limit_stuck_seconds{node="brief"}', values: 0 0 0 0 10 70}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetLimitStuck", node="stuck"}'}

  - name: slow requests count, unless they are rare or wait on purpose
    interval: 1m
    input_series:
      - series: 'trivet_http_requests_seconds_bucket{job="slow", route="/v1/kv/{key}", le="0.2"}'
        values: 0+80x20
      - series: 'trivet_http_requests_seconds_bucket{job="slow", route="/v1/kv/{key}", le="0.5"}'
        values: 0+100x20
      - series: 'trivet_http_requests_seconds_bucket{job="slow", route="/v1/kv/{key}", le="+Inf"}'
        values: 0+100x20
      - series: 'trivet_http_requests_seconds_count{job="slow", route="/v1/kv/{key}"}'
        values: 0+100x20
      - series: 'trivet_http_requests_seconds_bucket{job="fast", route="/v1/kv/{key}", le="0.2"}'
        values: 0+95x20
      - series: 'trivet_http_requests_seconds_bucket{job="fast", route="/v1/kv/{key}", le="0.5"}'
        values: 0+100x20
      - series: 'trivet_http_requests_seconds_bucket{job="fast", route="/v1/kv/{key}", le="+Inf"}'
        values: 0+100x20
      - series: 'trivet_http_requests_seconds_count{job="fast", route="/v1/kv/{key}"}'
        values: 0+100x20
      - series: 'trivet_http_requests_seconds_bucket{job="idle", route="/v1/txn", le="0.2"}'
        values: 0+0x20
      - series: 'trivet_http_requests_seconds_bucket{job="idle", route="/v1/txn", le="0.5"}'
        values: 0+10x20
      - series: 'trivet_http_requests_seconds_bucket{job="idle", route="/v1/txn", le="+Inf"}'
        values: 0+10x20
      - series: 'trivet_http_requests_seconds_count{job="idle", route="/v1/txn"}'
        values: 0+10x20
      - series: 'trivet_http_requests_seconds_bucket{job="poll", route="/v1/kv/{key}?wait", le="0.2"}'
        values: 0+0x20
      - series: 'trivet_http_requests_seconds_bucket{job="poll", route="/v1/kv/{key}?wait", le="0.5"}'
        values: 0+100x20
      - series: 'trivet_http_requests_seconds_bucket{job="poll", route="/v1/kv/{key}?wait", le="+Inf"}'
        values: 0+100x20
      - series: 'trivet_http_requests_seconds_count{job="poll", route="/v1/kv/{key}?wait"}'
        values: 0+100x20
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetRequestsSlow", job="slow"}'}

  - name: 503 and 504 are failures, but missing keys, full quotas and health checks are not
    interval: 1m
    input_series:
      - {series: 'trivet_http_requests_seconds_count{job="a", route="/v1/batch", status="200"}', values: 0+94x15}
      - {series: 'trivet_http_requests_seconds_count{job="a", route="/v1/batch", status="503"}', values: 0+3x15}
      - {series: 'trivet_http_requests_seconds_count{job="a", route="/v1/batch", status="504"}', values: 0+3x15}
      - {series: 'trivet_http_requests_seconds_count{job="a", route="/metrics", status="200"}', values: 0+60x15}
      - {series: 'trivet_http_requests_seconds_count{job="b", route="/v1/kv/{key}", status="404"}', values: 0+9x15}
      - {series: 'trivet_http_requests_seconds_count{job="b", route="/v1/kv/{key}", status="507"}', values: 0+9x15}
      - {series: 'trivet_http_requests_seconds_count{job="b", route="/health/ready", status="503"}', values: 0+9x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetRequestsFailing", job="a"}'}

  # The test's clock starts at 0. The expiry times are 13 days, 15 days and 1 second.
  - name: certificates and tokens expire
    interval: 1m
    input_series:
      - {series: 'trivet_certificate_expiry_timestamp_seconds{node="w1"}', values: 1123200x6}
      - {series: 'trivet_certificate_expiry_timestamp_seconds{node="w2"}', values: 1296000x6}
      - {series: 'trivet_token_expiry_timestamp_seconds{node="w1", user="shop", token_id="old"}', values: 1123200x6}
      - {series: 'trivet_token_expiry_timestamp_seconds{node="w2", user="shop", token_id="old"}', values: 1123200x6}
      - {series: 'trivet_token_expiry_timestamp_seconds{node="w1", user="shop", token_id="new"}', values: 1296000x6}
      - {series: 'trivet_token_expiry_timestamp_seconds{node="w1", user="mail", token_id="past"}', values: 1x6}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetCertificateExpiring", node="w1"}'}
          - {value: 1, labels: '{alertname="TrivetTokenExpiring", user="shop", token_id="old"}'}
          - {value: 1, labels: '{alertname="TrivetTokenExpiring", user="mail", token_id="past"}'}

  # An hour has 12 values. The backups succeed after 1 hour, and after 10 hours.
  - name: Prometheus remembers a backup that the node has forgotten
    interval: 5m
    input_series:
      - {series: 'trivet_backup_last_success_timestamp_seconds{job="never", node="w1"}', values: 0x340}
      - {series: 'trivet_backup_last_success_timestamp_seconds{job="once", node="w1"}', values: 0x11 3600x328}
      - {series: 'trivet_backup_last_success_timestamp_seconds{job="restarted", node="w1"}', values: 0x119 36000 0x219}
      - {series: 'trivet_backup_last_success_timestamp_seconds{job="restarted", node="w2"}', values: 0x340}
      - {series: 'trivet_backup_last_success_timestamp_seconds{job="deleted", node="w1"}', values: 0x200}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 25h, exp_samples: []}
      - expr: *firing
        eval_time: 26h30m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetBackupTooOld", job="never"}'}
      - expr: *firing
        eval_time: 27h30m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetBackupTooOld", job="never"}'}
          - {value: 1, labels: '{alertname="TrivetBackupTooOld", job="once"}'}

  - name: a link is down across a failover of the controller, and others lag or recover
    interval: 1m
    input_series:
      - {series: 'trivet_site_link_up{node="c1", site="down"}', values: 0x2 stale}
      - {series: 'trivet_site_link_up{node="c2", site="down"}', values: _x3 0x10}
      - {series: 'trivet_site_lag_seconds{site="down"}', values: 60+60x13}
      - {series: 'trivet_site_link_up{site="slow"}', values: 1x13}
      - {series: 'trivet_site_lag_seconds{site="slow"}', values: 90x13}
      - {series: 'trivet_site_link_up{site="flapping"}', values: 1 0 0 1 0 0 1 0 0 1 0 0 1}
      - {series: 'trivet_site_lag_seconds{site="flapping"}', values: 60+60x13}
      - {series: 'trivet_site_link_up{site="recovered"}', values: 1x3 0x2 1x6}
      - {series: 'trivet_site_lag_seconds{site="recovered"}', values: 0x3 60+60x2 0x6}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetSiteLinkDown", site="down"}'}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetSiteLinkDown", site="down"}'}
          - {value: 1, labels: '{alertname="TrivetSiteLagging", site="slow"}'}
          - {value: 1, labels: '{alertname="TrivetSiteLagging", site="flapping"}'}

  - name: a plan waits for another site
    interval: 1m
    input_series:
      - {series: 'trivet_site_plan_waiting{job="forgotten"}', values: 1x31}
      - {series: 'trivet_site_plan_waiting{job="recent"}', values: 0x10 1x20}
      - {series: 'trivet_site_plan_waiting{job="active"}', values: 0x31}
    promql_expr_test:
      - expr: *firing
        eval_time: 31m
        exp_samples:
          - {value: 1, labels: '{alertname="TrivetSitePlanWaiting", job="forgotten"}'}
