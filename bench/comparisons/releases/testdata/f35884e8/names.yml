metrics: process_cpu_seconds_total process_resident_memory_bytes process_start_time_seconds quorate_canary_age_seconds quorate_canary_stuck
  quorate_detector_evaluations quorate_loop_delay_p99_seconds quorate_main_nodejs_active_handles quorate_main_nodejs_active_handles_total
  quorate_main_nodejs_active_requests quorate_main_nodejs_active_requests_total quorate_main_nodejs_active_resources
  quorate_main_nodejs_active_resources_total quorate_main_nodejs_eventloop_lag_max_seconds quorate_main_nodejs_eventloop_lag_mean_seconds
  quorate_main_nodejs_eventloop_lag_min_seconds quorate_main_nodejs_eventloop_lag_p50_seconds quorate_main_nodejs_eventloop_lag_p90_seconds
  quorate_main_nodejs_eventloop_lag_p99_seconds quorate_main_nodejs_eventloop_lag_seconds quorate_main_nodejs_eventloop_lag_stddev_seconds
  quorate_main_nodejs_external_memory_bytes quorate_main_nodejs_gc_duration_seconds quorate_main_nodejs_heap_size_total_bytes
  quorate_main_nodejs_heap_size_used_bytes quorate_main_nodejs_heap_space_size_available_bytes
  quorate_main_nodejs_heap_space_size_total_bytes quorate_main_nodejs_heap_space_size_used_bytes quorate_main_nodejs_version_info
  quorate_main_process_cpu_seconds_total quorate_main_process_cpu_system_seconds_total quorate_main_process_cpu_user_seconds_total
  quorate_main_process_heap_bytes quorate_main_process_max_fds quorate_main_process_open_fds quorate_main_process_resident_memory_bytes
  quorate_main_process_start_time_seconds quorate_main_process_virtual_memory_bytes quorate_monitor_stall_seconds quorate_nodes
  quorate_outbox_dropped quorate_outbox_events quorate_probe_rtt_seconds quorate_probes_late quorate_probes_skipped quorate_probes_total
  quorate_queries quorate_remote_storage_bytes_total quorate_remote_storage_exemplars_total
  quorate_remote_storage_highest_timestamp_in_seconds quorate_remote_storage_metadata_total
  quorate_remote_storage_queue_highest_sent_timestamp_seconds quorate_remote_storage_samples_dropped_total
  quorate_remote_storage_samples_failed_total quorate_remote_storage_samples_retried_total quorate_remote_storage_samples_total
  quorate_remote_storage_shards quorate_rpc_seconds quorate_rule_group_last_duration_seconds
  quorate_rule_group_last_evaluation_timestamp_seconds quorate_rule_group_last_failed_rules quorate_samples_scraped_total
  quorate_scrape_late_total quorate_scrape_skipped_total quorate_scrapes_failed_total quorate_scrapes_total quorate_series
  quorate_store_commit_seconds quorate_thread_heap_bytes quorate_thread_restarts_total
labels of series:
  quorate_node_down_limit_phi: host node zone
  quorate_node_state: host node state zone
  quorate_node_withheld: host node zone
  quorate_node_suspicion_phi: host monitor node zone
  quorate_node_silent_seconds: host monitor node zone
  quorate_probe_success: host monitor node zone
  quorate_probe_duration_seconds: host monitor node zone
  quorate_node_time_to_down_seconds: host node zone
  quorate_cluster_info: cluster system
  quorate_cluster_availability: cluster
  quorate_cluster_has_leader: cluster
  quorate_cluster_split: cluster
  quorate_cluster_contested: cluster
  quorate_cluster_leader_info: cluster node
  quorate_cluster_term: cluster
  quorate_cluster_leader_changes_total: cluster
  quorate_cluster_commit_index: cluster
  quorate_cluster_peer_rtt_seconds: cluster
  quorate_cluster_voters: cluster
  quorate_cluster_quorum_margin: cluster view
  quorate_cluster_missing_members: cluster
  quorate_member_heard_by: cluster node
  quorate_member_unheard_by: cluster node
  quorate_member_info: cluster membership node
  quorate_member_role: cluster node role
  quorate_member_applied_lag: cluster node
  quorate_member_applied_lag_seconds: cluster node
  quorate_member_commit_index: cluster node
  quorate_member_applied_index: cluster node
  quorate_cluster_unknown: cluster
  quorate_cluster_writes_failing: cluster
  quorate_cluster_unreadable_members: cluster
  quorate_cluster_restarted_leaders: cluster
  quorate_cluster_write_check_success: cluster
  quorate_cluster_write_check_duration_seconds: cluster
commands:
  .: backup check-config check-rules copy-state doctor import maintenance observe ok-to-stop recover-admin restore risks serve status
    test-rules version
  demo: fault heal list remove stop
flags: --alertmanager.config.file --allow-http --cluster --comment --config --config.file --data --demo --enable-feature --end --fail-on
  --for --force --from --grace --help --host --http.config.file --include-recent --insecure --json --kubeconfig --listen --log.format
  --log.level --match --no-web.enable-lifecycle --node --rack --start --storage.tsdb.path --storage.tsdb.retention
  --storage.tsdb.retention.size --storage.tsdb.retention.time --title --to --token-file --url --version --wait --web.config.file
  --web.cors.origin --web.enable-admin-api --web.external-url --web.listen-address --web.route-prefix --zone
pages: / /[...missing] /alerts /checks/[check] /clusters /clusters/[cluster] /dashboards /dashboards/[dashboard] /embed/[panel] /embeds
  /explore /help/[[...page]] /hosts/[host] /incidents /incidents/[incident] /login /logs /nodes /nodes/[node] /respond/[token] /risks /rules
  /rules/[rule] /rules/objectives /runbooks /services/[...service] /settings /settings/accounts /settings/changes /settings/instances
  /settings/notifications /settings/senders /settings/targets /settings/watchdogs /status-pages /topology /traces /traces/[trace]
alerts: AlertmanagerConfigInconsistent AlertmanagerFailedReload AlertmanagerFailedToSendAlerts CephHealthError CephHealthWarning
  CephMonClockSkew CephOSDDown CephOSDFull CephOSDNearFull CephPGUnavailable CephPGsDamaged CephSlowOps CertificateExpiring CheckNeedsLogin
  ClickHouseKeeperOutstandingRequests ClusterDegraded ClusterLeftStopped ClusterReadOnly ClusterSplit ClusterUnknown
  CockroachDBCertificateExpiresSoon CockroachDBStoreDiskLow ConsulLeaderContactSlow ConsumerGroupBehind DataLost ElasticsearchClusterRed
  ElasticsearchClusterYellow ElasticsearchWritesRefused GroupsBelowMinIsr GroupsWithoutLeader HeartbeatFailing HubUnreachable
  KafkaBrokersMissing KafkaConsumerLagGrowing KafkaOfflineLogDirectory KafkaUncleanLeaderElection KafkaUnderReplicatedPartitions LeaderChurn
  LeaderContested LimitApproaching LimitImminent LimitNearlyReached LoginRefused MaintenanceOverrun MemberAlarm MemberClockSkewed
  MemberDiverged MemberNotServing MemberUnreadable MembersDisconnected MembersMissing MetricsCountedTwice MetricsStoreFailing
  MongoDBOplogWindowShort MongoDBReplicationLag MonitorClockJumped MonitorDataDamaged MonitorDatabaseUnreachable MonitorDegraded
  MonitorDiskAlmostFull MonitorDiskFailing MonitorIsolated MonitorLimitReached MonitorReplicaMissing MonitorReplicasDiffer
  MonitorTaskFailing MonitorThreadCrashing MySQLGaleraFlowControl MySQLGaleraNonPrimary MySQLGaleraNotReady MySQLGroupReplicationLag
  MySQLGroupReplicationNotOnline MySQLGroupReplicationWritesOutside NatsJetStreamStorageHigh NatsPeersUnheard NatsSlowConsumers
  NatsStreamsUnavailable NoLeader NodeDegraded NodeDown NodeSuspect NodeUnstable NomadBlockedEvaluations NomadLeaderContactSlow
  ObserverSilent PatroniNoSyncStandby PatroniPaused PatroniReplicationLag PatroniTimelineBehind PatroniWritesRefused ProbeFailing
  QuorumAtRisk QuorumLost RabbitmqDiskAlarm RabbitmqFileDescriptorAlarm RabbitmqFileDescriptorsNearLimit RabbitmqMemoryAlarm
  RabbitmqNetworkPartition RabbitmqQueuesHidden ReadingsMissing ReceiverFailing RedisDataLost RedisFailoverStuck RedisMemoryHigh
  RedisReplicaLinkDown RedisReplicationLag RedisWritesRefused RedpandaDiskUsageHigh ReplicasOutOfSync ReplicationSlotInactive ScrapeFailing
  ScyllaDBGroup0Aborted ServiceFailing SiteDuplicated SiteSilent StandbyNotReplicating TiKVRegionsWithoutLeader TiKVStoreDown
  VaultAuditLogFailure VaultSealed WalArchiveFailing WatchdogFailed WatchdogMissed WatchdogUnconfirmed WriteCheckFailing
  WriteCheckUnreachable WritesFailing WritesSlow ZooKeeperFileDescriptors ZooKeeperFollowersNotSynced ZooKeeperOutstandingRequests
  etcdCorrupt etcdDatabaseQuotaLowSpace etcdGRPCRequestsSlow etcdHighFsyncDurations etcdNoSpace
series: quorate_canary_age_seconds quorate_canary_stuck quorate_canary_timestamp_seconds quorate_ceph_health_status
  quorate_certificate_expiry_timestamp_seconds quorate_clickhouse_keeper_outstanding_requests quorate_cluster_availability
  quorate_cluster_commit_index quorate_cluster_contested quorate_cluster_finding quorate_cluster_groups quorate_cluster_groups_below_min_isr
  quorate_cluster_groups_under_replicated quorate_cluster_groups_without_leader quorate_cluster_has_leader quorate_cluster_info
  quorate_cluster_leader_changes_total quorate_cluster_leader_info quorate_cluster_missing_members quorate_cluster_peer_rtt_seconds
  quorate_cluster_quorum_margin quorate_cluster_restarted_leaders quorate_cluster_split quorate_cluster_term
  quorate_cluster_unclean_elections_total quorate_cluster_unknown quorate_cluster_unobserved quorate_cluster_unreadable_members
  quorate_cluster_voters quorate_cluster_write_check_duration_seconds quorate_cluster_write_check_success quorate_cluster_writes_failing
  quorate_cluster_writes_refused quorate_cockroachdb_available_bytes quorate_cockroachdb_capacity_bytes
  quorate_cockroachdb_certificate_expiry_timestamp_seconds quorate_consumer_group_lag_records quorate_consumer_group_lag_seconds
  quorate_critical_hours quorate_critical_threshold quorate_detector_evaluations quorate_elasticsearch_health_status
  quorate_etcd_db_quota_bytes quorate_etcd_db_size_bytes quorate_etcd_proposals_committed quorate_etcd_proposals_failed_total
  quorate_etcd_proposals_pending quorate_etcd_wal_fsync_duration_seconds quorate_etcd_wal_fsync_duration_seconds_bucket
  quorate_heartbeat_success quorate_hours quorate_kafka_brokers quorate_level quorate_limit_allowed quorate_limit_expiry_timestamp_seconds
  quorate_limit_free quorate_limit_held quorate_limit_time_left_seconds quorate_limit_used_ratio quorate_lines
  quorate_loop_delay_p99_seconds quorate_maintenance_overdue_nodes quorate_member_alarm quorate_member_applied_index
  quorate_member_applied_lag quorate_member_applied_lag_seconds quorate_member_commit_index quorate_member_heard_by quorate_member_info
  quorate_member_partly_unread quorate_member_risk quorate_member_role quorate_member_unheard_by quorate_member_version quorate_missing_data
  quorate_mongodb_last_write_timestamp_seconds quorate_monitor_delay_seconds quorate_monitor_isolated quorate_monitor_stall_seconds
  quorate_monitor_stall_seconds_total quorate_monitor_trouble quorate_mysql_replica_lag_seconds quorate_nats_healthy
  quorate_nats_jetstream_storage_bytes quorate_nats_jetstream_storage_limit_bytes quorate_nats_meta_peers_unheard
  quorate_nats_slow_consumers_total quorate_node_clock_skew_seconds quorate_node_crash_looping quorate_node_degraded
  quorate_node_down_limit_phi quorate_node_flapping quorate_node_host_info quorate_node_silent_seconds quorate_node_state
  quorate_node_suspicion_phi quorate_node_time_to_down_seconds quorate_node_unobserved quorate_node_unstable quorate_node_withheld
  quorate_nodes quorate_outbox_dropped quorate_outbox_events quorate_patroni_sync_standbys quorate_patroni_synchronous_mode
  quorate_patroni_timeline quorate_postgresql_slot_retained_bytes quorate_postgresql_unarchived_bytes quorate_probe_duration_seconds
  quorate_probe_rtt_seconds quorate_probe_success quorate_probes_late quorate_probes_skipped quorate_probes_total quorate_quantity
  quorate_queries quorate_rabbitmq_max_file_descriptors quorate_rabbitmq_open_file_descriptors quorate_rabbitmq_queues_hidden
  quorate_raft_leader_last_contact_seconds quorate_receiver quorate_redis_data_lost quorate_redis_master_link_up
  quorate_redis_master_objectively_down quorate_redis_memory_max_bytes quorate_redis_memory_used_bytes quorate_replica quorate_replica_group
  quorate_resolve_when quorate_rpc_seconds quorate_rule_group_last_duration_seconds quorate_rule_group_last_evaluation_timestamp_seconds
  quorate_rule_group_last_failed_rules quorate_samples_scraped_total quorate_scrape_late_total quorate_scrape_skipped_total
  quorate_scrapes_failed_total quorate_scrapes_total quorate_series quorate_service_caused_error_ratio quorate_service_error_ratio
  quorate_service_latency_seconds quorate_service_requests_per_second quorate_site_duplicated quorate_site_silent quorate_site_up
  quorate_step quorate_store_commit_seconds quorate_store_watermark_seconds quorate_thread_heap_bytes quorate_thread_restarts_total
  quorate_unit quorate_vault_sealed quorate_watchdog_last_ping_timestamp_seconds quorate_watchdog_state quorate_write_check
  quorate_zookeeper_learners quorate_zookeeper_max_file_descriptors quorate_zookeeper_open_file_descriptors
  quorate_zookeeper_outstanding_requests quorate_zookeeper_synced_followers quorate_zookeeper_synced_observers
webhook:
  .: receiver status groupLabels externalURL version groupKey truncatedAlerts acknowledgeURL
  alerts:
    .: status startsAt endsAt generatorURL fingerprint
    labels: cluster node zone host state severity alertname
    annotations: summary description impact cause next_step runbook_url
  commonLabels: alertname cluster host node severity state zone
  commonAnnotations: cause description impact next_step runbook_url summary
configuration:
  .: scrape_config_files rule_files alertmanager_config_file unblocked_addresses tracing runtime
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
      stackit_sd_configs triton_sd_configs uyuni_sd_configs vultr_sd_configs enable_http2 scrape_fallback_protocol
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
      selectors: &a12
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
  rule_overrides:
    .: alert clusters for threshold receiver
    severity: =critical =warning =info
  objectives:
    .: name target window labels annotations
    indicator:
      .: cluster job service threshold good total
      kind: =nodes =cluster =targets =errors =latency =custom
  notify:
    .: tracing event_recorder templates
    route: receiver matchers match match_re group_by group_by_incident group_wait group_interval repeat_interval escalate_after labels continue
      mute_time_intervals active_time_intervals routes
    inhibit_rules: name source_matchers source_match source_match_re target_matchers target_match target_match_re equal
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
      .: name jira_configs sns_configs wechat_configs labels
      webhook_configs:
        .: send_resolved max_alerts timeout tls_config url payload url_file
        http_config: &a9
          .: bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects enable_http2
          basic_auth: username username_file password password_file
          authorization: type credentials credentials_file
          tls_config: *a1
          http_headers: values secrets files
          oauth2: *a2
      slack_configs:
        .: send_resolved max_alerts timeout tls_config api_url app_token app_url channel message_text callback_id username icon_emoji icon_url
          link_names color title title_link pretext text fallback footer image_url thumb_url mrkdwn_in short_fields fields actions
          api_url_file channel_file app_token_file edit_messages update_message post_updates_to_thread
        http_config: *a9
      discord_configs:
        .: send_resolved max_alerts timeout tls_config webhook_url username avatar_url content title message webhook_url_file
        http_config: *a9
      msteamsv2_configs:
        .: send_resolved max_alerts timeout tls_config webhook_url title text webhook_url_file
        http_config: *a9
      telegram_configs:
        .: send_resolved max_alerts timeout tls_config bot_token chat_id api_url message_thread_id message parse_mode disable_notifications
          chat_id_file bot_token_file api_url_file
        http_config: *a9
      pagerduty_configs:
        .: send_resolved max_alerts timeout tls_config routing_key service_key url description severity source client client_url class component
          group details links images routing_key_file url_file service_key_file
        http_config: *a9
      ntfy_configs:
        .: send_resolved max_alerts timeout tls_config url title message url_file
        http_config: *a9
      email_configs:
        .: send_resolved max_alerts timeout to from smarthost hello auth_username auth_password auth_identity auth_secret require_tls
          force_implicit_tls threading headers html text to_file from_file smarthost_file auth_username_file auth_password_file
          auth_secret_file
        http_config: *a9
        tls_config: *a1
      opsgenie_configs:
        .: send_resolved max_alerts timeout tls_config api_key api_url message description source note tags entity priority details responders
          actions update_alerts api_key_file api_url_file
        http_config: *a9
      pushover_configs:
        .: send_resolved max_alerts timeout tls_config user_key token api_url title message url url_title device sound priority retry expire ttl
          monospace html user_key_file token_file api_url_file
        http_config: *a9
      mattermost_configs:
        .: send_resolved max_alerts timeout tls_config webhook_url channel username icon_url icon_emoji text type fallback color pretext author_name
          author_link author_icon title title_link thumb_url image_url footer footer_icon fields attachments props priority webhook_url_file
        http_config: *a9
      googlechat_configs:
        .: send_resolved max_alerts timeout tls_config webhook_url webhook_url_file
        http_config: *a9
      gotify_configs:
        .: send_resolved max_alerts timeout tls_config url token url_file token_file
        http_config: *a9
      wecom_configs: &a11
        .: send_resolved max_alerts timeout tls_config url url_file
        http_config: *a9
      dingtalk_configs: &a10
        .: send_resolved max_alerts timeout tls_config url secret url_file secret_file
        http_config: *a9
      feishu_configs: *a10
      alertmanager_configs: *a11
      webpush_configs:
        .: send_resolved max_alerts timeout tls_config endpoint p256dh auth endpoint_file p256dh_file auth_file
        http_config: *a9
      webex_configs:
        .: send_resolved max_alerts timeout tls_config room_id bot_token api_url message room_id_file bot_token_file api_url_file
        http_config: *a9
      victorops_configs:
        .: send_resolved max_alerts timeout tls_config api_key routing_key api_url message_type entity_display_name state_message monitoring_tool
          custom_fields api_key_file routing_key_file api_url_file
        http_config: *a9
      rocketchat_configs:
        .: send_resolved max_alerts timeout tls_config api_url token_id token channel message_text emoji icon_url color title title_link text
          image_url thumb_url short_fields fields actions api_url_file token_id_file token_file channel_file link_names
        http_config: *a9
      incidentio_configs:
        .: send_resolved max_alerts timeout tls_config url alert_source_token metadata url_file alert_source_token_file
        http_config: *a9
      msteams_configs:
        .: send_resolved max_alerts timeout tls_config webhook_url title summary text webhook_url_file
        http_config: *a9
    global:
      .: resolve_timeout
      http_config: *a9
      smtp_tls_config: *a1
  watchdogs: name token token_file period cron location grace labels paused
  clusters:
    .: name title database exempt_topics election_timeout seeds bearer_token bearer_token_file observers via depends_on
    system: =auto =etcd =raft =paxos =zookeeper =redis =redis-cluster =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =mysql
      =postgresql =kafka =consul =nomad =vault =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper
      =redpanda =cockroachdb =scylladb =cloudnativepg =kafka-exporter =kafka-jmx
    scheme: =http =https
    read_check: interval
    write_check:
      .: interval timeout slow_after address name path body bearer_token bearer_token_file
      method: =PUT =POST =PATCH =DELETE
      sasl_mechanism: =SCRAM-SHA-512 =SCRAM-SHA-256 =PLAIN =OAUTHBEARER
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
    postgresql:
      .: database
      basic_auth: username username_file password password_file
      tls_config: *a1
    nats:
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
    sasl_mechanism: =SCRAM-SHA-512 =SCRAM-SHA-256 =PLAIN =OAUTHBEARER
    file_sd_configs: files refresh_interval
    http_sd_configs:
      .: url refresh_interval bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    dns_sd_configs: *a4
    consul_sd_configs:
      .: server path_prefix token username password datacenter namespace partition services tags node_meta tag_separator filter health_filter
        allow_stale refresh_interval bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header
        follow_redirects
      scheme: =http =https
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    kubernetes_sd_configs:
      .: api_server kubeconfig_file bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
      role: =node =pod =service =endpoints =endpointslice =ingress
      namespaces: own_namespace names
      selectors: *a12
      attach_metadata: node namespace deployment job cronjob
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    docker_sd_configs:
      .: host port host_networking_host match_first_network refresh_interval bearer_token bearer_token_file proxy_url no_proxy
        proxy_from_environment proxy_connect_header follow_redirects
      filters: name values
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    relabel_configs: source_labels separator target_label regex modulus replacement action
    basic_auth: username username_file password password_file
    authorization: type credentials credentials_file
    tls_config: *a1
    detection: budget max_silence tolerate
    members: node address zone rack host
  heartbeats:
    .: name title interval timeout icmp ip_version observers via depends_on
    pull:
      .: path status body content_type body_contains body_matches body_json max_response_time bearer_token bearer_token_file proxy_url no_proxy
        proxy_from_environment proxy_connect_header follow_redirects enable_http2
      scheme: =http =https
      method: =GET =HEAD =POST =PUT =OPTIONS
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    tcp:
      .: tls
      basic_auth: username username_file password password_file
      tls_config: *a1
    grpc:
      .: service tls bearer_token bearer_token_file
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
    dns:
      .: name answers
      type: =A =AAAA =CAA =CNAME =MX =NS =PTR =SOA =SRV =TXT
      rcode: =NOERROR =FORMERR =SERVFAIL =NXDOMAIN =NOTIMP =REFUSED
      transport: =udp =tcp
    push: interval closed token token_file
    static_configs: targets labels
    relabel_configs: source_labels separator target_label regex modulus replacement action
    file_sd_configs: files refresh_interval
    http_sd_configs: *a3
    dns_sd_configs: *a4
    consul_sd_configs: *a5
    kubernetes_sd_configs: *a6
    docker_sd_configs: *a7
    detection: budget max_silence tolerate
  detection:
    .: budget suspect_at max_silence tolerate
    preset: =q-phi =phi-normal
  hosts: name title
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
    metrics:
      .: url name headers bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects
        remote_timeout write_delay written_by replica_group replica_label enable_http2
      basic_auth: username username_file password password_file
      authorization: type credentials credentials_file
      tls_config: *a1
      http_headers: values secrets files
      oauth2: *a2
      type: =victoriametrics =mimir =thanos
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
  embed: allowed_origins allow_unsigned
  storage:
    .: path retention_5m retention_1h max_series
    retention: time size percentage
    tsdb:
      .: out_of_order_time_window chunk_encoding stale_series_compaction_threshold
      retention: time size percentage
    exemplars: max_exemplars
    postgres:
      .: url password password_file
      tls_config: *a1
    traces: time size max_per_second
    logs: time size
  kubernetes: enabled kubeconfig_file namespaces return_within
  hub:
    .: url headers bearer_token bearer_token_file proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects remote_timeout
      enable_http2
    basic_auth: username username_file password password_file
    authorization: type credentials credentials_file
    tls_config: *a1
    http_headers: values secrets files
  auth:
    .: accounts anonymous_reading trusted_proxies
    tokens:
      .: name token token_file cluster editor_of
      scope: =read =write =ingest =administer
    oidc:
      .: name issuer client_id client_secret client_secret_file scopes trust_unverified_email end_session post_logout_redirect_uri proxy_url
        no_proxy proxy_from_environment proxy_connect_header
      token_endpoint_auth_method: =client_secret_basic =client_secret_post
      tls_config: *a1
      default_role: =viewer =editor =administrator
      roles: claim viewer editor administrator editor_of
  self:
    .: external_url name replica_url canary scrape_targets_as_nodes
    heartbeat: url interval
errors: code message field line column
routes:
  get /api/search:
    query: lang at q limit
    response:
      clusters:
        .: id name title
        verdict: &a13
          .: since
          level: =healthy =degraded =at-risk =lost =unknown
          sentence: code params text
          summary: &a37
            title: code params text
            impact: code params text
            cause: code params text
            next: code params text
            subjects:
              .: id name
              kind: =zone =rack =host =cluster =node =service
          headline: code params text
          detail: code params text
          why: code params text
          diagnosis:
            .: since isQuiet
            news: code params text
            next: code params text
          findings: kind effect subjects moreSubjects since reason place dependency isPlanned isEarlier command
      checks: id url
      hosts: id
      nodes:
        .: id name
        state: =unknown =up =suspect =down =recovering
        clusters: &a19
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
      services: id name namespace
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
    response: &a113
      .: at ready recordedSince retentionMs metricStore demo configured isHub version
      waitingFor: what done total
      threads: name alive restarts loopDelayP99Ms
      config:
        .: loadedAt file warnings
        error: code params text
      monitor:
        .: name degraded troubleCount stallSeconds
        reasons: code params text
        isolated: code params text
      scrapers: total late
      canary:
        .: deliveredAt
        stuck: =scrape =store =rule =route =outbox =delivery =thread
      disk: freeBytes behindMs error
      troubles:
        .: id subject reason since dismissed
        kind: =disk-failing =database =thread =receiver =observer =damage =replica =replicas-differ =metrics-store =task =clock =metrics-copies
          =disk-low =limit =hub
      kubernetes: unread
      embed: allowedOrigins externalUrl
  get /api/critical:
    query: lang at cluster node host service
    response:
      .: count
      alerts: id rule subject incident summary acknowledgedBy
      probes: cluster count target
      unread: =probes =alerts
  get /api/clusters:
    query: lang at
    response:
      .: at
      clusters: &a114
        .: id name title system at readingAgeMs writeMs dependsOn
        protocol: =raft =paxos =zab =multi-raft =lease =primary-backup =virtual-synchrony =gossip =none
        verdict: *a13
        leader: &a64
          .: node since
          state: =one =none =contested =unknown
          term: &a14
            .: text major minor
            kind: =term =epoch =ballot =timeline =view
        quorum: &a65
          .: voters quorumSize needs
          rule: =majority =weighted =hierarchical =flexible =min-isr =sentinels =standby =lease =controllers =metadata =monitors =placement =component
            =view =manual =operator
          alive: optimistic pessimistic
          margin: optimistic pessimistic
        summary: &a15
          .: degradedNodes
          voters:
            .: node isCutOff isMaintained
            state: =unknown =up =suspect =down =recovering
          nodes: up suspect down unknown recovering maintenance
          mostSuspect: node phi downLimit spark fused
          firing: critical warning pending suppressed
          strip: &a66
            .: from to
            level: =healthy =degraded =at-risk =lost =unknown
          strongest: node phi downLimit spark fused
  get /api/clusters/{cluster}:
    query: lang at
    response: &a67
      .: id name title system at readingAgeMs writeMs dependsOn missingMembers droppedMembers splitLeaders
      protocol: =raft =paxos =zab =multi-raft =lease =primary-backup =virtual-synchrony =gossip =none
      verdict: *a13
      leader:
        .: node since
        state: =one =none =contested =unknown
        term: *a14
        claims:
          .: node valid
          term: *a14
          why: code params text
        statements:
          .: node leader observedAt
          term: *a14
      quorum:
        .: voters quorumSize needs
        rule: =majority =weighted =hierarchical =flexible =min-isr =sentinels =standby =lease =controllers =metadata =monitors =placement =component
          =view =manual =operator
        alive: optimistic pessimistic
        margin: optimistic pessimistic
        zones: zone losesQuorum
      summary: *a15
      tried: code params text
      basis:
        .: at durationMs isPartial readIntervalMs error
        kind: =reported =connected =read =written
      commit:
        .: index advancing advancedAt
        unit: =entry =byte
      headings:
        consistency: &a16
          .: value unit
          sentence: code params text
        faultTolerance: *a16
        scalability: *a16
        performance: *a16
      members:
        .: node aliases nativeRole words leader source agrees commitIndex appliedIndex firstIndex lastIndex lag lagMs isLagging observedAt
          lastKnownIndex readError isMaintained isDegraded phi fused
        membership: =voter =learner =observer =witness =server
        role: =leader =follower =candidate =learner =observer =sentinel =peer =unknown
        term: *a14
        truncation: entries isExact
        performance: fsyncP99Ms backendCommitP99Ms pending proposalsFailed leaderChanges health
        state: =unknown =up =suspect =down =recovering
      peers:
        .: from to up rttMs lastHeardMs observedAt source
        by: =member =monitor
      brokenLinks: &a17
        .: from to
        by: =member =monitor
      groups:
        .: observedAt total withoutLeader underReplicated belowMinIsr
        unit: =partition =queue =stream =range =shard =index-shard
        worst: &a18
          .: id leader replicas inSync minInSync
          state: =no-leader =below-min =under-replicated =healthy
      consumers:
        .: observedAt total unread late silentBrokers
        worst:
          .: id members lag lagMs
          state: =stable =rebalancing =empty
      cuts: *a17
  get /api/clusters/{cluster}/groups:
    query: limit cursor filter q sort
    response:
      .: at found next
      groups: *a18
  get /api/clusters/{cluster}/sensitivity:
    response:
      .: recordedMs intervalMs downAfterMs falseAlarms
      settings: tolerateMs maxSilenceMs budget
      limits: silenceMs falseAlarms
  post /api/clusters/{cluster}/accept-size: ""
  get /api/nodes:
    query: lang at limit cursor cluster state zone q sort
    response:
      .: at next
      counts: up suspect down unknown recovering maintenance
      nodes: &a68
        .: id name title labels at since phi downLimit silentSince fused
        place: host rack zone
        clusters: *a19
        state: =unknown =up =suspect =down =recovering
        flags: =restarted =degraded =withheld =maintenance =flapping =unstable
        silenceLimits: &a20
          .: usualMs suspectMs downMs downPhi
          downBy: =phi =max-silence =confirmation =minimum
        failure: &a21
          .: error
          kind: =answer =closed =unreached =unheard =delayed =paused =restarted
        conditions: &a22
          .: share error responseMs usualMs count
          kind: =errors =slow =flapping =restarts =unready
  get /api/nodes/{node}:
    query: lang at
    response: &a115
      .: id name title labels at since phi downLimit silentSince fused
      place: host rack zone
      clusters: *a19
      state: =unknown =up =suspect =down =recovering
      flags: =restarted =degraded =withheld =maintenance =flapping =unstable
      silenceLimits: *a20
      failure: *a21
      conditions: *a22
      heldRequests:
        .: since until request
        reason: =overdue =busy =refused =absent =too-large =login =ban
      certainty: &a63
        .: confidence
        kind: =certain =inferred
      suspicion: &a69
        .: phi suspectLimit downLimit silentMs timeToSuspectMs timeToDownMs maxSilenceMs detector fused
        downBy: =phi =max-silence =confirmation =minimum
        limits: *a20
        explain: code params text
        limitedBy: code params text
      observers: monitor phi silentMs hears
      incarnation: id startedAt
      lastProbe:
        .: at rttMs error accepted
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
  delete /api/nodes/{node}: ""
  get /api/nodes/{node}/source:
    response:
      .: job address
      kind: =pushed =configured =discovered =member =scraped
  post /api/nodes/{node}/check-now: ""
  get /api/nodes/{node}/profile: &a23
    query: lang at stepMs
    response:
      .: certificates alertFilters
      charts:
        .: windowMs alertExpr
        title: code params text
        unit: =seconds =milliseconds =bytes =ratio =percent
        queries:
          .: expr
          kind: =each =highest =median =limit =lowest-limit
  get /api/clusters/{cluster}/profile: *a23
  get /api/nodes/{node}/uptime: &a24
    query: lang at
    response:
      periods: days share observedMs
  get /api/clusters/{cluster}/uptime: *a24
  get /api/timeline:
    query: at from to cluster node kinds merge
    response:
      .: truncated hasTooManyAlerts
      lanes: &a70
        .: subject
        kind: =level =state =role =alert
        segments: from to value detail
  get /api/heartbeat-targets:
    query: at
    response:
      .: at
      targets:
        .: node job url intervalMs lastError lastAt rttMs
        kind: =http =tcp =grpc =dns =push =status
        state: =unknown =up =suspect =down =recovering
        held:
          .: since until
          reason: =overdue =busy =refused =absent =too-large =login =ban
        lastOutcome: =ok =refused =timeout =reset =unreachable =tls =http-status =slow
  get /api/stream:
    query: lang scope lastEventId
  get /api/infrastructure:
    query: at workload node only q limit rangeMs
    response:
      .: at
      counts: hosts workloads degraded calls failing unknown
      hosts:
        .: name instance node cpuShare memoryShare
        disk: mountpoint usedShare
      workloads: &a71
        .: id name namespace desired ready isDegraded
        kind: =deployment =statefulset =daemonset
      pods: name namespace workload node isReady
      calls: &a72
        .: requestsPerSecond errorShare p50Ms p99Ms currentErrorShare isFailing hasFailed isTcp isTransferring
        from: id name namespace
        to: id name namespace
        counted: total failed spanMs until
  get /api/risks:
    query: cluster node limit lang
    response:
      .: at
      counts: open accepted
      risks:
        .: id kind clusters nodes scope
        severity: =critical =warning =info
        title: code params text
        why: code params text
        next: code params text
        limit: &a25
          .: id resource part used allowed usedShare history nodes
          name: code params text
          unit: =bytes =count =seconds =expiry
          forecast: fullAt isConfirmed
        acceptance: reason by until
  put /api/risks/{risk}/acceptance:
    request: reason until
  delete /api/risks/{risk}/acceptance: ""
  get /api/limits:
    query: cluster node limit lang
    response:
      .: at withoutDisk
      limits: *a25
  get /api/events:
    query: lang limit cursor at from to kind cluster node alert order
    response:
      .: next
      events:
        .: id key at monitor actor cluster node detail
        kind: =cluster.level =cluster.split =cluster.rebuilt =cluster.resized =member.statement =member.unreadable =member.readable =link.cut
          =link.healed =diagnosis.changed =diagnosis.ended =commit.stalled =commit.resumed =log.diverged =groups.leaderless
          =groups.below-min =groups.recovered =groups.unclean =node.flag =node.suspect =node.down =node.recovering =node.up =node.cleared
          =node.restarted =node.flapping =node.added =node.removed =role.changed =member.added =member.removed =member.missing
          =member.promoted =leader.lost =leader.elected =leader.contested =leader.stale =term.regressed =margin.changed =quorum.at-risk
          =quorum.lost =quorum.restored =scrape.failed =scrape.recovered =remote-write.gap =config.loaded =config.rejected =monitor.started
          =monitor.stall =monitor.suspended =monitor.clock-jump =monitor.degraded =monitor.isolated =monitor.thread-restarted
          =incident.opened =incident.changed =incident.closed =incident.owned =alert.pending =alert.firing =alert.resolved =alert.suppressed
          =alert.unsuppressed =alert.acknowledged =silence.changed =rule.changed =rule.failed =rule.recovered =receiver.changed
          =target.changed =notification.sent =notification.failed =deploy =annotation =fault.injected =fault.healed
        severity: =info =warning =critical
        title: code params text
  get /api/events/density:
    query: from to buckets
    response:
      .: from to
      buckets: info warning critical
  get /api/targets:
    query: at
    response:
      targets: &a27
        .: address path name bodyContains bodyMatches bodyJson maxResponseMs grpcService dnsName dnsAnswers ipVersion tolerateMs maxSilenceMs budget
          readIntervalMs writeCheck intervalMs zone observers via dependsOn keepMetrics hasCredentials hasReadCheck isPaused id system
          addedAt actor targetCount error
        kind: =etcd =raft =paxos =zookeeper =redis =redis-cluster =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =mysql =postgresql
          =kafka =consul =nomad =vault =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper
          =redpanda =cockroachdb =scylladb =cloudnativepg =kafka-exporter =kafka-jmx =prometheus =exporter =heartbeat =tcp =grpc =dns
        scheme: =http =https
        title: =
        method: =GET =HEAD =POST =PUT =OPTIONS
        dnsType: =A =AAAA =CAA =CNAME =MX =NS =PTR =SOA =SRV =TXT
        dnsRcode: =NOERROR =FORMERR =SERVFAIL =NXDOMAIN =NOTIMP =REFUSED
        writeRequest: &a26
          .: path body
          method: =PUT =POST =PATCH =DELETE
        writesBy: =own =request
        form: &a29
          .: servesMetrics needsStore isNamedAsIs needsUser
          settings: =postgresql =nats =sasl_mechanism =exempt_topics =database
          logins: product statement
  post /api/targets:
    request:
      .: address path name bodyContains bodyMatches bodyJson maxResponseMs grpcService dnsName dnsAnswers ipVersion tolerateMs maxSilenceMs budget
        readIntervalMs writeCheck intervalMs zone observers via dependsOn keepMetrics
      kind: =etcd =raft =paxos =zookeeper =redis =redis-cluster =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =mysql =postgresql
        =kafka =consul =nomad =vault =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper =redpanda
        =cockroachdb =scylladb =cloudnativepg =kafka-exporter =kafka-jmx =prometheus =exporter =heartbeat =tcp =grpc =dns
      scheme: =http =https
      title: =
      credentials: &a28
        .: username password token databaseUsername databasePassword database ca cert key serverName insecureSkipVerify headers
        saslMechanism: =SCRAM-SHA-512 =SCRAM-SHA-256 =PLAIN
        minVersion: =TLS10 =TLS11 =TLS12 =TLS13
        maxVersion: =TLS10 =TLS11 =TLS12 =TLS13
      method: =GET =HEAD =POST =PUT =OPTIONS
      dnsType: =A =AAAA =CAA =CNAME =MX =NS =PTR =SOA =SRV =TXT
      dnsRcode: =NOERROR =FORMERR =SERVFAIL =NXDOMAIN =NOTIMP =REFUSED
      writeRequest: *a26
    response: *a27
  post /api/targets/probe: &a30
    request:
      .: url
      credentials: *a28
    response:
      .: address status error isUnverified isMysql monitoredAs elapsedMs
      scheme: =http =https
      found:
        .: system name path what failure grpcService dnsName
        kind: =etcd =raft =paxos =zookeeper =redis =redis-cluster =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =mysql =postgresql
          =kafka =consul =nomad =vault =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper
          =redpanda =cockroachdb =scylladb =cloudnativepg =kafka-exporter =kafka-jmx =prometheus =exporter =heartbeat =tcp =grpc =dns
        form: *a29
        dnsType: =A =AAAA =CAA =CNAME =MX =NS =PTR =SOA =SRV =TXT
        members: node address
      recognized:
        .: system
        kind: =etcd =raft =paxos =zookeeper =redis =redis-cluster =patroni =nats =rabbitmq =ceph =galera =mysql-group-replication =mysql =postgresql
          =kafka =consul =nomad =vault =mongodb =tikv =alertmanager =serf =kubernetes-controllers =elasticsearch =clickhouse-keeper
          =redpanda =cockroachdb =scylladb =cloudnativepg =kafka-exporter =kafka-jmx =prometheus =exporter =heartbeat =tcp =grpc =dns
        form: *a29
      missing:
        .: reason system
        what: =ca =certificate =login =encryption =tls =privilege =database
        form: *a29
  post /api/targets/look: *a30
  put /api/targets/{target}:
    request:
      .: address path name bodyContains bodyMatches bodyJson maxResponseMs grpcService dnsName dnsAnswers ipVersion tolerateMs maxSilenceMs budget
        readIntervalMs writeCheck intervalMs zone observers via dependsOn keepMetrics isPaused
      scheme: =http =https
      title: =
      credentials: *a28
      method: =GET =HEAD =POST =PUT =OPTIONS
      dnsType: =A =AAAA =CAA =CNAME =MX =NS =PTR =SOA =SRV =TXT
      dnsRcode: =NOERROR =FORMERR =SERVFAIL =NXDOMAIN =NOTIMP =REFUSED
      writeRequest: *a26
    response: *a27
  delete /api/targets/{target}: ""
  post /api/targets/{target}/restore:
    response: *a27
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
  get /api/kubernetes:
    query: lang
    response:
      .: isEnabled isListed errors
      clusters:
        .: id namespace system systemName foundBy configuredAs error loginCommands
        state: =monitored =configured =creating =checking =needs-login =unreadable =stopped
        pods: wanted ready
        problems: code params text
  get /api/titles:
    response:
      titles: cluster node host exporter
      checks: node url
      inFile:
        .: id
        kind: =cluster =host
  put /api/titles:
    request:
      .: id
      kind: =cluster =host
      title: =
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
  post /api/heartbeats:
    query: job
    request: node incarnation seq sentAt intervalMs labels
    response:
      .: accepted
      rejected: index code message
  post /api/heartbeats/{node}:
    query: job
    request: incarnation seq sentAt intervalMs labels
  get /api/remote-writes:
    response:
      destinations: name url version sentUntil behindMs error samples failed dropped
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
  get /api/traces:
    query: at from spanMs to service operation attributes minMs maxMs only node sort limit
    response:
      .: from to searchedFrom isEmpty
      traces: &a33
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
      rows: &a31
        .: service node row span parent depth descendants name fromMs toMs isFailed isMissing waits
        kind: =unspecified =internal =server =client =producer =consumer
  get /api/traces/{trace}/spans/{span}:
    query: clock
    response:
      .: startedAt exclusiveMs status scope
      row: *a31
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
      lines: &a32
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
      lines: *a32
  get /api/nodes/{node}/signals:
    query: at from spanMs to only limit
    response:
      .: from to
      requests:
        .: failed total hasMore
        before: failed total hasMore
      failed: *a33
      lines: *a32
      aboutIt: *a32
  get /api/senders:
    response:
      senders: name service node spans lines
      spans: total ofNodes
      lines: total ofNodes
      aliases: name node
  post /api/senders:
    request: name node
  get /api/demo: &a34
    response:
      groups:
        .: id
        members: node pid address zone alive
      services: node pid address zone alive
      faults:
        .: node peer value id at
        kind: =kill =stop =continue =restart =partition =slow =drop =skew =disk-full =disk-stall =disk-fill
        direction: =both =to =from
  post /api/demo: *a34
  delete /api/demo: ""
  delete /api/demo/data:
    response: kept
  post /api/demo/faults:
    request:
      .: node peer value
      kind: =kill =stop =continue =restart =partition =slow =drop =skew =disk-full =disk-stall =disk-fill
      direction: =both =to =from
    response: id
  delete /api/demo/faults: ""
  delete /api/demo/faults/{fault}: ""
  get /api/alerts:
    query: lang at state cluster incident q id limit cursor whole
    response:
      .: at silenced total externalLabels next
      counts: critical warning pending suppressed resolved
      names:
        .: rule count
        state: =pending =firing =suppressed =resolved
        severity: =critical =warning =info
      alerts: &a38
        .: id ruleId isExternal generatorUrl rule labels annotations cluster clusters node subject since firedAt resolvedAt value limit unit expr
          forMs incident silencedBy silencedUntil inhibitedBy fired24h
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
        acknowledgement: by at until
        explain: code params text
        notification: &a35
          .: receiver at error
          state: =sent =failed =waiting
        deliveries: &a36
          .: receiver
          text: code params text
          state: =failing =unsent =sent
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
      alerts:
        .: id ruleId isExternal generatorUrl rule labels annotations cluster clusters node subject since firedAt resolvedAt value limit unit expr
          forMs incident silencedBy silencedUntil inhibitedBy fired24h where
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
        acknowledgement: by at until
        explain: code params text
        notification: *a35
        deliveries: *a36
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
        .: id since endedAt isUnmonitored nodes service owner partOf
        state: =open =ending =closed
        severity: =critical =warning
        clusters: id name
        title: code params text
        summary: *a37
        news: code params text
        next: code params text
        correction: code params text
  get /api/incidents/{incident}:
    query: lang at brief
    response:
      .: id since endedAt isUnmonitored nodes service owner partOf at worstAt notifiedAt acknowledgedAt isHistoryCut expiredUntil haveNotesExpired
      state: =open =ending =closed
      severity: =critical =warning
      clusters: id name
      title: code params text
      summary: *a37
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
          .: observer isFromTraces db
          text: code params text
        nextProbe:
          .: command separationDb
          text: code params text
      causes:
        .: at
        text: code params text
      history:
        .: id key at monitor actor cluster node detail isMinor
        kind: =cluster.level =cluster.split =cluster.rebuilt =cluster.resized =member.statement =member.unreadable =member.readable =link.cut
          =link.healed =diagnosis.changed =diagnosis.ended =commit.stalled =commit.resumed =log.diverged =groups.leaderless
          =groups.below-min =groups.recovered =groups.unclean =node.flag =node.suspect =node.down =node.recovering =node.up =node.cleared
          =node.restarted =node.flapping =node.added =node.removed =role.changed =member.added =member.removed =member.missing
          =member.promoted =leader.lost =leader.elected =leader.contested =leader.stale =term.regressed =margin.changed =quorum.at-risk
          =quorum.lost =quorum.restored =scrape.failed =scrape.recovered =remote-write.gap =config.loaded =config.rejected =monitor.started
          =monitor.stall =monitor.suspended =monitor.clock-jump =monitor.degraded =monitor.isolated =monitor.thread-restarted
          =incident.opened =incident.changed =incident.closed =incident.owned =alert.pending =alert.firing =alert.resolved =alert.suppressed
          =alert.unsuppressed =alert.acknowledged =silence.changed =rule.changed =rule.failed =rule.recovered =receiver.changed
          =target.changed =notification.sent =notification.failed =deploy =annotation =fault.injected =fault.healed
        severity: =info =warning =critical
        title: code params text
      alerts: *a38
      impacts: cluster name leaderlessMs lostMs partlyLostMs atRiskMs degradedMs elections
  put /api/incidents/{incident}/owner:
    request: owner
  post /api/incidents/{incident}/close: ""
  post /api/incidents/{incident}/notes:
    request: note author
  get /api/silences:
    query: at
    response:
      .: at
      silences: &a39
        .: id version matchers startsAt endsAt createdBy comment title isUnstored
        state: =active =pending =expired
        reservation: =held =released
  post /api/silences: &a40
    request: matchers startsAt endsAt forMs createdBy comment title
    response: *a39
  get /api/silences/{silence}:
    query: at
    response: *a39
  put /api/silences/{silence}: *a40
  delete /api/silences/{silence}: ""
  post /api/silences/preview:
    request: matchers
    response:
      .: count
      alerts:
        .: id rule labels
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
  get /api/ok-to-stop:
    query: node host rack zone askedAgoMs lang
    response:
      .: isPending nodes
      answer: =yes =no =unknown
      clusters:
        .: id nodes margin stopsLeader
        answer: =yes =no =unknown
        reason: code params text
        assumption: code params text
        groups: unit count names
        notCounted: &a41
          .: node
          obstacle: =maintenance =down =suspect =behind =cut-off =late =unread
          why: code params text
  get /api/clusters/{cluster}/restart-plan:
    query: lang
    response:
      order:
        .: id nodes margin stopsLeader node
        answer: =yes =no =unknown
        reason: code params text
        assumption: code params text
        groups: unit count names
        notCounted: *a41
      singlePoints:
        .: id nodes margin stopsLeader name
        answer: =yes =no =unknown
        reason: code params text
        assumption: code params text
        groups: unit count names
        notCounted: *a41
        kind: =host =rack =zone
  get /api/maintenance:
    response:
      maintenances: &a42
        .: id node host rack zone nodes startsAt endsAt title comment createdBy force
        state: =planned =active =overdue =ended
  post /api/maintenance:
    request: id node host rack zone endsAt forMs title comment createdBy force askedAgoMs hold
    response: *a42
  get /api/maintenance/{maintenance}:
    response: *a42
  delete /api/maintenance/{maintenance}: ""
  get /api/maintenance/{maintenance}/progress:
    query: lang
    response:
      .: ageMs
      waiting: *a41
  post /api/maintenance/{maintenance}/hold: ""
  get /api/receivers:
    query: at
    response:
      .: forwardsAlerts hasLinks
      receivers: &a43
        .: id version waiting name url matchers groupBy byIncident groupWaitMs groupIntervalMs repeatIntervalMs escalateAfterMs sendResolved api_url
          channel webhook_url chat_id bot_token routing_key to from smarthost auth_username auth_password api_key user_key token secret
          endpoint p256dh auth room_id token_id alert_source_token
        source: =ui =file
        last: at ok error
        kind: =webhook =slack =discord =msteams =telegram =pagerduty =ntfy =email =opsgenie =pushover =mattermost =googlechat =gotify =wecom
          =dingtalk =feishu =alertmanager =webpush =webex =victorops =rocketchat =incidentio =teamsconnector
      silentRoutes: receiver matchers leftOut
  post /api/receivers: &a44
    request: &a45
      .: name url matchers groupBy byIncident groupWaitMs groupIntervalMs repeatIntervalMs escalateAfterMs sendResolved api_url channel
        webhook_url chat_id bot_token routing_key to from smarthost auth_username auth_password api_key user_key token secret endpoint
        p256dh auth room_id token_id alert_source_token
      kind: =webhook =slack =discord =msteams =telegram =pagerduty =ntfy =email =opsgenie =pushover =mattermost =googlechat =gotify =wecom
        =dingtalk =feishu =alertmanager =webpush =webex =victorops =rocketchat =incidentio =teamsconnector
    response: *a43
  get /api/channels:
    query: at
    response:
      .: forwardsAlerts hasLinks
      receivers: *a43
      silentRoutes: receiver matchers leftOut
      channels: *a43
  post /api/channels: *a44
  put /api/receivers/{receiver}: *a44
  delete /api/receivers/{receiver}: ""
  put /api/channels/{channel}: *a44
  delete /api/channels/{channel}: ""
  post /api/receivers/{receiver}/test: &a46
    request:
      draft: *a45
    response: ok status error elapsedMs
  post /api/channels/{channel}/test: *a46
  get /api/receivers/{receiver}/preview:
    response: to content
  get /api/receivers/push-key:
    response: publicKey
  post /api/receivers/preview:
    request: *a45
    response: to content
  post /api/routing/preview:
    request: alerts
    response:
      .: unrouted choices forwardsAlerts
      receivers: name alerts escalateAfterMs isScheduled
  get /api/rotations:
    response:
      rotations: &a47
        .: name receivers starts timeZone id version
        every: =day =week
        overrides: receiver from to
        source: =ui =file
        shift: receiver until next
  post /api/rotations: &a48
    request:
      .: name receivers starts timeZone
      every: =day =week
      overrides: receiver from to
    response: *a47
  put /api/rotations/{rotation}: *a48
  delete /api/rotations/{rotation}: ""
  post /api/receivers/test: &a49
    request: *a45
    response: ok status error elapsedMs
  post /api/channels/test: *a49
  get /api/watchdogs:
    response:
      watchdogs: &a50
        .: name periodMs cron timeZone graceMs labels isPaused id version startedAt dueAt deadline
        source: =ui =file
        state: =new =up =running =late =missed =failed =unknown =unconfirmed =paused
        last: at ok exitCode
        outage: from to graceUntil
  post /api/watchdogs:
    request: name periodMs cron timeZone graceMs labels isPaused
    response: &a51
      .: name periodMs cron timeZone graceMs labels isPaused id version startedAt dueAt deadline pingUrl
      source: =ui =file
      state: =new =up =running =late =missed =failed =unknown =unconfirmed =paused
      last: at ok exitCode
      outage: from to graceUntil
  put /api/watchdogs/{watchdog}:
    request: name periodMs cron timeZone graceMs labels isPaused
    response: *a50
  delete /api/watchdogs/{watchdog}: ""
  post /api/watchdogs/{watchdog}/url:
    response: *a51
  get /api/ping/{token}: ""
  post /api/ping/{token}: ""
  get /api/ping/{token}/{signal}: ""
  post /api/ping/{token}/{signal}: ""
  get /api/replicas:
    response:
      replicas:
        .: name url version
        role: =leader =standby
        state: =ok =silent =no-database =same-name
  delete /api/replicas/{replica}: ""
  get /api/rules:
    query: at
    response:
      .: at problems
      groups:
        .: folder name file intervalMs limit queryOffsetMs labels version
        source: =ui =file =builtin =objective
        querySource: =remote =local
        evaluation: at durationMs failed
        rules: &a52
          .: folder group name expr forMs keepFiringForMs labels annotations enabled tests id file version error evaluatedAt evaluationMs
            criticalAlerts changedAt actor
          kind: =alert =record
          source: =ui =file =builtin =objective
          health: =ok =err =unknown
          alerts: pending firing
          settings: &a56
            .: intervalMs limit queryOffsetMs labels
            querySource: =remote =local
          overrides: &a54
            .: clusters forMs threshold receiver
            severity: =critical =warning =info
          builtin:
            .: forMs threshold isPerCluster
            given:
              .: clusters forMs threshold receiver
              severity: =critical =warning =info
              from: =file =NodeDown
  post /api/rules: &a53
    request: &a55
      .: folder group name expr forMs keepFiringForMs labels annotations enabled tests
      kind: =alert =record
    response: *a52
  get /api/rules/warnings:
    query: lang
    response:
      rules:
        .: id
        warnings: code params text
  get /api/rules/{rule}:
    query: at
    response: *a52
  put /api/rules/{rule}: *a53
  delete /api/rules/{rule}: ""
  post /api/rules/{rule}/enabled:
    request: enabled
    response: *a52
  put /api/rules/{rule}/overrides:
    request:
      overrides: *a54
    response: *a52
  get /api/rules/{rule}/versions:
    query: at
    response:
      versions:
        .: version at actor yaml
        change: =created =edited =enabled =disabled =deleted =restored
        rule: *a55
  post /api/rules/{rule}/restore:
    request: version
    response: *a52
  get /api/rules/{rule}/yaml:
    query: at
    response: yaml
  get /api/rules/groups/{group}:
    query: folder
    response: &a57
      .: intervalMs limit queryOffsetMs labels folder name version
      querySource: =remote =local
  put /api/rules/groups/{group}:
    query: folder
    request: *a56
    response: *a57
  get /api/rules/groups/{group}/versions:
    query: folder at
    response:
      versions:
        .: version at actor yaml
        change: =created =edited =enabled =disabled =deleted =restored
        settings: *a56
  post /api/rules/groups/{group}/restore:
    query: folder
    request: version
    response: *a57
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
      rules: *a52
      skipped: &a58
        .: folder group name
        notes: code params text
  post /api/rules/yaml/preview:
    request: yaml folder
    response:
      rules:
        rule: *a55
        change: =created =edited =unchanged
        notes: code params text
      skipped: *a58
  post /api/rules/render:
    request: *a55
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
  post /api/rules/message:
    request:
      .: name expr labels annotations
      series: labels value
    response: labels annotations title text
  post /api/rules/message/test:
    request:
      .: name expr labels annotations receiver
      series: labels value
    response: ok status error elapsedMs
  post /api/rules/preview:
    request:
      .: name expr forMs keepFiringForMs labels annotations from to stepMs intervalMs
      kind: =alert =record
      querySource: =remote =local
      overrides: *a54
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
      missing: code params text
      unreachable: code params text
  post /api/rules/grafana:
    request: url token
    response: yaml
  post /api/rules/prometheus:
    request: url
    response: yaml
  get /api/objectives:
    query: at
    response:
      objectives: &a60
        .: name labels annotations targetPercent windowMs version observedMs isComplete attainedPercent budgetLeftPercent burnRate error
        indicator: &a59
          .: cluster job service thresholdMs good total
          kind: =nodes =cluster =targets =errors =latency =custom
        source: =ui =file
        firing: id name
  post /api/objectives: &a61
    request: &a62
      .: name labels annotations targetPercent windowMs
      indicator: *a59
    response: *a60
  get /api/objectives/{objective}:
    query: at
    response: *a60
  put /api/objectives/{objective}: *a61
  delete /api/objectives/{objective}: ""
  post /api/objective-previews:
    request: *a62
    response: good total yaml
  get /api/observers:
    response:
      observers: name hasToken isSilent ageMs targets
      systems: id name
  post /api/observers: &a86
    request: name
    response: name token
  post /api/observers/{name}/token: &a89
    response: name token
  delete /api/observers/{name}: ""
  get /api/observer-reports:
    query: cluster
    response:
      hearings: observer node hears
  post /api/observer-reports:
    request:
      .: version isDelayed
      ticket: boot at ageMs
      nodes:
        .: pool address phi silentMs
        decision:
          state: =unknown =up =suspect =down =recovering
          flags: =restarted =degraded =withheld =maintenance =flapping =unstable
          certainty: *a63
          failure: *a21
          conditions: *a22
        probes:
          .: rttMs error accepted
          outcome: =ok =refused =timeout =reset =unreachable =tls =http-status =slow
      found:
        .: system errors
        members: id otherId name address
      answers:
        .: rttMs error accepted pool address endpoint ageMs status isRenewed isPaused body
        outcome: =ok =refused =timeout =reset =unreachable =tls =http-status
        hold:
          .: remainingMs
          reason: =overdue =busy =refused =absent =too-large =login =ban
        countedBy: =ssh =mysql
        expiries: server client
    response:
      .: version assignment diagnosed resized
      ticket: boot at
      reread: pool address endpoint isRenewed endsWait
  get /api/embeds:
    response:
      embeds:
        .: id cluster node query dashboard variables outdatedVariables range at createdAt expiresAt isExpired lastUsedAt
        panel: =overview =status =uptime =incidents =cluster =topology =suspicion =leader =alerts =chart =timeline =fleet =services =risks
          =dashboard
  post /api/embeds:
    query: lang
    request:
      .: cluster node query dashboard variables title range refresh at days tz
      panel: =overview =status =uptime =incidents =cluster =topology =suspicion =leader =alerts =chart =timeline =fleet =services =risks
        =dashboard
      unit: =seconds =milliseconds =bytes =ratio =percent
      theme: =light =dark =auto
      lang: =en =zh
      background: =transparent
      header: =none
    response: id path
  get /api/embeds/preview:
    query: panel lang at cluster node query title unit range dashboard variables tile brief
    response: &a76
      .: at past rangeMs scope criticalIds uptime leaderChanges total hasTooManyAlerts query title stepMs instants units warnings name healthy
      panel: =overview =status =uptime =incidents =cluster =topology =suspicion =leader =alerts =chart =timeline =fleet =services =risks
        =dashboard =tile =brief-overview
      isolated: code params text
      titles: cluster node host exporter
      headline:
        .: names within
        mark: =healthy =degraded =at-risk =lost =unknown =up =suspect =down =recovering =cut-off =maintenance =critical =warning =pending
          =suppressed =risk
        title: code params text
        cause: code params text
        level: =healthy =degraded =at-risk =lost =unknown
      kinds:
        clusters: healthy total
        checks: healthy total
      counts: up suspect down unknown recovering maintenance ongoing total critical warning pending suppressed firing hosts workloads degraded
        calls failing open accepted
      clusters:
        .: id name title system at readingAgeMs writeMs dependsOn isPartlyLost uptime observedMs
        protocol: =raft =paxos =zab =multi-raft =lease =primary-backup =virtual-synchrony =gossip =none
        verdict: *a13
        leader: *a64
        quorum: *a65
        summary: *a15
        level: =healthy =degraded =at-risk =lost =unknown
        maintenance: =partial =down
        strip: *a66
        outages: from to isPartial
      incidents:
        .: since endedAt isUnmonitored clusters
        severity: =critical =warning
      cluster: *a67
      nodes: *a68
      node:
        suspicion: *a69
        certainty: *a63
        history: at phi
      lanes: *a70
      rows:
        .: id rule count isCountCut since name leader
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
        where: place names count
        periods: from to value
        level: =healthy =degraded =at-risk =lost =unknown
        quorum:
          .: voters
          margin: optimistic pessimistic
        cells:
          .: count
          mark: =down =cut-off =suspect =recovering =degraded =unknown =maintenance =leader =up
        strip: *a66
      alerts:
        .: id rule labels since value limit subject
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
        periods: from to value
      unit: =seconds =milliseconds =bytes =ratio =percent
      series: labels values
      histograms: metric values histograms
      columns: name isDown
      workloads: *a71
      calls: *a72
      risks:
        .: id kind usedShare
        severity: =critical =warning =info
        title: code params text
      panels: &a75
        .: title width text description cluster fields range shift maxPoints isCollapsed
        kind: =lines =stacked =value =gauge =bars =pie =table =states =heat =logs =quorum =leader =topology =alerts =uptime =text =section
          =unsupported
        place: x w h
        queries:
          .: expr legend ref isInstant minStep
          language: =logql
          format: =table =heatmap
        unit: =seconds =milliseconds =bytes =ratio =percent
        style: &a73
          .: name unit prefix suffix decimals min max noValue isRelative isColoured stackGroup isMirrored isOnRight isLogarithmic axisLabel isDashed
            isHidden
          mappings:
            .: value text from to pattern
            by: =value =range =pattern
            tone: =ok =warning =critical =neutral
          thresholds:
            .: from
            tone: =ok =warning =critical =neutral
          scale: =ok =warning =critical =neutral
          stack: =none =normal =percent
        overrides:
          .: values
          by: =name =otherName =pattern =query =type
          style: *a73
        transformations:
          id: =merge =seriesToRows =joinByField =organize =filterFieldsByName =filterByRefId =renameByRegex =sortBy =limit =labelsToFields
            =convertFieldType =reduce =groupBy =calculateField =filterByValue
          options:
            .: byField excludeByName includeByName indexByName renameByName byVariable regex renamePattern limitField keepLabels valueLabel
              labelsToFields includeTimeField alias replaceFields
            reducers: =lastNotNull =last =firstNotNull =first =mean =median =min =max =sum =count =distinctCount =range =diff =delta
            mode: =outer =outerTabular =inner =columns =seriesToRows =reduceFields =binary =reduceRow
            orderByMode: =manual
            include: names pattern
            exclude: names pattern
            sort: field desc
            fields:
              operation: =groupby =aggregate
              aggregations: =lastNotNull =last =firstNotNull =first =mean =median =min =max =sum =count =distinctCount =range =diff =delta
            conversions:
              .: targetField
              destinationType: =number =string
            binary:
              .: reducer
              left: &a74
                .: fixed
                matcher:
                  .: options
                  id: =byName
              operator: =+ =- =* =/
              right: *a74
            reduce:
              .: include
              reducer: =lastNotNull =last =firstNotNull =first =mean =median =min =max =sum =count =distinctCount =range =diff =delta
            type: =include =exclude
            match: =any =all
            filters:
              .: fieldName
              config:
                id: =greater =greaterOrEqual =lower =lowerOrEqual =equal =notEqual =isNull =isNotNull =regex
                options: value
        reducer: =lastNotNull =last =firstNotNull =first =mean =median =min =max =sum =count =distinctCount =range =diff =delta =all
        shows: =name =both
        summaries: =lastNotNull =last =firstNotNull =first =mean =median =min =max =sum =count =distinctCount =range =diff =delta
        sort: column isDescending
        repeat: variable perRow
        gaps:
          .: detail hidesData
          what: =type =source =query =transformation =option =unit =variable =limit
      choices:
        .: isAll allValue isPattern
        options: value text
      shown: *a75
      questions:
        .: expr isInstant from to stepMs limit
        language: =logql
      results: data warnings error
  delete /api/embeds/{embed}: ""
  get /api/embed-sites:
    response:
      .: fromFile
      sites: id origin
  post /api/embed-sites:
    query: lang
    request: origin
    response: id origin
  delete /api/embed-sites/{site}: ""
  get /embed/{panel}/data:
    query: token lang at cluster node query title unit range dashboard variables tile brief
    response: *a76
  get /embed/{panel}/image:
    query: token lang at cluster node query title unit range dashboard variables tile theme tz background header width
  get /embed/cluster/badge:
    query: token lang at cluster node query title unit range dashboard variables tile
  get /api/status-pages:
    response:
      pages: &a77
        .: slug title description isPublished days showsLostRedundancy logo id version changedAt
        links: text url
        components: cluster name followsTitle group
  post /api/status-pages: &a78
    request:
      .: slug title description isPublished days showsLostRedundancy logo
      links: text url
      components: cluster name followsTitle group
    response: *a77
  put /api/status-pages/{page}: *a78
  delete /api/status-pages/{page}: ""
  get /api/status-pages/{page}/preview: &a82
    query: lang
  get /api/status-notices:
    response:
      notices: &a80
        .: page title clusters incident id version changedAt
        window: startsAt endsAt
        updates: &a79
          .: text at
          state: =investigating =identified =monitoring =resolved =scheduled =completed =canceled
  post /api/status-notices: &a81
    request:
      .: page title clusters incident
      window: startsAt endsAt
      updates: *a79
    response: *a80
  put /api/status-notices/{notice}: *a81
  delete /api/status-notices/{notice}: ""
  post /api/status-notices/{notice}/updates:
    request:
      .: text
      state: =investigating =identified =monitoring =resolved =scheduled =completed =canceled
    response: *a80
  get /status/{slug}:
    query: lang theme
  get /status/{slug}/data:
    response:
      .: title description
      links: text url
      state: =outage =unknown =degraded =maintenance =operational =incident
      components:
        .: name group isPartial uptimePercent
        state: =outage =unknown =degraded =maintenance =operational
        days: date uptimePercent
      outages: component from to isPartial
      notices:
        .: id title changedAt components
        window: startsAt endsAt
        updates: *a79
        phase: =current =upcoming =past
  get /status/{slug}/feed: *a82
  get /api/sites:
    query: lang q limit cursor
    response:
      .: found next
      counts:
        .: incidents plannedSites
        clusters: lost at-risk degraded unknown healthy
        nodes: down suspect recovering unknown up
        maintenance: &a83
          clusters: lost at-risk degraded unknown healthy
          nodes: down suspect recovering unknown up
        alerts: critical warning pending suppressed
        sites: lost at-risk degraded unknown healthy
      worst: &a85
        .: name isPlanned ageMs url version
        state: =current =silent =stalled =duplicated =awaited =new
        level: =healthy =degraded =at-risk =lost =unknown
        counts: &a87
          .: incidents
          clusters: lost at-risk degraded unknown healthy
          nodes: down suspect recovering unknown up
          maintenance: *a83
          alerts: critical warning pending suppressed
        clusters: &a88
          .: site id name text ageMs url isPlanned
          level: =healthy =degraded =at-risk =lost =unknown
      alerts: &a84
        .: site id name text ageMs url
        severity: =critical =warning =info
      incidents: *a84
      sites: *a85
      hub: url site ageMs error
  post /api/sites: *a86
  get /api/sites/{name}:
    query: lang
    response:
      .: name isPlanned ageMs url version
      state: =current =silent =stalled =duplicated =awaited =new
      level: =healthy =degraded =at-risk =lost =unknown
      counts: *a87
      clusters: *a88
      alerts: *a84
      incidents: *a84
      omitted: clusters alerts incidents
  delete /api/sites/{name}: ""
  post /api/sites/{name}/token: *a89
  post /api/site-reports:
    request:
      .: instance sequence digest
      summary:
        .: version url
        counts:
          .: clusters incidents
          nodes: down suspect recovering unknown up
          maintenance: *a83
          alerts: critical warning pending suppressed
        clusters:
          .: id name ageMs isPlanned
          text: en zh
          level: =healthy =degraded =at-risk =lost =unknown
        alerts: &a90
          .: id name ageMs
          text: en zh
          severity: =critical =warning =info
        incidents: *a90
    response: site needsSummary
  get /api/dashboards:
    response:
      dashboards: id version changedAt name panels
  post /api/dashboards: &a93
    request:
      .: name missing differences
      panels: *a75
      variables: &a91
        .: name label options hasAll value preferred query regex texts allValue isMulti isHidden isText isPattern
        from: label selector
        language: =logql
        order: =ascending =descending
        auto: steps minMs
    response: &a92
      .: id version changedAt name
      panels: *a75
      variables: *a91
  post /api/dashboards/grafana:
    query: replace
    response:
      .: id version changedAt name
      panels: *a75
      variables: *a91
      missing:
        .: detail hidesData panel message
        what: =type =source =query =transformation =option =unit =variable =limit
      differences:
        .: message
        what: =tabs =tables =last =gradients =colours =lines =gaps =sparklines =links =time =style
  get /api/dashboards/{dashboard}:
    response: *a92
  put /api/dashboards/{dashboard}: *a93
  delete /api/dashboards/{dashboard}: ""
  get /api/session:
    response:
      .: accounts isExposed
      user:
        .: id name editorOf isExternal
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
      users: &a94
        .: id name editorOf createdAt lastSeenAt hasPassword isExternal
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
    response: *a94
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
  get /api/passkeys:
    response:
      passkeys: id browser createdAt
  post /api/passkeys:
    request:
      .: id rawId
      type: =public-key
      response: clientDataJSON attestationObject
  post /api/passkeys/options: &a95
    response: options
  delete /api/passkeys/{passkey}: ""
  post /api/session/passkey/options: *a95
  post /api/session/passkey:
    request:
      .: id rawId
      type: =public-key
      response: clientDataJSON authenticatorData signature
  get /metrics: ""
  get /-/healthy: ""
  get /-/ready: ""
  delete /api/troubles/{trouble}: ""
  post /api/clock/confirm: ""
  post /-/reload: ""
  get /config/v1/rules: ""
  get /config/v1/rules/{namespace}: ""
  post /config/v1/rules/{namespace}: &a96
    response:
      status: =success
  delete /config/v1/rules/{namespace}: *a96
  get /config/v1/rules/{namespace}/{group}: ""
  delete /config/v1/rules/{namespace}/{group}: *a96
  get /api/v1/query_exemplars:
    query: query start end
    response: &a97
      .: warnings infos
      status: =success
      data:
        .: seriesLabels
        exemplars: labels value timestamp
  post /api/v1/query_exemplars:
    query: query start end
    request: query start end
    response: *a97
  get /api/v1/query:
    query: query limit time source lookback_delta timeout stats
    response: &a98
      .: warnings infos
      status: =success
      data:
        stats:
          .: timings
          samples: totalQueryableSamplesPerStep totalQueryableSamples samplesReadPerStep samplesRead seriesTouched peakSamples
        resultType: =vector =matrix =scalar =string
        result: metric value histogram values histograms
  post /api/v1/query:
    query: query limit time source lookback_delta timeout stats
    request: query limit time source lookback_delta timeout stats
    response: *a98
  get /api/v1/query_range:
    query: query limit start end step source lookback_delta timeout stats
    response: *a98
  post /api/v1/query_range:
    query: query limit start end step source lookback_delta timeout stats
    request: query limit start end step source lookback_delta timeout stats
    response: *a98
  get /api/v1/format_query: &a100
    query: query
    response: &a99
      .: data warnings infos
      status: =success
  post /api/v1/format_query: &a101
    query: query
    request: query
    response: *a99
  get /api/v1/parse_query: *a100
  post /api/v1/parse_query: *a101
  get /api/v1/series: &a102
    query: limit source start end match[]
    response: *a99
  post /api/v1/series: &a103
    query: limit source start end match[]
    request: limit source start end match[]
    response: *a99
  get /api/v1/labels: *a102
  post /api/v1/labels: *a103
  get /api/v1/label/{name}/values: *a102
  get /federate:
    query: match[]
  get /api/v1/search/metric_names:
    query: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
      include_metadata
  post /api/v1/search/metric_names:
    query: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
      include_metadata
    request: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
      include_metadata
  get /api/v1/search/label_names:
    query: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
  post /api/v1/search/label_names:
    query: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
    request: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size
  get /api/v1/search/label_values:
    query: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size label
  post /api/v1/search/label_values:
    query: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size label
    request: source start end match[] search[] fuzz_threshold fuzz_alg case_sensitive include_score sort_by sort_dir limit batch_size label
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
    response: &a105
      .: warnings infos
      status: =success
      data: yaml
  get /api/v1/status/flags: &a104
    response: *a99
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
  get /api/v1/features: *a104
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
    response: *a105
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
    response: &a106
      .: warnings infos
      status: =success
      data: name
  put /api/v1/admin/tsdb/snapshot:
    query: skip_head
    response: *a106
  post /api/v1/write: ""
  post /api/v1/read: ""
  post /api/v1/otlp/v1/metrics: ""
  post /v1/metrics: ""
  post /v1/traces: ""
  post /api/v2/spans: ""
  get /api/v2/spans: &a107
    query: serviceName
  post /api/v1/spans: ""
  post /v1/logs: ""
  post /otlp/v1/logs: ""
  post /loki/api/v1/push: ""
  post /api/prom/push: ""
  post /api/ingest/logs: ""
  get /api/v2/services: ""
  get /api/v2/remoteServices: *a107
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
    response: &a108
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
    response: *a108
  delete /api/v2/silence/{silence}: ""
  get /api/v2/alerts:
    query: active silenced inhibited unprocessed filter receiver
    response: &a109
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
      alerts: *a109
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
  get /loki/api/v1/index/stats: &a112
    query: start end since query
  post /loki/api/v1/index/stats:
    query: start end since query
    request: start end since query
  get /loki/api/v1/index/volume: &a110
    query: query start end since limit step targetLabels
  post /loki/api/v1/index/volume: &a111
    query: query start end since limit step targetLabels
    request: query start end since limit step targetLabels
  get /loki/api/v1/index/volume_range: *a110
  post /loki/api/v1/index/volume_range: *a111
  get /loki/api/v1/labels: *a112
  get /loki/api/v1/label: *a112
  get /loki/api/v1/label/{name}/values: *a112
  get /loki/api/v1/patterns:
    query: query start end since step
  get /api/logs/stream:
    query: query
  get /login/oidc:
    query: to moved
  get /login/callback: ""
  post /api/backup: ""
  put /api/restore/file:
    query: offset
  post /api/restore:
    request: bytes
  get /api/imports/{source}:
    response:
      .: retentionMs
      copied: fromMs toMs
  put /api/imports/{source}:
    request:
      copied: fromMs toMs
  put /api/imported-samples:
    query: recent
    response: stored known recent deleted invalid
  get /api/v1/openapi.yaml: ""
  get /api/openapi.json: ""
stream:
  snapshot:
    .: at
    status: *a113
    naming: &a116
      titles: cluster node host exporter
      checks: node url
    clusters: *a114
    cluster: *a67
    node: *a115
    nodes: *a68
  delta:
    .: at n silenceLimits removed removedClusters gone
    status: *a113
    naming: *a116
    clusters: *a114
    cluster: *a67
    node: *a115
    nodes: *a68
