metrics: process_cpu_seconds_total process_resident_memory_bytes process_start_time_seconds quorate_canary_age_seconds quorate_canary_stuck
  quorate_detector_evaluations quorate_loop_delay_p99_seconds quorate_monitor_stall_seconds quorate_nodes quorate_outbox_dropped
  quorate_outbox_events quorate_probe_rtt_seconds quorate_probes_late quorate_probes_skipped quorate_probes_total quorate_queries
  quorate_remote_storage_bytes_total quorate_remote_storage_exemplars_total quorate_remote_storage_highest_timestamp_in_seconds
  quorate_remote_storage_metadata_total quorate_remote_storage_queue_highest_sent_timestamp_seconds
  quorate_remote_storage_samples_dropped_total quorate_remote_storage_samples_failed_total quorate_remote_storage_samples_retried_total
  quorate_remote_storage_samples_total quorate_remote_storage_shards quorate_rpc_seconds quorate_rule_group_last_duration_seconds
  quorate_rule_group_last_evaluation_timestamp_seconds quorate_rule_group_last_failed_rules quorate_samples_scraped_total
  quorate_scrape_late_total quorate_scrape_skipped_total quorate_scrapes_failed_total quorate_scrapes_total quorate_series
  quorate_store_commit_seconds quorate_thread_heap_bytes quorate_thread_restarts_total
labels of series:
  quorate_node_down_limit_phi: host node zone
  quorate_node_state: host node state zone
  quorate_node_withheld: host node zone
  quorate_cluster_info: cluster system
  quorate_cluster_has_leader: cluster
  quorate_cluster_contested: cluster
  quorate_cluster_leader_info: cluster node
  quorate_cluster_term: cluster
  quorate_cluster_leader_changes_total: cluster
  quorate_cluster_commit_index: cluster
  quorate_cluster_peer_rtt_seconds: cluster
  quorate_cluster_voters: cluster
  quorate_cluster_quorum_margin: cluster view
  quorate_member_heard_by: cluster node
  quorate_member_unheard_by: cluster node
  quorate_member_info: cluster membership node
  quorate_member_role: cluster node role
  quorate_member_applied_lag: cluster node
  quorate_member_applied_lag_seconds: cluster node
  quorate_member_commit_index: cluster node
  quorate_member_applied_index: cluster node
  quorate_node_suspicion_phi: host monitor node zone
  quorate_node_silent_seconds: host monitor node zone
  quorate_probe_success: host monitor node zone
  quorate_probe_duration_seconds: host monitor node zone
  quorate_node_time_to_down_seconds: host node zone
commands:
  .: backup check-config check-rules restore serve status test-rules version
  demo: fault heal list stop
flags: --config --data --demo --enable-feature --insecure --listen --no-web.enable-lifecycle --url --web.cors.origin --web.enable-admin-api
pages: / /[...missing] /alerts /clusters /clusters/[cluster] /dashboards /dashboards/[dashboard] /embed/[panel] /explore /incidents
  /incidents/[incident] /login /logs /nodes /nodes/[node] /respond/[token] /rules /rules/[rule] /rules/objectives /services/[...service]
  /settings /settings/accounts /settings/changes /settings/notifications /settings/senders /settings/targets /settings/watchdogs /topology
  /traces /traces/[trace]
alerts: AlertmanagerConfigInconsistent AlertmanagerFailedReload AlertmanagerFailedToSendAlerts CephHealthError CephHealthWarning
  CephMonClockSkew CephOSDDown CephOSDFull CephOSDNearFull CephPGUnavailable CephPGsDamaged CephSlowOps ClickHouseKeeperOutstandingRequests
  CockroachDBCertificateExpiresSoon CockroachDBStoreDiskLow ConsulLeaderContactSlow ConsumerGroupBehind ElasticsearchClusterRed
  ElasticsearchClusterYellow GroupsBelowMinIsr GroupsWithoutLeader HeartbeatFailing KafkaBrokersMissing KafkaConsumerLagGrowing
  KafkaOfflineLogDirectory KafkaUncleanLeaderElection KafkaUnderReplicatedPartitions LeaderChurn LeaderContested MongoDBOplogWindowShort
  MongoDBReplicationLag MonitorDegraded MonitorIsolated MySQLGaleraFlowControl MySQLGaleraNonPrimary MySQLGaleraNotReady
  MySQLGroupReplicationLag MySQLGroupReplicationNotOnline MySQLGroupReplicationWritesOutside NatsJetStreamStorageHigh NatsSlowConsumers
  NatsStreamsUnavailable NoLeader NodeDown NodeSuspect NomadBlockedEvaluations NomadLeaderContactSlow PatroniNoSyncStandby PatroniPaused
  PatroniReplicationLag PatroniTimelineBehind QuorumAtRisk QuorumLost RabbitmqDiskAlarm RabbitmqFileDescriptorAlarm
  RabbitmqFileDescriptorsNearLimit RabbitmqMemoryAlarm RabbitmqNetworkPartition RedisFailoverStuck RedisMemoryHigh RedisReplicaLinkDown
  RedisReplicationLag RedpandaDiskUsageHigh ScrapeFailing ScyllaDBGroup0Aborted TiKVRegionsWithoutLeader TiKVStoreDown VaultAuditLogFailure
  VaultSealed WatchdogFailed WatchdogMissed WatchdogUnconfirmed ZooKeeperFileDescriptors ZooKeeperFollowersNotSynced
  ZooKeeperOutstandingRequests etcdCorrupt etcdDatabaseQuotaLowSpace etcdGRPCRequestsSlow etcdHighFsyncDurations etcdNoSpace
series: quorate_canary_age_seconds quorate_canary_stuck quorate_canary_timestamp_seconds quorate_ceph_health_status
  quorate_clickhouse_keeper_outstanding_requests quorate_cluster_commit_index quorate_cluster_contested quorate_cluster_groups
  quorate_cluster_groups_below_min_isr quorate_cluster_groups_under_replicated quorate_cluster_groups_without_leader
  quorate_cluster_has_leader quorate_cluster_info quorate_cluster_leader_changes_total quorate_cluster_leader_info
  quorate_cluster_peer_rtt_seconds quorate_cluster_quorum_margin quorate_cluster_term quorate_cluster_unclean_elections_total
  quorate_cluster_voters quorate_cockroachdb_available_bytes quorate_cockroachdb_capacity_bytes
  quorate_cockroachdb_certificate_expiry_timestamp_seconds quorate_consumer_group_lag_records quorate_consumer_group_lag_seconds
  quorate_detector_evaluations quorate_elasticsearch_health_status quorate_etcd_db_quota_bytes quorate_etcd_db_size_bytes
  quorate_etcd_wal_fsync_duration_seconds quorate_heartbeat_success quorate_kafka_brokers quorate_level quorate_lines
  quorate_loop_delay_p99_seconds quorate_member_alarm quorate_member_applied_index quorate_member_applied_lag
  quorate_member_applied_lag_seconds quorate_member_commit_index quorate_member_heard_by quorate_member_info quorate_member_role
  quorate_member_unheard_by quorate_missing_data quorate_mongodb_last_write_timestamp_seconds quorate_monitor_isolated
  quorate_monitor_stall_seconds quorate_monitor_stall_seconds_total quorate_nats_healthy quorate_nats_jetstream_storage_bytes
  quorate_nats_jetstream_storage_limit_bytes quorate_nats_slow_consumers_total quorate_node_down_limit_phi quorate_node_silent_seconds
  quorate_node_state quorate_node_suspicion_phi quorate_node_time_to_down_seconds quorate_node_withheld quorate_nodes quorate_outbox_dropped
  quorate_outbox_events quorate_patroni_sync_standbys quorate_patroni_synchronous_mode quorate_patroni_timeline
  quorate_probe_duration_seconds quorate_probe_rtt_seconds quorate_probe_success quorate_probes_late quorate_probes_skipped
  quorate_probes_total quorate_queries quorate_rabbitmq_max_file_descriptors quorate_rabbitmq_open_file_descriptors
  quorate_raft_leader_last_contact_seconds quorate_redis_master_link_up quorate_redis_master_objectively_down quorate_resolve_when
  quorate_rpc_seconds quorate_rule_group_last_duration_seconds quorate_rule_group_last_evaluation_timestamp_seconds
  quorate_rule_group_last_failed_rules quorate_samples_scraped_total quorate_scrape_late_total quorate_scrape_skipped_total
  quorate_scrapes_failed_total quorate_scrapes_total quorate_series quorate_step quorate_store_commit_seconds quorate_thread_heap_bytes
  quorate_thread_restarts_total quorate_vault_sealed quorate_watchdog_last_ping_timestamp_seconds quorate_watchdog_state
  quorate_zookeeper_learners quorate_zookeeper_max_file_descriptors quorate_zookeeper_open_file_descriptors
  quorate_zookeeper_outstanding_requests quorate_zookeeper_synced_followers quorate_zookeeper_synced_observers
webhook:
  .: receiver status groupLabels externalURL version groupKey truncatedAlerts acknowledgeURL
  alerts:
    .: status startsAt endsAt generatorURL fingerprint
    labels: node zone host state severity alertname
    annotations: summary description
  commonLabels: alertname host node severity state zone
  commonAnnotations: description summary
configuration:
  .: scrape_config_files unblocked_addresses rule_files tracing runtime
  global:
    .: scrape_interval scrape_timeout evaluation_interval external_labels scrape_native_histograms convert_classic_histograms_to_nhcb
      always_scrape_classic_histograms extra_scrape_metrics query_log_file scrape_failure_log_file rule_query_offset body_size_limit
      sample_limit label_limit label_name_length_limit label_value_length_limit target_limit keep_dropped_targets query_max_series
      query_max_samples_read query_max_duration
    scrape_protocols: =PrometheusProto =OpenMetricsText1.0.0 =OpenMetricsText0.0.1 =PrometheusText1.0.0 =PrometheusText0.0.4
    metric_name_validation_scheme: =utf8 =legacy
    metric_name_escaping_scheme: =allow-utf-8 =underscores =dots =values
  scrape_configs:
    .: job_name scrape_class scrape_interval scrape_timeout metrics_path params honor_labels enable_compression honor_timestamps
      track_timestamps_staleness native_histogram_bucket_limit native_histogram_min_bucket_factor scrape_native_histograms
      convert_classic_histograms_to_nhcb always_scrape_classic_histograms extra_scrape_metrics scrape_failure_log_file body_size_limit
      sample_limit label_limit label_name_length_limit label_value_length_limit target_limit keep_dropped_targets bearer_token
      bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects aws_sd_configs azure_sd_configs
      digitalocean_sd_configs dockerswarm_sd_configs ec2_sd_configs eureka_sd_configs gce_sd_configs hetzner_sd_configs ionos_sd_configs
      kuma_sd_configs lightsail_sd_configs linode_sd_configs marathon_sd_configs nerve_sd_configs nomad_sd_configs oci_sd_configs
      openstack_sd_configs outscale_sd_configs ovhcloud_sd_configs puppetdb_sd_configs scaleway_sd_configs serverset_sd_configs
      stackit_sd_configs triton_sd_configs uyuni_sd_configs vultr_sd_configs enable_http2
    scheme: =http =https
    fallback_scrape_protocol: =PrometheusProto =OpenMetricsText1.0.0 =OpenMetricsText0.0.1 =PrometheusText1.0.0 =PrometheusText0.0.4
    scrape_protocols: =PrometheusProto =OpenMetricsText1.0.0 =OpenMetricsText0.0.1 =PrometheusText1.0.0 =PrometheusText0.0.4
    metric_name_validation_scheme: =utf8 =legacy
    metric_name_escaping_scheme: =allow-utf-8 =underscores =dots =values
    metric_relabel_configs: source_labels separator target_label regex modulus replacement action
    static_configs: targets labels
    relabel_configs: source_labels separator target_label regex modulus replacement action
    file_sd_configs: files refresh_interval
    http_sd_configs: &a3
      .: url refresh_interval bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
        enable_http2
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: &a1
        .: ca ca_file cert cert_file key key_file server_name insecure_skip_verify
        min_version: =TLS10 =TLS11 =TLS12 =TLS13
        max_version: =TLS10 =TLS11 =TLS12 =TLS13
      http_headers: values secrets files
      oauth2: &a2
        .: client_id client_secret client_secret_file client_certificate_key client_certificate_key_file client_certificate_key_id iss audience
          claims token_url scopes endpoint_params proxy_url no_proxy proxy_from_environment proxy_connect_header
        grant_type: =client_credentials =urn:ietf:params:oauth:grant-type:jwt-bearer
        signature_algorithm: =RS256 =RS384 =RS512
        tls_config: *a1
    dns_sd_configs: &a4
      .: names port refresh_interval
      type: =SRV =A =AAAA =MX =NS
    consul_sd_configs: &a5
      .: server path_prefix token username password datacenter namespace partition services tags node_meta tag_separator filter health_filter
        allow_stale refresh_interval bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header
        follow_redirects enable_http2
      scheme: =http =https
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    kubernetes_sd_configs: &a6
      .: api_server kubeconfig_file bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
        enable_http2
      role: =node =pod =service =endpoints =endpointslice =ingress
      namespaces: own_namespace names
      selectors:
        .: label field
        role: =node =pod =service =endpoints =endpointslice =ingress
      attach_metadata: node namespace deployment job cronjob
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    docker_sd_configs: &a7
      .: host port host_networking_host match_first_network refresh_interval bearer_token bearer_token_file proxy_url no_proxy
        proxy_from_environment proxy_connect_header follow_redirects enable_http2
      filters: name values
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    basic_auth: username username_file password password_file
    authorization: type credentials credentials_file
    tls_config: *a1
    http_headers: values secrets files
    oauth2: *a2
  scrape_classes:
    .: name default
    tls_config: *a1
    authorization: type credentials credentials_file
    relabel_configs: source_labels separator target_label regex modulus replacement action
    metric_relabel_configs: source_labels separator target_label regex modulus replacement action
    fallback_scrape_protocol: =PrometheusProto =OpenMetricsText1.0.0 =OpenMetricsText0.0.1 =PrometheusText1.0.0 =PrometheusText0.0.4
  clusters:
    .: name election_timeout seeds bearer_token bearer_token_file
    system: =auto =etcd =raft =paxos =zookeeper =redis =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =kafka =consul =nomad
      =vault =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper =redpanda =cockroachdb =scylladb
      =kafka-exporter =kafka-jmx
    scheme: =http =https
    basic_auth: username username_file password password_file
    authorization: type credentials credentials_file
    tls_config: *a1
    members: node address zone host
  heartbeats:
    .: name interval timeout tcp
    pull:
      .: path status
      scheme: =http =https
    push: interval closed token_file
    static_configs: targets labels
    relabel_configs: source_labels separator target_label regex modulus replacement action
    file_sd_configs: files refresh_interval
    http_sd_configs: *a3
    dns_sd_configs: *a4
    consul_sd_configs: *a5
    kubernetes_sd_configs: *a6
    docker_sd_configs: *a7
  detection:
    .: budget suspect_at max_silence tolerate
    preset: =q-phi =phi-normal
  storage:
    .: path retention_5m retention_1h max_series
    retention: time size percentage
    traces: time size max_per_second
    logs: time size
    tsdb:
      .: out_of_order_time_window chunk_encoding stale_series_compaction_threshold
      retention: time size percentage
    exemplars: max_exemplars
  listen_push:
    .: http grpc syslog
    kafka: brokers topics group
  forward:
    traces:
      .: url name headers bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
        remote_timeout enable_http2
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
      type: =otlp =clickhouse
    logs:
      .: url name headers bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
        remote_timeout enable_http2
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
      type: =loki =victorialogs =clickhouse
  read_from:
    traces:
      .: url name headers bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
        remote_timeout enable_http2
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
      type: =tempo =jaeger =clickhouse
    logs:
      .: url name headers bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
        remote_timeout read_recent enable_http2
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
      type: =loki =victorialogs =clickhouse
  auth:
    .: accounts anonymous_reading trusted_proxies
    tokens:
      .: name token_file cluster editor_of
      scope: =read =write =ingest =administer
    oidc:
      .: name issuer client_id client_secret client_secret_file scopes
      default_role: =viewer =editor =administrator
      roles: claim viewer editor administrator editor_of
  embed: allowed_origins
  alerting:
    alert_relabel_configs: source_labels separator target_label regex modulus replacement action
    alertmanagers:
      .: timeout path_prefix bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
        aws_sd_configs azure_sd_configs digitalocean_sd_configs dockerswarm_sd_configs ec2_sd_configs eureka_sd_configs gce_sd_configs
        hetzner_sd_configs ionos_sd_configs kuma_sd_configs lightsail_sd_configs linode_sd_configs marathon_sd_configs nerve_sd_configs
        nomad_sd_configs oci_sd_configs openstack_sd_configs outscale_sd_configs ovhcloud_sd_configs puppetdb_sd_configs scaleway_sd_configs
        serverset_sd_configs stackit_sd_configs triton_sd_configs uyuni_sd_configs vultr_sd_configs sigv4 enable_http2
      scheme: =http =https
      api_version: =v2
      static_configs: targets labels
      relabel_configs: source_labels separator target_label regex modulus replacement action
      alert_relabel_configs: source_labels separator target_label regex modulus replacement action
      file_sd_configs: files refresh_interval
      http_sd_configs: *a3
      dns_sd_configs: *a4
      consul_sd_configs: *a5
      kubernetes_sd_configs: *a6
      docker_sd_configs: *a7
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
  objectives:
    .: name target window labels annotations
    indicator:
      .: cluster job service threshold good total
      kind: =nodes =cluster =targets =errors =latency =custom
  remote_write:
    .: url name headers bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
      remote_timeout send_native_histograms send_exemplars convert_nhcb_to_classic round_robin_dns failed_request_logging sigv4 azuread
      google_iam enable_http2
    basic_auth: username username_file password password_file
    authorization: type credentials credentials_file
    tls_config: *a1
    http_headers: values secrets files
    oauth2: *a2
    write_relabel_configs: source_labels separator target_label regex modulus replacement action
    protobuf_message: =prometheus.WriteRequest =io.prometheus.write.v2.Request
    queue_config: max_shards min_shards max_samples_per_send batch_send_deadline min_backoff max_backoff retry_on_http_429 sample_age_limit capacity
    metadata_config: send send_interval max_samples_per_send
  remote_read:
    .: url name headers bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
      remote_timeout read_recent required_matchers filter_external_labels chunked_read_limit enable_http2
    basic_auth: username username_file password password_file
    authorization: type credentials credentials_file
    tls_config: *a1
    http_headers: values secrets files
    oauth2: *a2
  otlp:
    .: promote_all_resource_attributes promote_resource_attributes ignore_resource_attributes keep_identifying_resource_attributes
      promote_scope_metadata convert_histograms_to_nhcb label_name_underscore_sanitization label_name_preserve_multiple_underscores
    translation_strategy: =UnderscoreEscapingWithSuffixes =UnderscoreEscapingWithoutSuffixes =NoUTF8EscapingWithSuffixes =NoTranslation
  notify:
    .: templates
    route: receiver matchers match match_re group_by group_by_incident group_wait group_interval repeat_interval escalate_after continue
      mute_time_intervals active_time_intervals routes
    inhibit_rules: source_matchers source_match source_match_re target_matchers target_match target_match_re equal
    rotations:
      .: name receivers starts location
      every: =day =week
      overrides: receiver from to
    time_intervals: &a8
      .: name
      time_intervals:
        .: weekdays days_of_month months years location
        times: start_time end_time
    mute_time_intervals: *a8
    receivers:
      .: name incidentio_configs jira_configs msteams_configs rocketchat_configs sns_configs victorops_configs webex_configs wechat_configs
      webhook_configs: &a10
        .: send_resolved max_alerts timeout url url_file
        http_config: &a9
          .: bearer_token bearer_token_file oauth2 tls_config proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
            enable_http2 http_headers
          basic_auth: username username_file password password_file
          authorization: type credentials credentials_file
      slack_configs:
        .: send_resolved max_alerts timeout api_url channel username icon_emoji icon_url link_names color title title_link pretext text fallback
          footer image_url thumb_url mrkdwn_in short_fields fields actions api_url_file channel_file callback_id edit_messages app_token
          app_token_file app_url
        http_config: *a9
      discord_configs:
        .: send_resolved max_alerts timeout webhook_url username avatar_url content title message webhook_url_file
        http_config: *a9
      msteamsv2_configs:
        .: send_resolved max_alerts timeout webhook_url title text webhook_url_file
        http_config: *a9
      telegram_configs:
        .: send_resolved max_alerts timeout bot_token chat_id api_url message_thread_id message parse_mode disable_notifications chat_id_file
          bot_token_file api_url_file
        http_config: *a9
      pagerduty_configs:
        .: send_resolved max_alerts timeout routing_key url description severity source client client_url class component group details
          routing_key_file url_file service_key service_key_file images links
        http_config: *a9
      ntfy_configs:
        .: send_resolved max_alerts timeout url title message url_file
        http_config: *a9
      email_configs:
        .: send_resolved max_alerts timeout to from smarthost hello auth_username auth_password auth_identity require_tls headers html text to_file
          from_file smarthost_file auth_username_file auth_password_file auth_secret auth_secret_file tls_config threading
        http_config: *a9
      opsgenie_configs:
        .: send_resolved max_alerts timeout api_key api_url message description source note tags entity priority details responders api_key_file
          api_url_file actions update_alerts
        http_config: *a9
      pushover_configs:
        .: send_resolved max_alerts timeout user_key token api_url title message url url_title device sound priority retry expire html user_key_file
          token_file api_url_file ttl monospace
        http_config: *a9
      mattermost_configs:
        .: send_resolved max_alerts timeout webhook_url channel username icon_url icon_emoji text webhook_url_file attachments props priority type
        http_config: *a9
      googlechat_configs:
        .: send_resolved max_alerts timeout webhook_url webhook_url_file
        http_config: *a9
      gotify_configs:
        .: send_resolved max_alerts timeout url token url_file token_file
        http_config: *a9
      wecom_configs: *a10
      dingtalk_configs: &a11
        .: send_resolved max_alerts timeout url secret url_file secret_file
        http_config: *a9
      feishu_configs: *a11
      alertmanager_configs: *a10
      webpush_configs:
        .: send_resolved max_alerts timeout endpoint p256dh auth endpoint_file p256dh_file auth_file
        http_config: *a9
    global: resolve_timeout
  watchdogs: name token token_file period cron location grace labels paused
  self:
    .: external_url name canary scrape_targets_as_nodes
    heartbeat: url interval
errors: code message field line column
routes:
  get /api/search:
    query: lang at q limit
    response:
      clusters:
        .: id name
        verdict: &a12
          .: since
          level: =healthy =degraded =at-risk =lost =unknown
          sentence: code params text
          why: code params text
          diagnosis:
            .: since isQuiet
            news: code params text
            next: code params text
      nodes:
        .: id name
        state: =unknown =up =suspect =down =recovering
        clusters: &a17
          .: id
          membership: =voter =learner =observer =witness =server
          role: =leader =follower =candidate =learner =observer =sentinel =peer =unknown
      incidents:
        .: id partOf
        state: =open =ending =closed
        news: code params text
      alerts:
        .: id rule cluster node
        severity: =critical =warning =info
      rules: id name group
      dashboards: id name
  get /api/views:
    response:
      views: id name href
  post /api/views:
    request: name href
    response: id name href
  delete /api/views/{view}: ""
  get /api/status:
    query: lang at
    response: &a74
      .: at ready recordedSince demo configured version
      waitingFor: what done total
      threads: name alive restarts loopDelayP99Ms
      config:
        .: loadedAt file warnings
        error: code params text
      monitor:
        .: name degraded stallSeconds
        reasons: code params text
        isolated: code params text
      scrapers: total late
      canary:
        .: deliveredAt
        stuck: =scrape =store =rule =route =outbox =delivery =thread
      disk: freeBytes behindMs error
      embed: allowedOrigins externalUrl
  get /api/clusters:
    query: lang at
    response:
      .: at
      clusters: &a75
        .: id name system at readingAgeMs
        protocol: =raft =paxos =zab =multi-raft =lease =primary-backup =virtual-synchrony =gossip =none
        verdict: *a12
        leader: &a58
          .: node since
          state: =one =none =contested =unknown
          term: &a13
            .: text major minor
            kind: =term =epoch =ballot =timeline =view
        quorum: &a59
          .: voters quorumSize
          rule: =majority =weighted =hierarchical =flexible =min-isr =sentinels =standby =lease =controllers =metadata =monitors =placement =component
            =view
          alive: optimistic pessimistic
          margin: optimistic pessimistic
        summary: &a14
          voters:
            .: node
            state: =unknown =up =suspect =down =recovering
          nodes: up suspect down unknown recovering maintenance
          mostSuspect: node phi downLimit spark
          firing: critical warning pending suppressed
          strip: &a60
            .: from to
            level: =healthy =degraded =at-risk =lost =unknown
  get /api/clusters/{cluster}:
    query: lang at
    response: &a61
      .: id name system at readingAgeMs
      protocol: =raft =paxos =zab =multi-raft =lease =primary-backup =virtual-synchrony =gossip =none
      verdict: *a12
      leader:
        .: node since
        state: =one =none =contested =unknown
        term: *a13
        claims:
          .: node valid
          term: *a13
          why: code params text
        statements:
          .: node leader observedAt
          term: *a13
      quorum:
        .: voters quorumSize
        rule: =majority =weighted =hierarchical =flexible =min-isr =sentinels =standby =lease =controllers =metadata =monitors =placement =component
          =view
        alive: optimistic pessimistic
        margin: optimistic pessimistic
        zones: zone losesQuorum
      summary: *a14
      commit:
        .: index advancing advancedAt
        unit: =entry =byte
      headings:
        consistency: &a15
          .: value unit
          sentence: code params text
        faultTolerance: *a15
        scalability: *a15
        performance: *a15
      members:
        .: node aliases nativeRole leader agrees commitIndex appliedIndex firstIndex lastIndex lag lagMs observedAt lastKnownIndex readError phi
        membership: =voter =learner =observer =witness =server
        role: =leader =follower =candidate =learner =observer =sentinel =peer =unknown
        term: *a13
        truncation: entries isExact
        performance: fsyncP99Ms backendCommitP99Ms pending proposalsFailed leaderChanges health
        state: =unknown =up =suspect =down =recovering
      peers:
        .: from to up rttMs lastHeardMs observedAt source
        by: =member =monitor
      brokenLinks:
        .: from to
        by: =member =monitor
      groups:
        .: observedAt total withoutLeader underReplicated belowMinIsr
        unit: =partition =queue =stream =range
        worst: &a16
          .: id leader replicas inSync minInSync
          state: =no-leader =below-min =under-replicated =healthy
      consumers:
        .: observedAt total unread late silentBrokers
        worst:
          .: id members lag lagMs
          state: =stable =rebalancing =empty
  get /api/clusters/{cluster}/groups:
    query: limit cursor filter q sort
    response:
      .: at found next
      groups: *a16
  get /api/nodes:
    query: lang at limit cursor cluster state zone q sort
    response:
      .: at next
      counts: up suspect down unknown recovering maintenance
      nodes: &a62
        .: id name labels at since phi downLimit silentSince
        clusters: *a17
        state: =unknown =up =suspect =down =recovering
        flags: =restarted =degraded =withheld =maintenance =flapping
  get /api/nodes/{node}:
    query: lang at
    response: &a76
      .: id name labels at since phi downLimit silentSince
      clusters: *a17
      state: =unknown =up =suspect =down =recovering
      flags: =restarted =degraded =withheld =maintenance =flapping
      certainty: &a64
        .: confidence
        kind: =certain =inferred
      suspicion: &a63
        .: phi suspectLimit downLimit silentMs timeToSuspectMs timeToDownMs maxSilenceMs detector
        downBy: =phi =max-silence
        explain: code params text
        limitedBy: code params text
      observers: monitor phi silentMs
      incarnation: id startedAt
      lastProbe:
        .: at rttMs error
        outcome: =ok =refused =timeout =reset =unreachable =tls =http-status =slow
      recent:
        .: at rttMs
        outcome: =ok =refused =timeout =reset =unreachable =tls =http-status =slow
      phiHistory: at phi
      detector:
        .: samples meanMs stdDevMs poolSamples
        histogram: leMs count
        tail: silentMs phi
      heardBy: node cluster up lastHeardMs
  get /api/infrastructure:
    query: at workload node only q limit
    response:
      .: at
      counts: hosts workloads degraded calls failing unknown
      hosts:
        .: name instance node cpuShare memoryShare
        disk: mountpoint usedShare
      workloads:
        .: id name namespace desired ready isDegraded
        kind: =deployment =statefulset =daemonset
      pods: name namespace workload node isReady
      calls:
        .: requestsPerSecond errorShare p50Ms p99Ms isFailing
        from: id name namespace
        to: id name namespace
  get /api/events:
    query: lang limit cursor at from to kind cluster node alert order
    response:
      .: next
      events:
        .: id key at monitor actor cluster node detail
        kind: =cluster.level =member.statement =member.unreadable =member.readable =link.cut =link.healed =diagnosis.changed =diagnosis.ended
          =commit.stalled =commit.resumed =log.diverged =groups.leaderless =groups.below-min =groups.recovered =groups.unclean =node.flag
          =node.suspect =node.down =node.recovering =node.up =node.cleared =node.restarted =node.flapping =node.added =node.removed
          =role.changed =member.added =member.removed =member.promoted =leader.lost =leader.elected =leader.contested =leader.stale
          =term.regressed =margin.changed =quorum.at-risk =quorum.lost =quorum.restored =scrape.failed =scrape.recovered =remote-write.gap
          =config.loaded =config.rejected =monitor.started =monitor.stall =monitor.suspended =monitor.clock-jump =monitor.degraded
          =monitor.isolated =monitor.thread-restarted =incident.opened =incident.changed =incident.closed =incident.owned =alert.pending
          =alert.firing =alert.resolved =alert.suppressed =alert.unsuppressed =alert.acknowledged =silence.changed =rule.changed
          =rule.failed =rule.recovered =receiver.changed =target.changed =notification.sent =notification.failed =deploy =annotation
          =fault.injected =fault.healed
        severity: =info =warning =critical
        title: code params text
  get /api/events/density:
    query: from to buckets
    response:
      .: from to
      buckets: info warning critical
  get /api/timeline:
    query: at from to cluster node kinds merge
    response:
      .: truncated hasTooManyAlerts
      lanes: &a65
        .: subject
        kind: =level =state =role =alert
        segments: from to value detail
  get /api/heartbeat-targets:
    query: at
    response:
      .: at
      targets:
        .: node job url intervalMs lastError lastAt rttMs
        kind: =http =tcp =push =status
        state: =unknown =up =suspect =down =recovering
        lastOutcome: =ok =refused =timeout =reset =unreachable =tls =http-status =slow
  get /api/stream:
    query: lang scope lastEventId
  get /api/targets:
    query: at
    response:
      targets: &a18
        .: address path name id system addedAt actor targetCount error
        kind: =etcd =raft =paxos =zookeeper =redis =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =kafka =consul =nomad =vault
          =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper =redpanda =cockroachdb =scylladb
          =kafka-exporter =kafka-jmx =prometheus =exporter =heartbeat =tcp
        scheme: =http =https
  post /api/targets:
    request:
      .: address path name
      kind: =etcd =raft =paxos =zookeeper =redis =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =kafka =consul =nomad =vault
        =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper =redpanda =cockroachdb =scylladb
        =kafka-exporter =kafka-jmx =prometheus =exporter =heartbeat =tcp
      scheme: =http =https
    response: *a18
  post /api/targets/probe:
    request: url
    response:
      .: address status error elapsedMs
      scheme: =http =https
      found:
        .: system name path what
        kind: =etcd =raft =paxos =zookeeper =redis =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =kafka =consul =nomad =vault
          =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper =redpanda =cockroachdb =scylladb
          =kafka-exporter =kafka-jmx =prometheus =exporter =heartbeat =tcp
        members: node address
  delete /api/targets/{target}: ""
  post /api/config/check:
    request: text
    response:
      .: count undiscovered
      problems: file line column message
      warnings: file line column message
      changes:
        .: job address before after
        series:
          .: removed added error
          examples: isAdded labels
  get /api/remote-writes:
    response:
      destinations: name url version sentUntil behindMs error samples failed dropped
  get /api/pushes:
    response:
      .: sampledOut damages
      formats:
        .: accepted
        format: =otlp-traces =zipkin =otlp-logs =loki =ndjson =syslog =kafka
        lost:
          .: count
          reason: =invalid-id =too-old =in-future =too-long =invalid =malformed =unsupported =too-large =full =unavailable
      listeners: protocol address error lag
      destinations:
        .: name url sent waiting dropped error
        kind: =traces =logs
  get /api/v1/targets:
    query: at state scrapePool
    response:
      status: =success
      data:
        .: droppedTargetCounts
        activeTargets:
          .: discoveredLabels labels scrapePool scrapeUrl globalUrl lastError lastScrape lastScrapeDuration lastScrapeSamples scrapeInterval
            scrapeTimeout
          health: =up =down =unknown
        droppedTargets: discoveredLabels scrapePool error
  get /api/v1/targets/relabel_steps:
    query: scrapePool labels
    response:
      status: =success
      data:
        steps:
          .: output keep
          rule: source_labels separator regex modulus target_label replacement action
  post /api/heartbeats:
    query: job
    request: node incarnation seq sentAt intervalMs labels
    response:
      .: accepted
      rejected: index code message
  post /api/heartbeats/{node}:
    query: job
    request: incarnation seq sentAt intervalMs labels
  get /api/traces:
    query: at from spanMs to service operation attributes minMs maxMs only node sort limit
    response:
      .: from to searchedFrom isEmpty
      traces: &a21
        .: id startedAt durationMs spans errors nodes
        root: service name isReceived
        services: name errors
      worst:
        .: failed of
        caller: service node
        callee: service node
      unread: name error
  get /api/traces/names:
    query: service
    response: services operations attributes
  get /api/traces/storage:
    response:
      .: spans bytes
      columns: name bytes
  get /api/traces/latency/{service}:
    query: at from spanMs to operation columns
    response:
      .: from to stepMs
      cells: at minMs maxMs spans errors traceId
  get /api/traces/latency/{service}/differences:
    query: at from spanMs to operation selectedFrom selectedTo minMs maxMs
    response:
      .: inside outside
      differences: key value inside outside
  get /api/traces/{trace}:
    response:
      .: id version startedAt durationMs rows spans errors services
      root: service name
      request: fromMs toMs
      outcome: =failed =recovered =ok =unknown
      hops:
        .: span name ms confidence
        problem: =error =no-response =call =rejected =lost-response =slow
        caller: service node
        callee: service node
        evidence:
          .: service node span name ms
          shows: =failed =gave-up =no-span =responded =rejected =took =away =began-late
      unread: name error
      waits: service node ms share
      nodes:
        .: node spans
        clock: shiftMs errorMs
      activity: running failed
  get /api/traces/{trace}/rows:
    query: blocks clock
    response:
      .: version
      rows: &a19
        .: service node row span parent depth descendants name fromMs toMs isFailed isMissing waits
        kind: =unspecified =internal =server =client =producer =consumer
  get /api/traces/{trace}/spans/{span}:
    query: clock
    response:
      .: startedAt exclusiveMs status scope
      row: *a19
      attributes: key value
      resource: key value
      events:
        .: ms name
        attributes: key value
      links:
        .: traceId spanId
        attributes: key value
      dropped: attributes events links
  get /api/traces/{trace}/found:
    query: q
    response: rows count
  get /api/traces/{trace}/comparison:
    query: other
    response:
      .: others
      steps: depth service name row ms usualMs share
  get /api/logs:
    query: at from spanMs to q limit
    response:
      .: from to expression hasMore isEmpty elapsedMs
      lines: &a20
        .: id at line service node traceId spanId
        level: =critical =error =warn =info =debug =trace =unknown
        fields: name value
      unread: name error
  get /api/logs/volume:
    query: at from spanMs to q
    response:
      .: from to stepMs
      levels:
        .: counts
        level: =critical =error =warn =info =debug =trace =unknown
  get /api/logs/patterns:
    query: at from spanMs to q
    response:
      patterns:
        .: pattern lines counts example nodes services firstSeen search
        level: =critical =error =warn =info =debug =trace =unknown
        reason: =new =more =only
  get /api/logs/facets:
    query: at from spanMs to q
    response:
      facets:
        .: label
        values: value lines
  get /api/logs/tail:
    query: q cursor
    response:
      .: cursor dropped
      lines: *a20
  get /api/nodes/{node}/signals:
    query: at from spanMs to only limit
    response:
      .: from to
      requests:
        .: failed total hasMore
        before: failed total hasMore
      failed: *a21
      lines: *a20
      aboutIt: *a20
  get /api/senders:
    response:
      senders: name service node spans lines
      spans: total ofNodes
      lines: total ofNodes
      aliases: name node
  post /api/senders:
    request: name node
  get /api/demo: &a22
    response:
      groups:
        .: id
        members: node pid address alive
      services: node pid address alive
      faults:
        .: node peer value id at
        kind: =kill =stop =continue =restart =partition =slow =drop =skew =disk-full
        direction: =both =to =from
  post /api/demo: *a22
  delete /api/demo: ""
  post /api/demo/faults:
    request:
      .: node peer value
      kind: =kill =stop =continue =restart =partition =slow =drop =skew =disk-full
      direction: =both =to =from
    response: id
  delete /api/demo/faults: ""
  delete /api/demo/faults/{fault}: ""
  get /api/alerts:
    query: lang at state cluster incident q id limit cursor whole
    response:
      .: at silenced total next
      counts: critical warning pending suppressed resolved
      names:
        .: rule count
        state: =pending =firing =suppressed =resolved
        severity: =critical =warning =info
      alerts: &a23
        .: id ruleId isExternal generatorUrl rule labels annotations cluster node since firedAt resolvedAt value limit forMs incident silencedBy
          silencedUntil inhibitedBy fired24h
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
        acknowledgement: by at until
        explain: code params text
        notification:
          .: receiver at error
          state: =sent =failed =waiting
  get /api/alerts/{alert}/notifications:
    query: lang at
    response:
      notifications:
        .: receiver isSent
        texts: code params text
  post /api/alerts/acknowledge:
    request: alerts by until forMs
  get /api/responses/{token}:
    query: lang
    response:
      alerts: *a23
  post /api/responses/{token}:
    request:
      .: by until forMs
      action: =acknowledge =silence
  get /api/incidents:
    query: lang at state cluster q limit cursor
    response:
      .: at next
      counts: open critical unowned
      incidents:
        .: id since endedAt nodes owner partOf
        state: =open =ending =closed
        severity: =critical =warning
        clusters: id name
        news: code params text
        next: code params text
        correction: code params text
  get /api/incidents/{incident}:
    query: lang at
    response:
      .: id since endedAt nodes owner partOf at isHistoryCut
      state: =open =ending =closed
      severity: =critical =warning
      clusters: id name
      news: code params text
      next: code params text
      correction: code params text
      explanation:
        .: at alike observations
        certainty: =certain =inferred
        cause: code params text
        hypotheses:
          .: priorDb for against scoreDb share
          cause: code params text
        evidence:
          .: observer db
          text: code params text
        nextProbe:
          .: command separationDb
          text: code params text
      history:
        .: id key at monitor actor cluster node detail isMinor
        kind: =cluster.level =member.statement =member.unreadable =member.readable =link.cut =link.healed =diagnosis.changed =diagnosis.ended
          =commit.stalled =commit.resumed =log.diverged =groups.leaderless =groups.below-min =groups.recovered =groups.unclean =node.flag
          =node.suspect =node.down =node.recovering =node.up =node.cleared =node.restarted =node.flapping =node.added =node.removed
          =role.changed =member.added =member.removed =member.promoted =leader.lost =leader.elected =leader.contested =leader.stale
          =term.regressed =margin.changed =quorum.at-risk =quorum.lost =quorum.restored =scrape.failed =scrape.recovered =remote-write.gap
          =config.loaded =config.rejected =monitor.started =monitor.stall =monitor.suspended =monitor.clock-jump =monitor.degraded
          =monitor.isolated =monitor.thread-restarted =incident.opened =incident.changed =incident.closed =incident.owned =alert.pending
          =alert.firing =alert.resolved =alert.suppressed =alert.unsuppressed =alert.acknowledged =silence.changed =rule.changed
          =rule.failed =rule.recovered =receiver.changed =target.changed =notification.sent =notification.failed =deploy =annotation
          =fault.injected =fault.healed
        severity: =info =warning =critical
        title: code params text
      alerts: *a23
      impacts: cluster name leaderlessMs lostMs atRiskMs degradedMs elections
  put /api/incidents/{incident}/owner:
    request: owner
  post /api/incidents/{incident}/close: ""
  post /api/incidents/{incident}/notes:
    request: note author
  get /api/silences:
    query: at
    response:
      .: at
      silences: &a24
        .: id version matchers startsAt endsAt createdBy comment title
        state: =active =pending =expired
  post /api/silences: &a25
    request: matchers startsAt endsAt forMs createdBy comment title
    response: *a24
  get /api/silences/{silence}:
    query: at
    response: *a24
  put /api/silences/{silence}: *a25
  delete /api/silences/{silence}: ""
  post /api/silences/preview:
    request: matchers
    response:
      .: count
      alerts:
        .: id rule labels
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
  get /api/receivers:
    query: at
    response:
      receivers: &a26
        .: id version waiting name url matchers groupBy byIncident groupWaitMs groupIntervalMs repeatIntervalMs escalateAfterMs sendResolved api_url
          channel webhook_url chat_id bot_token routing_key to from smarthost auth_username auth_password api_key user_key token secret
          endpoint p256dh auth
        source: =ui =file
        last: at ok error
        kind: =webhook =slack =discord =msteams =telegram =pagerduty =ntfy =email =opsgenie =pushover =mattermost =googlechat =gotify =wecom
          =dingtalk =feishu =alertmanager =webpush
  post /api/receivers: &a27
    request: &a28
      .: name url matchers groupBy byIncident groupWaitMs groupIntervalMs repeatIntervalMs escalateAfterMs sendResolved api_url channel
        webhook_url chat_id bot_token routing_key to from smarthost auth_username auth_password api_key user_key token secret endpoint
        p256dh auth
      kind: =webhook =slack =discord =msteams =telegram =pagerduty =ntfy =email =opsgenie =pushover =mattermost =googlechat =gotify =wecom
        =dingtalk =feishu =alertmanager =webpush
    response: *a26
  put /api/receivers/{receiver}: *a27
  delete /api/receivers/{receiver}: ""
  post /api/receivers/{receiver}/test:
    request:
      draft: *a28
    response: ok status error elapsedMs
  get /api/receivers/{receiver}/preview:
    response: to content
  get /api/receivers/push-key:
    response: publicKey
  post /api/receivers/preview:
    request: *a28
    response: to content
  get /api/rotations:
    response:
      rotations: &a29
        .: name receivers starts timeZone id version
        every: =day =week
        overrides: receiver from to
        source: =ui =file
        shift: receiver until next
  post /api/rotations: &a30
    request:
      .: name receivers starts timeZone
      every: =day =week
      overrides: receiver from to
    response: *a29
  put /api/rotations/{rotation}: *a30
  delete /api/rotations/{rotation}: ""
  post /api/receivers/test:
    request: *a28
    response: ok status error elapsedMs
  get /api/watchdogs:
    response:
      watchdogs: &a31
        .: name periodMs cron timeZone graceMs labels isPaused id version startedAt dueAt deadline
        source: =ui =file
        state: =new =up =running =late =missed =failed =unknown =unconfirmed =paused
        last: at ok exitCode
        outage: from to graceUntil
  post /api/watchdogs:
    request: name periodMs cron timeZone graceMs labels isPaused
    response: &a32
      .: name periodMs cron timeZone graceMs labels isPaused id version startedAt dueAt deadline pingUrl
      source: =ui =file
      state: =new =up =running =late =missed =failed =unknown =unconfirmed =paused
      last: at ok exitCode
      outage: from to graceUntil
  put /api/watchdogs/{watchdog}:
    request: name periodMs cron timeZone graceMs labels isPaused
    response: *a31
  delete /api/watchdogs/{watchdog}: ""
  post /api/watchdogs/{watchdog}/url:
    response: *a32
  get /api/ping/{token}: ""
  post /api/ping/{token}: ""
  get /api/ping/{token}/{signal}: ""
  post /api/ping/{token}/{signal}: ""
  get /api/rules:
    query: at
    response:
      .: at problems
      groups:
        .: folder name file intervalMs limit queryOffsetMs labels version
        source: =ui =file =builtin =objective
        evaluation: at durationMs failed
        rules: &a33
          .: folder group name expr forMs keepFiringForMs labels annotations enabled tests id file version error evaluatedAt evaluationMs changedAt
            actor
          kind: =alert =record
          source: =ui =file =builtin =objective
          health: =ok =err =unknown
          alerts: pending firing
          settings: intervalMs limit queryOffsetMs labels
  post /api/rules: &a34
    request: &a35
      .: folder group name expr forMs keepFiringForMs labels annotations enabled tests
      kind: =alert =record
    response: *a33
  get /api/rules/{rule}:
    query: at
    response: *a33
  put /api/rules/{rule}: *a34
  delete /api/rules/{rule}: ""
  post /api/rules/{rule}/enabled:
    request: enabled
    response: *a33
  get /api/rules/{rule}/versions:
    query: at
    response:
      versions:
        .: version at actor yaml
        change: =created =edited =enabled =disabled =deleted =restored
        rule: *a35
  post /api/rules/{rule}/restore:
    request: version
    response: *a33
  get /api/rules/{rule}/yaml:
    query: at
    response: yaml
  get /api/rules/groups/{group}:
    query: folder
    response: intervalMs limit queryOffsetMs labels folder name version
  put /api/rules/groups/{group}:
    query: folder
    request: intervalMs limit queryOffsetMs labels
    response: intervalMs limit queryOffsetMs labels folder name version
  get /api/rules/groups/{group}/versions:
    query: folder at
    response:
      versions:
        .: version at actor yaml
        change: =created =edited =enabled =disabled =deleted =restored
        settings: intervalMs limit queryOffsetMs labels
  post /api/rules/groups/{group}/restore:
    query: folder
    request: version
    response: intervalMs limit queryOffsetMs labels folder name version
  post /api/rules/bulk:
    request:
      .: ids folder group
      action: =enable =disable =move =delete =undelete
    response: ids
  post /api/rules/export:
    request: ids
    response: yaml omitted
  post /api/rules/yaml:
    request: yaml folder
    response:
      rules: *a33
      skipped: &a36
        .: folder group name
        notes: code params text
  post /api/rules/yaml/preview:
    request: yaml folder
    response:
      rules:
        rule: *a35
        change: =created =edited =unchanged
        notes: code params text
      skipped: *a36
  post /api/rules/grafana:
    request: url token
    response: yaml
  post /api/rules/prometheus:
    request: url
    response: yaml
  post /api/rules/render:
    request: *a35
    response: yaml
  post /api/rules/test:
    request:
      .: folder group name expr forMs keepFiringForMs labels annotations enabled tests id
      kind: =alert =record
    response:
      tests:
        .: name
        failures:
          .: subject atMs expected got error
          what: =alert =expr =rule
  post /api/rules/preview:
    request:
      .: name expr forMs keepFiringForMs labels annotations from to stepMs intervalMs
      kind: =alert =record
    response:
      .: at evaluatedEveryMs elapsedMs seriesRead bandCount fired warnings
      now:
        .: labels value since
        state: =firing =pending =quiet =recorded
      series: labels points
      limit: op value
      bands:
        .: labels
        segments:
          .: from to
          state: =pending =firing
  get /api/objectives:
    query: at
    response:
      objectives: &a38
        .: name labels annotations targetPercent windowMs version observedMs isComplete attainedPercent budgetLeftPercent burnRate error
        indicator: &a37
          .: cluster job service thresholdMs good total
          kind: =nodes =cluster =targets =errors =latency =custom
        source: =ui =file
        firing: id name
  post /api/objectives: &a39
    request: &a40
      .: name labels annotations targetPercent windowMs
      indicator: *a37
    response: *a38
  get /api/objectives/{objective}:
    query: at
    response: *a38
  put /api/objectives/{objective}: *a39
  delete /api/objectives/{objective}: ""
  post /api/objective-previews:
    request: *a40
    response: good total yaml
  get /config/v1/rules: ""
  get /config/v1/rules/{namespace}: ""
  post /config/v1/rules/{namespace}: &a41
    response:
      status: =success
  delete /config/v1/rules/{namespace}: *a41
  get /config/v1/rules/{namespace}/{group}: ""
  delete /config/v1/rules/{namespace}/{group}: *a41
  get /api/v1/query_exemplars:
    query: query start end
    response: &a42
      .: warnings infos
      status: =success
      data:
        .: seriesLabels
        exemplars: labels value timestamp
  post /api/v1/query_exemplars:
    query: query start end
    request: query start end
    response: *a42
  get /api/v1/query:
    query: query limit time lookback_delta timeout stats
    response: &a43
      .: warnings infos
      status: =success
      data:
        stats:
          .: timings
          samples: totalQueryableSamplesPerStep totalQueryableSamples samplesReadPerStep samplesRead seriesTouched peakSamples
        resultType: =vector =matrix =scalar =string
        result: metric value histogram values histograms
  post /api/v1/query:
    query: query limit time lookback_delta timeout stats
    request: query limit time lookback_delta timeout stats
    response: *a43
  get /api/v1/query_range:
    query: query limit start end step lookback_delta timeout stats
    response: *a43
  post /api/v1/query_range:
    query: query limit start end step lookback_delta timeout stats
    request: query limit start end step lookback_delta timeout stats
    response: *a43
  get /api/v1/format_query: &a45
    query: query
    response: &a44
      .: data warnings infos
      status: =success
  post /api/v1/format_query: &a46
    query: query
    request: query
    response: *a44
  get /api/v1/parse_query: *a45
  post /api/v1/parse_query: *a46
  get /api/v1/series: &a47
    query: limit start end match[]
    response: *a44
  post /api/v1/series: &a48
    query: limit start end match[]
    request: limit start end match[]
    response: *a44
  get /api/v1/labels: *a47
  post /api/v1/labels: *a48
  get /api/v1/label/{name}/values: *a47
  get /federate:
    query: match[]
  get /api/v1/search/metric_names:
    query: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size include_metadata
  post /api/v1/search/metric_names:
    query: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size include_metadata
    request: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size include_metadata
  get /api/v1/search/label_names:
    query: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
  post /api/v1/search/label_names:
    query: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
    request: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
  get /api/v1/search/label_values:
    query: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size label
  post /api/v1/search/label_values:
    query: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size label
    request: start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size label
  get /api/v1/metadata:
    query: limit limit_per_metric metric
    response:
      .: warnings infos
      status: =success
      data: type help unit
  get /api/v1/targets/metadata:
    query: limit match_target metric
    response:
      .: warnings infos
      status: =success
      data: target type
  get /version:
    response: version revision branch buildUser buildDate goVersion
  get /api/v1/status/buildinfo:
    response:
      .: warnings infos
      status: =success
      data: version revision branch buildUser buildDate goVersion
  get /prometheus/api/v1/status/buildinfo:
    response:
      .: warnings infos
      status: =success
      data: version revision branch buildUser buildDate goVersion application features
  get /graph: ""
  get /query: ""
  get /targets: ""
  get /tsdb-status: ""
  get /api/v1/status/config:
    response: &a50
      .: warnings infos
      status: =success
      data: yaml
  get /api/v1/status/flags: &a49
    response: *a44
  get /api/v1/status/runtimeinfo:
    response:
      .: warnings infos
      status: =success
      data: startTime reloadConfigSuccess lastConfigTime corruptionCount storageRetention
  get /api/v1/status/tsdb:
    query: limit
    response:
      .: warnings infos
      status: =success
      data:
        .: headStats
        seriesCountByMetricName: name value
        labelValueCountByLabelName: name value
        memoryInBytesByLabelName: name value
        seriesCountByLabelValuePair: name value
  get /api/v1/status/tsdb/blocks:
    response:
      .: warnings infos
      status: =success
      data:
        blocks: ulid minTime maxTime
  get /api/v1/status/self_metrics:
    query: metric_name_pattern
    response:
      .: warnings infos
      status: =success
      data: name help type
  get /api/v1/status/walreplay:
    response:
      .: warnings infos
      status: =success
      data: min max current
  get /api/v1/features: *a49
  get /api/v1/notifications:
    response:
      .: warnings infos
      status: =success
      data: text date active
  get /api/v1/notifications/live: ""
  get /api/v1/scrape_pools:
    response:
      .: warnings infos
      status: =success
      data: scrapePools
  get /api/v1/scrape_pools/config:
    query: scrapePool
    response: *a50
  post /api/v1/admin/tsdb/delete_series:
    query: match[] start end
    request: match[] start end
  put /api/v1/admin/tsdb/delete_series:
    query: match[] start end
  post /api/v1/admin/tsdb/clean_tombstones: ""
  put /api/v1/admin/tsdb/clean_tombstones: ""
  post /api/v1/admin/tsdb/snapshot:
    query: skip_head
    request: skip_head
    response: &a51
      .: warnings infos
      status: =success
      data: name
  put /api/v1/admin/tsdb/snapshot:
    query: skip_head
    response: *a51
  post /api/v1/write: ""
  post /api/v1/read: ""
  post /api/v1/otlp/v1/metrics: ""
  post /v1/metrics: ""
  post /v1/traces: ""
  post /api/v2/spans: ""
  get /api/v2/spans: &a52
    query: serviceName
  post /api/v1/spans: ""
  post /v1/logs: ""
  post /otlp/v1/logs: ""
  post /loki/api/v1/push: ""
  post /api/prom/push: ""
  post /api/ingest/logs: ""
  get /api/v2/services: ""
  get /api/v2/remoteServices: *a52
  get /api/v2/traces:
    query: serviceName remoteServiceName spanName annotationQuery minDuration maxDuration endTs lookback limit
  get /api/v2/trace/{trace}: ""
  get /api/v2/traceMany:
    query: traceIds
  get /api/v2/dependencies:
    query: endTs lookback
  get /api/v2/autocompleteKeys: ""
  get /api/v2/autocompleteValues:
    query: key
  get /zipkin/config.json:
    response:
      .: environment queryLimit defaultLookback searchEnabled
      dependency: enabled
  get /zipkin/health:
    response:
      status: =UP
  get /api/v3/services:
    response: services
  get /api/v3/operations:
    query: service spanKind
    response:
      operations: name spanKind
  get /api/v3/traces:
    query: query.serviceName query.operationName query.attributes query.startTimeMin query.startTimeMax query.durationMin query.durationMax
      query.searchDepth
  get /api/v3/trace-summaries:
    query: query.serviceName query.operationName query.attributes query.startTimeMin query.startTimeMax query.durationMin query.durationMax
      query.searchDepth
    response: summaries
  get /api/v3/traces/{trace}: ""
  get /api/v1/rules:
    query: type rule_name[] rule_group[] file[] match[] exclude_alerts group_limit group_next_token
    response:
      .: warnings infos
      status: =success
      data:
        .: groupNextToken
        groups: name file
  get /api/v1/alerts:
    response:
      .: warnings infos
      status: =success
      data:
        alerts: labels annotations state activeAt value
  get /api/v1/alertmanagers:
    response:
      .: warnings infos
      status: =success
      data:
        .: droppedAlertmanagers
        activeAlertmanagers: url
  get /api/v2/silences:
    query: filter
    response: &a53
      .: startsAt endsAt createdBy comment id updatedAt
      matchers: name value isRegex isEqual
      status:
        state: =active =pending =expired
  post /api/v2/silences:
    request:
      .: startsAt endsAt createdBy comment id
      matchers: name value isRegex isEqual
    response: silenceID
  get /api/v2/silence/{silence}:
    response: *a53
  delete /api/v2/silence/{silence}: ""
  get /api/v2/alerts:
    query: active silenced inhibited unprocessed filter receiver
    response: &a54
      .: labels annotations generatorURL fingerprint startsAt updatedAt endsAt
      receivers: name
      status:
        .: silencedBy inhibitedBy mutedBy
        state: =unprocessed =active =suppressed
  post /api/v2/alerts:
    request: labels annotations startsAt endsAt generatorURL
  get /api/v2/alerts/groups:
    query: active silenced inhibited unprocessed filter receiver
    response:
      .: labels
      receiver: name
      alerts: *a54
  get /api/v2/receivers:
    response: name
  get /api/v2/status:
    response:
      .: uptime
      cluster:
        status: =ready =settling =disabled
        peers: name address
      versionInfo: version revision branch buildUser buildDate goVersion
      config: original
  get /loki/api/v1/query:
    query: query limit direction time
  post /loki/api/v1/query:
    query: query limit direction time
    request: query limit direction time
  get /loki/api/v1/query_range:
    query: query start end since limit direction step
  post /loki/api/v1/query_range:
    query: query start end since limit direction step
    request: query start end since limit direction step
  get /loki/api/v1/series:
    query: start end since match[]
  post /loki/api/v1/series:
    query: start end since match[]
    request: start end since match[]
  get /loki/api/v1/index/stats: &a57
    query: start end since query
  post /loki/api/v1/index/stats:
    query: start end since query
    request: start end since query
  get /loki/api/v1/index/volume: &a55
    query: query start end since limit step targetLabels
  post /loki/api/v1/index/volume: &a56
    query: query start end since limit step targetLabels
    request: query start end since limit step targetLabels
  get /loki/api/v1/index/volume_range: *a55
  post /loki/api/v1/index/volume_range: *a56
  get /loki/api/v1/labels: *a57
  get /loki/api/v1/label: *a57
  get /loki/api/v1/label/{name}/values: *a57
  get /loki/api/v1/patterns:
    query: query start end since step
  get /api/logs/stream:
    query: query
  get /api/embeds:
    response:
      embeds:
        .: id cluster node query range at createdAt expiresAt isExpired lastUsedAt
        panel: =overview =status =uptime =incidents =cluster =topology =suspicion =leader =alerts =chart
  post /api/embeds:
    query: lang
    request:
      .: cluster node query range refresh at days
      panel: =overview =status =uptime =incidents =cluster =topology =suspicion =leader =alerts =chart
      theme: =light =dark =auto
      lang: =en =zh
    response: id path
  get /api/embeds/preview:
    query: panel lang at cluster node query range
    response: &a66
      .: at past rangeMs hasTooManyAlerts query stepMs instants units total warnings
      panel: =overview =status =uptime =incidents =cluster =topology =suspicion =leader =alerts =chart
      isolated: code params text
      counts: up suspect down unknown recovering maintenance ongoing total critical warning pending suppressed
      clusters:
        .: id name system at readingAgeMs uptime observedMs
        protocol: =raft =paxos =zab =multi-raft =lease =primary-backup =virtual-synchrony =gossip =none
        verdict: *a12
        leader: *a58
        quorum: *a59
        summary: *a14
        level: =healthy =degraded =at-risk =lost =unknown
        strip: *a60
        outages: from to
      incidents:
        .: since endedAt clusters
        severity: =critical =warning
      cluster: *a61
      nodes: *a62
      node:
        suspicion: *a63
        certainty: *a64
        history: at phi
      lanes: *a65
      alerts:
        .: id rule labels since value limit
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
      series: labels values
      histograms: metric values histograms
  delete /api/embeds/{embed}: ""
  get /embed/{panel}/data:
    query: token lang at cluster node query range
    response: *a66
  get /embed/{panel}/image:
    query: token lang at cluster node query range theme width
  get /embed/cluster/badge:
    query: token lang at cluster node query range
  get /api/dashboards:
    response:
      dashboards: id version changedAt name panels
  post /api/dashboards: &a71
    request:
      .: name
      panels: &a67
        .: title width text
        kind: =lines =stacked =heat =value =table =text =section =unsupported
        queries: expr legend
        unit: =seconds =milliseconds =bytes =ratio =percent
      variables: &a68
        .: name label options hasAll value
        from: label selector
    response: &a69
      .: id version changedAt name
      panels: *a67
      variables: *a68
  post /api/dashboards/grafana: &a70
    response: *a69
  get /api/dashboards/{dashboard}: *a70
  put /api/dashboards/{dashboard}: *a71
  delete /api/dashboards/{dashboard}: ""
  get /api/session:
    response:
      .: accounts isExposed
      user:
        .: id name editorOf
        role: =viewer =editor =administrator
  post /api/session:
    request: name password
  delete /api/session: ""
  get /api/sessions:
    response:
      sessions: id user browser address createdAt lastUsedAt isCurrent
  delete /api/sessions/{session}: ""
  put /api/session/password:
    request: current password
  post /api/invitations:
    request: secret
    response:
      .: name
      role: =viewer =editor =administrator
  post /api/invitations/accept:
    request: secret name password
  get /api/users:
    response:
      users: &a72
        .: id name editorOf createdAt lastSeenAt hasPassword
        role: =viewer =editor =administrator
  post /api/users:
    request:
      .: editorOf name
      role: =viewer =editor =administrator
    response: id link
  put /api/users/{user}:
    request:
      .: editorOf
      role: =viewer =editor =administrator
    response: *a72
  delete /api/users/{user}: ""
  post /api/users/{user}/invitation:
    response: id link
  get /api/tokens:
    response:
      tokens:
        .: id name cluster editorOf createdBy createdAt expiresAt isExpired lastUsedAt
        scope: =read =write =ingest =administer
  post /api/tokens:
    request:
      .: name cluster editorOf days
      scope: =read =write =ingest =administer
    response: id token
  delete /api/tokens/{token}: ""
  get /api/audit:
    query: limit cursor
    response:
      .: next
      changes:
        .: id at actor kind subject before after
        by: =local =anonymous =user =token
        action: =created =changed =deleted =logged-in
  get /login/oidc:
    query: to
  get /login/callback: ""
  get /api/passkeys:
    response:
      passkeys: id browser createdAt
  post /api/passkeys:
    request:
      .: id rawId
      type: =public-key
      response: clientDataJSON attestationObject
  post /api/passkeys/options: &a73
    response: options
  delete /api/passkeys/{passkey}: ""
  post /api/session/passkey/options: *a73
  post /api/session/passkey:
    request:
      .: id rawId
      type: =public-key
      response: clientDataJSON authenticatorData signature
  post /api/backup: ""
  put /api/restore/file:
    query: offset
  post /api/restore:
    request: bytes
  get /metrics: ""
  get /-/healthy: ""
  get /-/ready: ""
  post /-/reload: ""
  get /api/v1/openapi.yaml: ""
  get /api/openapi.json: ""
stream:
  snapshot:
    .: at
    status: *a74
    clusters: *a75
    cluster: *a61
    node: *a76
    nodes: *a62
  delta:
    .: at n removed removedClusters
    status: *a74
    clusters: *a75
    cluster: *a61
    node: *a76
    nodes: *a62
