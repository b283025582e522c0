metrics: quorate_detector_evaluations quorate_loop_delay_p99_seconds quorate_main_nodejs_active_handles
  quorate_main_nodejs_active_handles_total quorate_main_nodejs_active_requests quorate_main_nodejs_active_requests_total
  quorate_main_nodejs_active_resources quorate_main_nodejs_active_resources_total quorate_main_nodejs_eventloop_lag_max_seconds
  quorate_main_nodejs_eventloop_lag_mean_seconds quorate_main_nodejs_eventloop_lag_min_seconds quorate_main_nodejs_eventloop_lag_p50_seconds
  quorate_main_nodejs_eventloop_lag_p90_seconds quorate_main_nodejs_eventloop_lag_p99_seconds quorate_main_nodejs_eventloop_lag_seconds
  quorate_main_nodejs_eventloop_lag_stddev_seconds quorate_main_nodejs_external_memory_bytes quorate_main_nodejs_gc_duration_seconds
  quorate_main_nodejs_heap_size_total_bytes quorate_main_nodejs_heap_size_used_bytes quorate_main_nodejs_heap_space_size_available_bytes
  quorate_main_nodejs_heap_space_size_total_bytes quorate_main_nodejs_heap_space_size_used_bytes quorate_main_nodejs_version_info
  quorate_main_process_cpu_seconds_total quorate_main_process_cpu_system_seconds_total quorate_main_process_cpu_user_seconds_total
  quorate_main_process_heap_bytes quorate_main_process_max_fds quorate_main_process_open_fds quorate_main_process_resident_memory_bytes
  quorate_main_process_start_time_seconds quorate_main_process_virtual_memory_bytes quorate_monitor_stall_seconds quorate_nodes
  quorate_outbox_dropped quorate_outbox_events quorate_probe_rtt_seconds quorate_probes_late quorate_probes_skipped quorate_probes_total
  quorate_queries quorate_rpc_seconds quorate_rule_group_last_duration_seconds quorate_rule_group_last_evaluation_timestamp_seconds
  quorate_rule_group_last_failed_rules quorate_samples_scraped_total quorate_scrape_late_total quorate_scrape_skipped_total
  quorate_scrapes_failed_total quorate_scrapes_total quorate_series quorate_store_commit_seconds quorate_thread_restarts_total
labels of series:
  quorate_node_down_limit_phi: host node zone
  quorate_node_state: host node state zone
  quorate_cluster_has_leader: cluster
  quorate_cluster_contested: cluster
  quorate_cluster_leader_info: cluster node
  quorate_cluster_term: cluster
  quorate_cluster_leader_changes_total: cluster
  quorate_cluster_commit_index: cluster
  quorate_cluster_peer_rtt_seconds: cluster
  quorate_cluster_quorum_margin: cluster view
  quorate_member_heard_by: cluster node
  quorate_member_unheard_by: cluster node
  quorate_member_info: cluster membership node
  quorate_member_role: cluster node role
  quorate_member_applied_lag: cluster node
  quorate_member_commit_index: cluster node
  quorate_member_applied_index: cluster node
  quorate_node_suspicion_phi: host monitor node zone
  quorate_node_silent_seconds: host monitor node zone
  quorate_probe_success: host monitor node zone
  quorate_probe_duration_seconds: host monitor node zone
  quorate_node_time_to_down_seconds: host node zone
commands:
  .: check-config check-rules serve status test-rules version
  demo: fault heal list
flags: --config --data --demo --insecure --listen --url
pages: / /[...missing] /alerts /clusters /clusters/[cluster] /embed/[panel] /nodes /nodes/[node] /rules /rules/[rule] /settings
  /settings/notifications /settings/targets /topology
alerts: LeaderChurn LeaderContested MonitorDegraded NoLeader NodeDown NodeSuspect QuorumAtRisk QuorumLost ScrapeFailing
series: quorate_cluster_commit_index quorate_cluster_contested quorate_cluster_has_leader quorate_cluster_leader_changes_total
  quorate_cluster_leader_info quorate_cluster_peer_rtt_seconds quorate_cluster_quorum_margin quorate_cluster_term
  quorate_detector_evaluations quorate_loop_delay_p99_seconds quorate_member_applied_index quorate_member_applied_lag
  quorate_member_commit_index quorate_member_heard_by quorate_member_info quorate_member_role quorate_member_unheard_by
  quorate_monitor_stall_seconds quorate_monitor_stall_seconds_total quorate_node_down_limit_phi quorate_node_silent_seconds
  quorate_node_state quorate_node_suspicion_phi quorate_node_time_to_down_seconds quorate_nodes quorate_outbox_dropped quorate_outbox_events
  quorate_probe_duration_seconds quorate_probe_rtt_seconds quorate_probe_success quorate_probes_late quorate_probes_skipped
  quorate_probes_total quorate_queries quorate_rpc_seconds quorate_rule_group_last_duration_seconds
  quorate_rule_group_last_evaluation_timestamp_seconds quorate_rule_group_last_failed_rules quorate_samples_scraped_total
  quorate_scrape_late_total quorate_scrape_skipped_total quorate_scrapes_failed_total quorate_scrapes_total quorate_series
  quorate_store_commit_seconds quorate_thread_restarts_total
webhook:
  .: receiver status groupLabels externalURL version groupKey truncatedAlerts
  alerts:
    .: status startsAt endsAt generatorURL fingerprint
    labels: node zone host state severity alertname
    annotations: summary description
  commonLabels: alertname host node severity state zone
  commonAnnotations: description summary
configuration:
  .: rule_files scrape_config_files alerting remote_write remote_read tracing otlp runtime
  global: scrape_interval scrape_timeout evaluation_interval external_labels query_log_file scrape_failure_log_file rule_query_offset
    body_size_limit sample_limit label_limit label_name_length_limit label_value_length_limit target_limit keep_dropped_targets
    scrape_protocols metric_name_validation_scheme metric_name_escaping_scheme scrape_native_histograms convert_classic_histograms_to_nhcb
    always_scrape_classic_histograms extra_scrape_metrics
  scrape_configs:
    .: job_name scrape_interval scrape_timeout metrics_path params honor_labels enable_compression body_size_limit sample_limit label_limit
      label_name_length_limit label_value_length_limit scrape_protocols honor_timestamps track_timestamps_staleness oauth2 follow_redirects
      enable_http2 proxy_url no_proxy proxy_from_environment proxy_connect_header http_headers relabel_configs metric_relabel_configs
      target_limit keep_dropped_targets scrape_failure_log_file metric_name_validation_scheme metric_name_escaping_scheme
      scrape_native_histograms native_histogram_bucket_limit native_histogram_min_bucket_factor convert_classic_histograms_to_nhcb
      always_scrape_classic_histograms extra_scrape_metrics scrape_fallback_protocol azure_sd_configs consul_sd_configs
      digitalocean_sd_configs docker_sd_configs dockerswarm_sd_configs dns_sd_configs ec2_sd_configs eureka_sd_configs gce_sd_configs
      hetzner_sd_configs http_sd_configs ionos_sd_configs kubernetes_sd_configs kuma_sd_configs lightsail_sd_configs linode_sd_configs
      marathon_sd_configs nerve_sd_configs nomad_sd_configs openstack_sd_configs ovhcloud_sd_configs puppetdb_sd_configs scaleway_sd_configs
      serverset_sd_configs stackit_sd_configs triton_sd_configs uyuni_sd_configs vultr_sd_configs
    scheme: =http =https
    fallback_scrape_protocol: =PrometheusText0.0.4 =PrometheusText1.0.0 =OpenMetricsText0.0.1 =OpenMetricsText1.0.0 =PrometheusProto
    static_configs: targets labels
    file_sd_configs: files refresh_interval
    basic_auth: username username_file password password_file
    authorization: type credentials credentials_file
    tls_config: &a1
      .: ca ca_file cert cert_file key key_file server_name insecure_skip_verify
      min_version: =TLS10 =TLS11 =TLS12 =TLS13
      max_version: =TLS10 =TLS11 =TLS12 =TLS13
  clusters:
    .: name election_timeout seeds
    system: =auto =etcd =raft =paxos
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
    push: interval closed
    static_configs: targets labels
    file_sd_configs: files refresh_interval
  detection:
    .: budget suspect_at max_silence tolerate
    preset: =q-phi =phi-normal
  storage:
    .: path tsdb exemplars
    retention: time
  embed: allowed_origins
  notify:
    .: global templates inhibit_rules mute_time_intervals time_intervals
    route: receiver matchers match match_re group_by group_wait group_interval repeat_interval continue mute_time_intervals
      active_time_intervals routes
    receivers:
      .: name discord_configs email_configs incidentio_configs jira_configs mattermost_configs msteams_configs msteamsv2_configs opsgenie_configs
        pagerduty_configs pushover_configs rocketchat_configs slack_configs sns_configs telegram_configs victorops_configs webex_configs
        wechat_configs
      webhook_configs:
        .: url send_resolved max_alerts timeout
        http_config:
          .: bearer_token oauth2 tls_config proxy_url no_proxy proxy_from_environment proxy_connect_header follow_redirects enable_http2 http_headers
          authorization: type credentials credentials_file
          basic_auth: username password username_file password_file
  self: external_url name
errors: code message field line column
routes:
  get /api/status:
    query: lang at
    response: &a27
      .: at ready demo configured version
      waitingFor: what done total
      threads: name alive restarts loopDelayP99Ms
      config:
        .: loadedAt file warnings
        error: code params text
      monitor:
        .: name degraded stallSeconds
        reasons: code params text
      scrapers: total late
      disk: freeBytes behindMs error
      embed: allowedOrigins externalUrl
  get /api/clusters:
    query: lang at
    response:
      .: at
      clusters: &a21
        .: id name system at readingAgeMs
        protocol: =raft =paxos =zab =multi-raft =lease =primary-backup =virtual-synchrony =gossip =none
        verdict: &a2
          .: since
          level: =healthy =degraded =at-risk =lost =unknown
          sentence: code params text
          why: code params text
        leader:
          .: node since
          state: =one =none =contested =unknown
          term: &a3
            .: text major minor
            kind: =term =epoch =ballot =timeline =view
        quorum:
          .: voters needs
          rule: =majority =weighted =hierarchical =flexible =min-isr
          alive: optimistic pessimistic
          margin: optimistic pessimistic
        summary: &a4
          voters:
            .: node
            state: =unknown =up =suspect =down =recovering
          nodes: up suspect down unknown recovering maintenance
          strongest: node fused downLimit spark
          firing: critical warning pending suppressed
          strip:
            .: from to
            level: =healthy =degraded =at-risk =lost =unknown
  get /api/clusters/{cluster}:
    query: lang at
    response: &a22
      .: id name system at readingAgeMs groups
      protocol: =raft =paxos =zab =multi-raft =lease =primary-backup =virtual-synchrony =gossip =none
      verdict: *a2
      leader:
        .: node since
        state: =one =none =contested =unknown
        term: *a3
        claims:
          .: node valid
          term: *a3
          why: code params text
        statements:
          .: node leader observedAt
          term: *a3
      quorum:
        .: voters needs
        rule: =majority =weighted =hierarchical =flexible =min-isr
        alive: optimistic pessimistic
        margin: optimistic pessimistic
        zones: zone losesQuorum
      summary: *a4
      commit: index advancing advancedAt
      headings:
        consistency: &a5
          .: value unit
          sentence: code params text
        faultTolerance: *a5
        scalability: *a5
        performance: *a5
      members:
        .: node aliases nativeRole leader agrees commitIndex appliedIndex lastIndex lag observedAt lastKnownIndex readError fused
        membership: =voter =learner =observer =witness
        role: =leader =follower =candidate =learner =observer =peer =unknown
        term: *a3
        performance: fsyncP99Ms backendCommitP99Ms pending proposalsFailed leaderChanges health
        state: =unknown =up =suspect =down =recovering
      peers:
        .: from to up rttMs lastHeardMs observedAt source
        by: =member =monitor
      cuts:
        .: from to
        by: =member =monitor
  get /api/nodes:
    query: lang at limit cursor cluster state zone q sort
    response:
      .: at next
      counts: up suspect down unknown recovering maintenance
      nodes: &a23
        .: id name labels at since fused downLimit silentSince
        clusters: &a6
          .: id
          membership: =voter =learner =observer =witness
          role: =leader =follower =candidate =learner =observer =peer =unknown
        state: =unknown =up =suspect =down =recovering
        flags: =restarted =degraded =withheld =maintenance =flapping
  get /api/nodes/{node}:
    query: lang at
    response: &a28
      .: id name labels at since fused downLimit silentSince
      clusters: *a6
      state: =unknown =up =suspect =down =recovering
      flags: =restarted =degraded =withheld =maintenance =flapping
      certainty: &a25
        .: confidence
        kind: =certain =inferred
      suspicion: &a24
        .: phi fused suspectLimit downLimit silentMs timeToSuspectMs timeToDownMs maxSilenceMs detector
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
  get /api/events:
    query: lang limit cursor at from to kind cluster node order
    response:
      .: next
      events:
        .: id key at monitor actor cluster node detail
        kind: =cluster.level =member.statement =member.unreadable =member.readable =link.cut =link.healed =commit.stalled =commit.resumed =node.flag
          =node.suspect =node.down =node.recovering =node.up =node.cleared =node.restarted =node.flapping =node.added =node.removed
          =role.changed =member.added =member.removed =member.promoted =leader.lost =leader.elected =leader.contested =term.regressed
          =margin.changed =quorum.at-risk =quorum.lost =quorum.restored =scrape.failed =scrape.recovered =config.loaded =config.rejected
          =monitor.started =monitor.stall =monitor.suspended =monitor.clock-jump =monitor.degraded =monitor.thread-restarted =alert.pending
          =alert.firing =alert.resolved =alert.suppressed =rule.changed =rule.failed =rule.recovered =channel.changed =target.changed
          =notification.sent =notification.failed =deploy =annotation =fault.injected =fault.healed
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
      .: truncated
      lanes: &a26
        .: subject
        kind: =level =state =role =alert
        segments: from to value detail
  get /api/targets:
    query: at
    response:
      targets: &a7
        .: address path name id addedAt actor targetCount
        kind: =etcd =raft =paxos =prometheus =exporter =heartbeat =tcp
        scheme: =http =https
  post /api/targets:
    request:
      .: address path name
      kind: =etcd =raft =paxos =prometheus =exporter =heartbeat =tcp
      scheme: =http =https
    response: *a7
  post /api/targets/look:
    request: url
    response:
      .: address error elapsedMs
      scheme: =http =https
      found:
        .: path what
        kind: =etcd =raft =paxos =prometheus =exporter =heartbeat =tcp
        members: node address
  delete /api/targets/{target}: ""
  get /api/stream:
    query: lang scope lastEventId
  post /api/heartbeats:
    request: node incarnation seq sentAt intervalMs labels
    response:
      .: accepted
      rejected: index code message
  post /api/heartbeats/{node}:
    request: incarnation seq sentAt intervalMs labels
  get /api/heartbeat-targets:
    query: at
    response:
      .: at
      targets:
        .: node job url intervalMs lastError lastAt rttMs
        kind: =http =tcp =push =status
        state: =unknown =up =suspect =down =recovering
        lastOutcome: =ok =refused =timeout =reset =unreachable =tls =http-status =slow
  get /api/demo: &a8
    response:
      groups:
        .: id
        members: node pid address alive
      services: node pid address alive
      faults:
        .: node peer value id at
        kind: =kill =stop =continue =restart =slow =partition =drop =skew =disk-full
        direction: =both =to =from
  post /api/demo: *a8
  post /api/demo/faults:
    request:
      .: node peer value
      kind: =kill =stop =continue =restart =slow =partition =drop =skew =disk-full
      direction: =both =to =from
    response: id
  delete /api/demo/faults: ""
  delete /api/demo/faults/{fault}: ""
  get /api/v1/targets:
    query: at
    response:
      status: =success
      data:
        .: droppedTargetCounts
        activeTargets:
          .: discoveredLabels labels scrapePool scrapeUrl globalUrl lastError lastScrape lastScrapeDuration lastScrapeSamples scrapeInterval
            scrapeTimeout
          health: =up =down =unknown
        droppedTargets: discoveredLabels
  get /api/alerts:
    query: lang at state cluster limit cursor
    response:
      .: at next
      counts: critical warning pending suppressed resolved
      alerts:
        .: id ruleId rule labels annotations cluster node since firedAt resolvedAt value limit forMs incident fired24h
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
        explain: code params text
        notification:
          .: receiver at error
          state: =sent =failed =waiting
  get /api/rules:
    query: at
    response:
      .: at problems
      groups:
        .: name file intervalMs limit queryOffsetMs labels version
        source: =ui =file =ready
        evaluation: at durationMs failed
        rules: &a9
          .: group name expr forMs keepFiringForMs labels annotations enabled tests id file version error evaluatedAt evaluationMs changedAt actor
          kind: =alert =record
          source: =ui =file =ready
          health: =ok =err =unknown
          alerts: pending firing
          settings: intervalMs limit queryOffsetMs labels
  post /api/rules: &a10
    request: &a11
      .: group name expr forMs keepFiringForMs labels annotations enabled tests
      kind: =alert =record
    response: *a9
  get /api/rules/{rule}:
    query: at
    response: *a9
  put /api/rules/{rule}: *a10
  delete /api/rules/{rule}: ""
  post /api/rules/{rule}/enabled:
    request: enabled
    response: *a9
  get /api/rules/{rule}/versions:
    query: at
    response:
      versions:
        .: version at actor yaml
        change: =created =edited =enabled =disabled =deleted =restored
        rule: *a11
  post /api/rules/{rule}/restore:
    request: version
    response: *a9
  get /api/rules/{rule}/yaml:
    query: at
    response: yaml
  get /api/rules/groups/{group}:
    response: intervalMs limit queryOffsetMs labels name version
  put /api/rules/groups/{group}:
    request: intervalMs limit queryOffsetMs labels
    response: intervalMs limit queryOffsetMs labels name version
  get /api/rules/groups/{group}/versions:
    query: at
    response:
      versions:
        .: version at actor yaml
        change: =created =edited =enabled =disabled =deleted =restored
        settings: intervalMs limit queryOffsetMs labels
  post /api/rules/groups/{group}/restore:
    request: version
    response: intervalMs limit queryOffsetMs labels name version
  post /api/rules/yaml:
    request: yaml
    response:
      rules: *a9
  post /api/rules/render:
    request: *a11
    response: yaml
  post /api/rules/test:
    request:
      .: group name expr forMs keepFiringForMs labels annotations enabled tests id
      kind: =alert =record
    response:
      tests:
        .: name
        failures:
          .: subject atMs expected got error
          what: =alert =expr =rule
  post /api/rules/preview:
    request:
      .: name expr forMs keepFiringForMs labels from to stepMs
      kind: =alert =record
    response:
      .: at elapsedMs seriesRead bandCount fired warnings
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
  get /api/channels:
    query: at
    response:
      channels: &a12
        .: name url matchers groupBy groupWaitMs groupIntervalMs repeatIntervalMs sendResolved id version waiting
        kind: =webhook
        source: =ui =file
        last: at ok error
  post /api/channels: &a13
    request: &a14
      .: name url matchers groupBy groupWaitMs groupIntervalMs repeatIntervalMs sendResolved
      kind: =webhook
    response: *a12
  put /api/channels/{channel}: *a13
  delete /api/channels/{channel}: ""
  post /api/channels/{channel}/test:
    response: ok status error elapsedMs
  post /api/channels/test:
    request: *a14
    response: ok status error elapsedMs
  get /api/v1/rules:
    query: type rule_name[] rule_group[] file[] match[] exclude_alerts group_limit group_next_token
    response:
      status: =success
      data:
        .: groupNextToken
        groups: name file
  get /api/v1/alerts:
    response:
      status: =success
      data:
        alerts: labels annotations state activeAt value
  get /api/v1/alertmanagers:
    response:
      status: =success
      data: activeAlertmanagers droppedAlertmanagers
  get /api/v1/query:
    query: query timeout stats lookback_delta limit time
    response: &a15
      .: warnings infos
      status: =success
      data:
        stats:
          .: timings
          samples: totalQueryableSamplesPerStep totalQueryableSamples peakSamples
        resultType: =vector =matrix =scalar =string
        result: metric value values
  post /api/v1/query:
    query: query timeout stats lookback_delta limit time
    request: query timeout stats lookback_delta limit time
    response: *a15
  get /api/v1/query_range:
    query: query timeout stats lookback_delta limit start end step
    response: *a15
  post /api/v1/query_range:
    query: query timeout stats lookback_delta limit start end step
    request: query timeout stats lookback_delta limit start end step
    response: *a15
  get /api/v1/format_query: &a17
    query: query
    response: &a16
      .: data warnings infos
      status: =success
  post /api/v1/format_query: &a18
    query: query
    request: query
    response: *a16
  get /api/v1/parse_query: *a17
  post /api/v1/parse_query: *a18
  get /api/v1/series: &a19
    query: match[] start end limit
    response: *a16
  post /api/v1/series: &a20
    query: match[] start end limit
    request: match[] start end limit
    response: *a16
  get /api/v1/labels: *a19
  post /api/v1/labels: *a20
  get /api/v1/label/{name}/values: *a19
  get /api/v1/metadata:
    query: metric limit limit_per_metric
    response:
      .: warnings infos
      status: =success
      data: type help unit
  get /api/v1/status/buildinfo:
    response:
      .: warnings infos
      status: =success
      data: version revision branch buildUser buildDate goVersion
  get /federate:
    query: match[]
  get /embed/{panel}/data:
    query: lang at cluster node query range
    response:
      .: at past rangeMs query stepMs instants total warnings
      panel: =overview =cluster =topology =suspicion =leader =alerts =chart
      counts: up suspect down unknown recovering maintenance critical warning pending suppressed
      clusters: *a21
      cluster: *a22
      nodes: *a23
      node:
        suspicion: *a24
        certainty: *a25
        history: at phi
      lanes: *a26
      alerts:
        .: id rule labels since value limit
        severity: =critical =warning =info
        state: =pending =firing =suppressed =resolved
      series: labels values
  get /api/openapi.json: ""
  get /metrics: ""
  get /-/healthy: ""
  get /-/ready: ""
  post /-/reload: ""
stream:
  snapshot:
    .: at
    status: *a27
    clusters: *a21
    cluster: *a22
    node: *a28
    nodes: *a23
  delta:
    .: at n gone
    status: *a27
    clusters: *a21
    cluster: *a22
    node: *a28
    nodes: *a23
