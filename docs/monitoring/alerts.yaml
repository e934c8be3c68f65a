# Prometheus alerting rules for Binnacle. See docs/operations/monitoring.md.
groups:
  - name: binnacle
    rules:
      - alert: ServerDown
        expr: up{job="apiserver"} == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          action: "Check that the process is running, and read its log. See docs/operations/troubleshooting.md."
      - alert: NoLeader
        expr: etcd_server_has_leader == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader, so writes fail"
          action: "Start the members that are down, or fix the network. A majority of the members must be able to reach each other."
      - alert: WritesFail
        # Without a leader, NoLeader fires instead.
        expr: |
          sum by (instance, reason) (increase(binnacle_storage_write_failures_total[2m])) > 0
            and on (instance) binnacle_storage_writable == 0
            and on (instance) binnacle_storage_has_leader == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write to its store ({{ $labels.reason }})"
          action: "Run binnacle doctor on that server to see the cause."
      - alert: StoreFull
        expr: binnacle_storage_quota_reached == 1
        labels: {severity: critical}
        annotations:
          summary: "The store is full and rejects new data"
          action: "Run binnacle doctor to see which limit is reached. Delete objects, or raise that limit."
      - alert: StoreNearlyFull
        expr: binnacle_storage_used_bytes / (binnacle_storage_quota_bytes > 0) > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The store is {{ $value | humanizePercentage }} full"
          action: "Use apiserver_storage_objects to find the growing resource before writes are rejected."
      - alert: StoreDegraded
        expr: binnacle_doctor_findings{check="store", severity="warning"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The store of {{ $labels.instance }} reports a problem"
          action: "Run binnacle doctor on that server to see the problem."
      - alert: StoreFileDamaged
        expr: binnacle_storage_file_problems{state="unrepaired"} > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a damaged or unwritable file that it has not repaired"
          action: "Run binnacle doctor to see the file, and take a backup. See docs/operations/recovery.md#if-a-file-is-damaged."
      - alert: StoreFileRepaired
        expr: binnacle_storage_file_problems{state="repaired"} > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has repaired a file, so its disk may be failing"
          action: "Run binnacle doctor to see the file, and check the disk. See docs/operations/recovery.md#if-a-file-is-damaged."
      - alert: ScrubOverdue
        # The timestamp is 0 until the first scrub, which takes about 4 minutes per GiB.
        expr: time() - binnacle_storage_scrub_last_completion_timestamp_seconds > 12 * 3600
        for: 12h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not finished a check of its files for at least 12 hours"
          action: "Run binnacle scrub on that server, and check its scrub-interval and its log."
      - alert: SnapshotsFail
        # The age of the newest snapshot is no signal, because an idle store takes none.
        expr: increase(binnacle_storage_snapshot_failures_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} failed to write a snapshot, so its log keeps growing"
          action: "Check the free disk space, and the server's log for the cause."
      - alert: SnapshotTransfersFail
        # A restart of the receiver causes a few failures.
        expr: increase(binnacle_storage_snapshot_transfers_total{result="failure"}[10m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps failing to send its snapshot to a member"
          action: "Find the member in the server's log, and check its disk space and network."
      - alert: SlowDisk
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "p99 fsync latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          action: "Move the data directory to a faster or dedicated disk."
      - alert: RequestsFail
        expr: |
          sum by (instance) (rate(apiserver_request_total{code=~"5.."}[5m]))
            / sum by (instance) (rate(apiserver_request_total[5m])) > 0.03
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail"
          action: "Check the server's log for errors."
      - alert: RequestsSlow
        expr: |
          histogram_quantile(0.99, sum by (instance, le) (
            rate(apiserver_request_sli_duration_seconds_bucket{verb=~"GET|POST|PUT|PATCH|DELETE", subresource!~"proxy|attach|log|exec|portforward"}[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "p99 request latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          action: "Search the server's log for \"slow request\" to see which step is slow."
      - alert: RequestsRefused
        expr: sum by (instance, priority_level) (rate(apiserver_flowcontrol_rejected_requests_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is rejecting requests at priority level {{ $labels.priority_level }}"
          action: "Find the client that sends too many requests. See docs/operations/flow-control.md."
      - alert: AuditEventsLost
        expr: sum by (instance, plugin) (increase(apiserver_audit_error_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has lost audit events ({{ $labels.plugin }})"
          action: "Check the server's log for the cause. See docs/security/audit.md."
      - alert: ObjectsNotDecrypted
        expr: sum by (instance, resource) (rate(apiserver_storage_transformation_operations_total{status!="OK"}[5m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot encrypt or decrypt {{ $labels.resource }}"
          action: "Check the server's log for the affected objects. See docs/security/encryption.md."
      - alert: ApiUnavailable
        expr: aggregator_unavailable_apiservice == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The aggregated API {{ $labels.name }} is unavailable"
          action: "Run kubectl describe apiservice {{ $labels.name }} to see the cause."
      - alert: ControllerBehind
        expr: min_over_time(workqueue_depth[15m]) > 100
        labels: {severity: warning}
        annotations:
          summary: "The controller {{ $labels.name }} has {{ $value }} objects waiting"
          action: "Check the server's log for errors from this controller, and check workqueue_retries_total."
      - alert: CertificateExpires
        expr: binnacle_certificate_expiration_timestamp_seconds - time() < 7 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} expires in {{ $value | humanizeDuration }}"
          action: "Renew or replace the certificate. See docs/security/certificates.md."
      - alert: FileBroken
        expr: binnacle_file_broken == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} has changed and cannot be loaded"
          action: "Fix the error that the server's log reports. The server still uses the file's previous content."
      - alert: BackupOld
        # With --backup-dir, only the leader knows the newest backup.
        expr: time() - max by (job) (binnacle_backup_newest_timestamp_seconds) > 2 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The newest backup is {{ $value | humanizeDuration }} old"
          action: "Check the server's log for backup failures. See docs/operations/backup.md."
      - alert: BackupFails
        expr: binnacle_doctor_findings{check="backup"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Scheduled backups on {{ $labels.instance }} fail or are overdue"
          action: "Run binnacle doctor to see the cause."
      - alert: BackupHookFails
        expr: binnacle_backup_hook_failed == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The backup hook on {{ $labels.instance }} fails"
          action: "Read the hook's output in the server's log. Off-site copies may be missing."
      - alert: ClockSkew
        expr: max by (job) (binnacle_doctor_clock_skew_seconds) > 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clocks of the servers differ by {{ $value | humanizeDuration }}"
          action: "Run binnacle doctor to see which clock is wrong, and synchronize it with NTP."
      - alert: ServersDiffer
        expr: max by (job, check) (binnacle_doctor_findings{check=~"settings|plugins|encryption-keys|versions|server-list|cluster-secret"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The servers differ or have a problem in their {{ $labels.check }}"
          action: "Run binnacle doctor to see the differences, and configure all servers alike."
      - alert: KeysWrong
        expr: max by (job) (binnacle_doctor_findings{check="keys", severity="critical"}) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "A shared key is damaged, or differs between the servers"
          action: "Run binnacle doctor before you restart any server. See docs/operations/recovery.md#if-a-key-is-lost."
      - alert: SplitBrain
        expr: max by (job) (binnacle_doctor_findings{check="split-brain"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The servers are two clusters"
          action: "Run binnacle doctor. See docs/operations/recovery.md#if-the-servers-are-two-clusters."
      - alert: MemberUnhealthy
        expr: max by (job, check) (binnacle_doctor_findings{check=~"member|lag"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A member is unreachable or lags behind ({{ $labels.check }})"
          action: "Run binnacle doctor to see which member. Fix it before another one fails."
      - alert: DiskOrHeapLow
        expr: binnacle_doctor_findings{check=~"disk|heap", severity="warning"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is low on {{ $labels.check }} space"
          action: "Run binnacle doctor to see how much space to add."
      - alert: DiskOrHeapFull
        expr: binnacle_doctor_findings{check=~"disk|heap", severity="critical"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.check }} of {{ $labels.instance }} is nearly full"
          action: "Run binnacle doctor to see how much space to add."
      - alert: WebhookFails
        expr: binnacle_doctor_findings{check="webhook"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Calls from {{ $labels.instance }} to an admission webhook fail"
          action: "Run binnacle doctor to see which webhook. Fix its backend, or delete its configuration."
      - alert: InsecureSetting
        expr: binnacle_doctor_findings{check="insecure-setting"} > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} runs with an insecure setting"
          action: "Run binnacle doctor to see which setting. See docs/security/hardening.md."
