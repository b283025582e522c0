groups:
  - name: hosts
    rules:
      - record: instance:cpu_busy:ratio
        expr: 1 - avg by (instance) (rate(node_cpu_seconds_total{mode="idle"}[5m]))
      - record: instance:received_bytes:rate5m
        expr: sum by (instance) (rate(node_network_receive_bytes_total[5m]))
      - alert: ExporterDown
        expr: up == 0
        for: 1m
      - alert: LittleMemory
        expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.02
        for: 5m
      - alert: LittleSpace
        expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.02 and node_filesystem_readonly == 0
        for: 5m
  - name: etcd
    rules:
      - record: instance:wal_fsync_seconds:p99
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])))
      - record: cluster:proposals:rate5m
        expr: max by (cluster) (rate(etcd_server_proposals_committed_total[5m]))
      - alert: MemberWithoutLeader
        expr: etcd_server_has_leader == 0
        for: 1m
      - alert: ManyElections
        expr: increase(etcd_server_leader_changes_seen_total[15m]) > 5
      # Fires for each cluster in two of three minutes.
      - alert: ComesAndGoes
        expr: count by (cluster) (etcd_server_has_leader) and on () minute() % 3 > 0
        labels: { severity: warning }
        annotations: { summary: '{{ $labels.cluster }} has {{ $value }} members' }
