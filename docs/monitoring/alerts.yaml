# Alert rules for Prometheus: what an operator of Binnacle must act on.
groups:
  - name: binnacle
    rules:
      - alert: ServerDown
        expr: up{job="apiserver"} == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          action: "Look at its log and whether its process runs; see docs/troubleshooting.md."
      - alert: NoLeader
        expr: etcd_server_has_leader == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no leader: writes fail"
          action: "Start the members that are down, or repair the network between them; more than half must reach each other."
      - alert: StoreFull
        expr: binnacle_storage_quota_reached == 1
        labels: {severity: critical}
        annotations:
          summary: "The store takes no more data"
          action: "Delete objects, or raise --storage-quota together with the heap."
      - alert: StoreNearlyFull
        expr: binnacle_storage_used_bytes / binnacle_storage_quota_bytes > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The store is {{ $value | humanizePercentage }} full"
          action: "Find out which resource grows (apiserver_storage_objects), before writes are refused."
      - alert: SlowDisk
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} to store a write"
          action: "Give the data directory a faster disk, or one of its own."
      - alert: RequestsFail
        expr: |
          sum by (instance) (rate(apiserver_request_total{code=~"5.."}[5m]))
            / sum by (instance) (rate(apiserver_request_total[5m])) > 0.03
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail"
          action: "Look for errors in its log."
      - alert: RequestsSlow
        expr: |
          histogram_quantile(0.99, sum by (instance, le) (
            rate(apiserver_request_sli_duration_seconds_bucket{verb=~"GET|POST|PUT|PATCH|DELETE", subresource!~"proxy|attach|log|exec|portforward"}[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Of a hundred requests to {{ $labels.instance }} one takes {{ $value | humanizeDuration }}"
          action: "Look for \"slow request\" in its log, which tells the step that takes long."
      - alert: RequestsRefused
        expr: sum by (instance, priority_level) (rate(apiserver_flowcontrol_rejected_requests_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses requests of the priority level {{ $labels.priority_level }}"
          action: "Find out who sends so many; see docs/flow-control.md."
      - alert: AuditEventsLost
        expr: sum by (instance, plugin) (increase(apiserver_audit_error_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has lost audit events ({{ $labels.plugin }})"
          action: "The log says why; see docs/audit.md."
      - alert: ObjectsNotDecrypted
        expr: sum by (instance, resource) (rate(apiserver_storage_transformation_operations_total{status!="OK"}[5m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot encrypt or decrypt {{ $labels.resource }}"
          action: "The log names the objects; see docs/encryption.md."
      - alert: ApiUnavailable
        expr: aggregator_unavailable_apiservice == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The server of the aggregated API {{ $labels.name }} does not answer"
          action: "kubectl describe apiservice {{ $labels.name }}"
      - alert: ControllerBehind
        expr: min_over_time(workqueue_depth[15m]) > 100
        labels: {severity: warning}
        annotations:
          summary: "The controller {{ $labels.name }} has {{ $value }} objects waiting"
          action: "Look for its errors in the log, and at workqueue_retries_total."
      - alert: CertificateExpires
        expr: binnacle_certificate_expiration_timestamp_seconds - time() < 7 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} expires in {{ $value | humanizeDuration }}"
          action: "Replace it; see docs/certificates.md."
      - alert: FileBroken
        expr: binnacle_file_broken == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} was changed and cannot be used"
          action: "Correct it; the log says what is wrong. What it held before is still in force."
      - alert: BackupOld
        expr: time() - binnacle_backup_newest_timestamp_seconds > 2 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The newest backup is {{ $value | humanizeDuration }} old"
          action: "The log says why backups fail."
