# Prometheus' alerting rules for Trivet. docs/how-to/monitor.md says how to load them, and has the runbook.
#
# The name of each scrape job must contain "trivet". The labels "cluster", "namespace" and "job" tell clusters apart;
# one of them is enough. After a change, run: promtool test rules alerts-test.yaml
groups:
  - name: trivet
    rules:
      - alert: TrivetClusterUnreachable
        expr: max by (cluster, namespace, job) (up{job=~".*trivet.*"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape any node of the cluster.
          runbook: docs/how-to/monitor.md#trivetclusterunreachable

      # A node without a cluster map reports NaN. "max" returns NaN only if all nodes do, and NaN is not 0.
      - alert: TrivetNoQuorum
        expr: max by (cluster, namespace, job) (trivet_partitions_unavailable) != 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ if lt 0.0 $value }}{{ $value }} partitions have no quorum, so their keys cannot be read or written.
            {{- else }}No node has the cluster map, so no key can be read or written.{{ end }}
          runbook: docs/how-to/monitor.md#trivetnoquorum

      # The cluster gets time to repair itself: REPLACE_AFTER, and 10 minutes to copy the replicas.
      - alert: TrivetUnderReplicated
        expr: max by (cluster, namespace, job) (trivet_partitions_under_replicated) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} partitions lack a replica, because a worker is missing or its disk is exhausted.'
          runbook: docs/how-to/monitor.md#trivetunderreplicated

      - alert: TrivetZoneHoldsMajority
        expr: max by (cluster, namespace, job) (trivet_partitions_zone_dependent) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} partitions would not survive the loss of one zone.'
          runbook: docs/how-to/monitor.md#trivetzoneholdsmajority

      - alert: TrivetNodeDown
        expr: up{job=~".*trivet.*"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: Prometheus cannot scrape the node at {{ $labels.instance }}.
          runbook: docs/how-to/monitor.md#trivetnodedown

      - alert: TrivetNodeNotJoined
        expr: trivet_map_version == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} is running, but has not found its cluster.'
          runbook: docs/how-to/monitor.md#trivetnodenotjoined

      - alert: TrivetNetworkBroken
        expr: trivet_cluster_relayed_nodes > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} reaches some nodes only through a third node.'
          runbook: docs/how-to/monitor.md#trivetnetworkbroken

      - alert: TrivetDatabaseDown
        expr: trivet_store_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} cannot use its PostgreSQL.'
          runbook: docs/how-to/monitor.md#trivetdatabasedown

      - alert: TrivetDatabaseCrashing
        expr: trivet_postgres_recent_crashes >= 3
        labels: {severity: warning}
        annotations:
          summary: 'The PostgreSQL of {{ $labels.node }} keeps crashing.'
          runbook: docs/how-to/monitor.md#trivetdatabasecrashing

      - alert: TrivetDatabaseSlow
        expr: |
          sum by (cluster, namespace, job, node) (rate(trivet_store_commit_seconds_total[5m]))
          / sum by (cluster, namespace, job, node) (rate(trivet_store_statements_total[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A commit of {{ $labels.node }} takes {{ $value | humanizeDuration }} on average.
          runbook: docs/how-to/monitor.md#trivetdatabaseslow

      # Only workers with the setting DATA_DIR, POSTGRES_DISK or POSTGRES_DISK_SIZE have these metrics.
      - alert: TrivetDiskNearlyFull
        expr: >-
          trivet_disk_free_bytes / trivet_disk_size_bytes < 0.15
          or (trivet_disk_free_bytes / trivet_disk_size_bytes and trivet_disk_level == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the disk of {{ $labels.node }} is free.
          runbook: docs/how-to/monitor.md#trivetdisknearlyfull

      - alert: TrivetDiskFull
        expr: trivet_disk_level >= 2
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of {{ $labels.node }} has no room for more data.
          runbook: docs/how-to/monitor.md#trivetdiskfull

      - alert: TrivetQuotaNearlyFull
        expr: max by (cluster, namespace, job, prefix) (trivet_quota_used_percent) >= 80
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The quota of {{ $labels.prefix }} is {{ $value }} % full.
          runbook: docs/how-to/monitor.md#trivetquotanearlyfull

      - alert: TrivetSelfCheckFailed
        expr: trivet_self_check_failures_total > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.node }} has found a bug in itself, or has lost state. Its log has the facts.'
          runbook: docs/how-to/monitor.md#trivetselfcheckfailed

      - alert: TrivetDamagedRows
        expr: trivet_rows_damaged > 0
        labels: {severity: warning}
        annotations:
          summary: 'The database of {{ $labels.node }} has had damaged rows in the last day. Check its disk.'
          runbook: docs/how-to/monitor.md#trivetdamagedrows

      - alert: TrivetDamageRemains
        expr: trivet_rows_unrepairable + trivet_keys_in_doubt > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.node }} reports damage that does not heal. "trivet status" names the command to run.'
          runbook: docs/how-to/monitor.md#trivetdamageremains

      - alert: TrivetDatabaseSetAside
        expr: trivet_store_set_aside > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} has set a damaged database aside. Check its disk, and then delete that database.'
          runbook: docs/how-to/monitor.md#trivetdatabasesetaside

      - alert: TrivetClockWrong
        expr: abs(trivet_clock_error_seconds) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.node }} is off by {{ $value | humanizeDuration }}.
          runbook: docs/how-to/monitor.md#trivetclockwrong

      # Restarting each worker once moves each partition about once.
      - alert: TrivetFailoverStorm
        expr: |
          sum by (cluster, namespace, job) (increase(trivet_failovers_total[30m]))
          > 2 * max by (cluster, namespace, job) (trivet_partitions)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Partitions have failed over {{ $value | printf "%.0f" }} times in 30 minutes.
          runbook: docs/how-to/monitor.md#trivetfailoverstorm

      # The other limits delay work, or close connections.
      - alert: TrivetOverloaded
        expr: |
          sum by (cluster, namespace, job, node) (
            rate(trivet_limit_refusals_total{limit=~"http-(queue|.*requests|transfers|snapshots|memory|request-memory|large-bodies)|memory|gateway-operations"}[5m]))
          / sum by (cluster, namespace, job, node) (rate(trivet_http_requests_seconds_count[5m])) > 0.01
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} is overloaded and rejects {{ $value | humanizePercentage }} of its requests.'
          runbook: docs/how-to/monitor.md#trivetoverloaded

      - alert: TrivetLimitStuck
        expr: trivet_limit_stuck_seconds > 120
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} keeps refusing work, because its limit {{ $labels.limit }} stays full.'
          runbook: docs/how-to/monitor.md#trivetlimitstuck

      # Lists, batches and long polls take long by design. The last condition ignores a cluster that is nearly idle.
      - alert: TrivetRequestsSlow
        expr: |
          histogram_quantile(0.9, sum by (cluster, namespace, job, le) (
            rate(trivet_http_requests_seconds_bucket{route=~".*/kv/.key.(/increment)?|/kv|.*/txn"}[5m]))) > 0.2
          and sum by (cluster, namespace, job) (
            rate(trivet_http_requests_seconds_count{route=~".*/kv/.key.(/increment)?|/kv|.*/txn"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A tenth of the requests take longer than {{ $value | humanizeDuration }}.
          runbook: docs/how-to/monitor.md#trivetrequestsslow

      # A write without a quorum gets 504 or 503, so both count.
      # A full quota is one team's problem, and full disks have their own alert, so 507 does not count.
      - alert: TrivetRequestsFailing
        expr: |
          sum by (cluster, namespace, job) (
            rate(trivet_http_requests_seconds_count{route!~"/health.*|/metrics|.*/leader", status=~"5..", status!="507"}[5m]))
          / sum by (cluster, namespace, job) (
            rate(trivet_http_requests_seconds_count{route!~"/health.*|/metrics|.*/leader"}[5m])) > 0.05
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the requests fail with a status of 500 or above.'
          runbook: docs/how-to/monitor.md#trivetrequestsfailing

      - alert: TrivetCertificateExpiring
        expr: (trivet_certificate_expiry_timestamp_seconds - time()) / 86400 < 14
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            The {{ $labels.kind }} certificate in {{ $labels.setting }} of {{ $labels.node }}
            {{ if lt 0.0 $value }}expires in {{ $value | printf "%.1f" }} days{{ else }}has expired{{ end }}.
          runbook: docs/how-to/monitor.md#trivetcertificateexpiring

      - alert: TrivetTokenExpiring
        expr: |
          (min by (cluster, namespace, job, user, token_id) (trivet_token_expiry_timestamp_seconds) - time())
          / 86400 < 14
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            The token {{ $labels.token_id }} of the user {{ $labels.user }}
            {{ if lt 0.0 $value }}expires in {{ $value | printf "%.1f" }} days{{ else }}has expired{{ end }}.
          runbook: docs/how-to/monitor.md#trivettokenexpiring

      # Only one node learns of a backup, and forgets it at a restart, so the rule looks at the history of all nodes.
      # The part before "unless" selects the clusters that exist now and also existed 26 hours ago.
      - alert: TrivetBackupTooOld
        expr: |
          group by (cluster, namespace, job) (trivet_backup_last_success_timestamp_seconds)
          and group by (cluster, namespace, job) (
            last_over_time(trivet_backup_last_success_timestamp_seconds[1d] offset 26h))
          unless max by (cluster, namespace, job) (
            max_over_time(trivet_backup_last_success_timestamp_seconds[26h])) > time() - 26 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: No backup has succeeded for 26 hours.
          runbook: docs/how-to/monitor.md#trivetbackuptooold

      # Only the active controller has the metrics of sites. The rules drop its name, so that they survive a failover.
      - alert: TrivetSiteLinkDown
        expr: max by (cluster, namespace, job, site) (trivet_site_link_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: This site cannot pull from the site {{ $labels.site }}, so its shared keys may be stale.
          runbook: docs/how-to/monitor.md#trivetsitelinkdown

      # This rule also covers a link that fails again and again, but never for 5 minutes.
      - alert: TrivetSiteLagging
        expr: |
          max by (cluster, namespace, job, site) (trivet_site_lag_seconds) > 60
          unless max by (cluster, namespace, job, site) (max_over_time(trivet_site_link_up[5m])) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: This site is {{ $value | humanizeDuration }} behind the site {{ $labels.site }}.
          runbook: docs/how-to/monitor.md#trivetsitelagging

      - alert: TrivetSitePlanWaiting
        expr: max by (cluster, namespace, job) (trivet_site_plan_waiting) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The plan of the linked sites has not taken effect for 30 minutes.
          runbook: docs/how-to/monitor.md#trivetsiteplanwaiting
