# Every key of Prometheus 3.16's documentation, "Configuration".
global:
  scrape_interval: 20s
  scrape_timeout: 5s
  scrape_protocols: [PrometheusProto, OpenMetricsText1.0.0, OpenMetricsText0.0.1, PrometheusText1.0.0, PrometheusText0.0.4]
  evaluation_interval: 30s
  rule_query_offset: 1s
  external_labels: { site: north, 'rack.row': $$7 }
  query_log_file: queries.log
  scrape_failure_log_file: failures.log
  body_size_limit: 1PB
  sample_limit: 50000
  label_limit: 40
  label_name_length_limit: 300
  label_value_length_limit: 3000
  target_limit: 600
  keep_dropped_targets: 60
  metric_name_validation_scheme: utf8
  scrape_native_histograms: true
  convert_classic_histograms_to_nhcb: false
  always_scrape_classic_histograms: true
  extra_scrape_metrics: true
  query_max_series: 100000
  query_max_samples_read: 10000000
  query_max_duration: 1m
runtime:
  log_level: warn
  gogc: 60
rule_files: [rules/*.yml]
scrape_config_files: [jobs/*.yml]
scrape_configs:
  - job_name: plain
    scrape_interval: 40s
    scrape_timeout: 4s
    scrape_protocols: [PrometheusText0.0.4]
    fallback_scrape_protocol: PrometheusText0.0.4
    metrics_path: /stats
    honor_labels: true
    honor_timestamps: false
    track_timestamps_staleness: true
    scheme: https
    params: { section: [cpu, disk] }
    enable_compression: false
    scrape_failure_log_file: plain.log
    basic_auth: { username: ann, password_file: secret }
    follow_redirects: false
    enable_http2: false
    proxy_url: http://proxy.example:3128
    no_proxy: 10.0.0.0/8,local.example
    proxy_connect_header: { X-Team: [north] }
    http_headers:
      X-First: { values: [a, b] }
      X-Second: { secrets: [hush] }
      X-Third: { files: [secret] }
    tls_config:
      ca_file: pem
      cert_file: pem
      key_file: pem
      server_name: node.example
      insecure_skip_verify: true
      min_version: TLS12
      max_version: TLS13
    static_configs:
      - targets: ['node.example:9100', '[2001:db8::7]:9100']
        labels: { tier: front, 'room.name': attic }
    relabel_configs:
      - { source_labels: [__address__, tier], separator: '@', regex: '(.+)@(.+)', target_label: where, replacement: $2/$1, action: replace }
      - { source_labels: [where], regex: front.*, action: keep }
      - { source_labels: [where], regex: back.*, action: drop }
      - { source_labels: [tier], target_label: stage, action: keepequal }
      - { source_labels: [tier], target_label: where, action: dropequal }
      - { source_labels: [__address__], modulus: 4, target_label: shard, action: hashmod }
      - { regex: __meta_(.+), replacement: $1, action: labelmap }
      - { regex: shard, action: labeldrop }
      - { regex: '[a-z_.]+', action: labelkeep }
      - { source_labels: [tier], target_label: tier, action: uppercase }
      - { source_labels: [tier], target_label: tier, action: lowercase }
    metric_relabel_configs:
      - { source_labels: [__name__], regex: go_.*, action: drop }
    body_size_limit: 20MB
    sample_limit: 1000
    label_limit: 30
    label_name_length_limit: 200
    label_value_length_limit: 2000
    target_limit: 50
    keep_dropped_targets: 5
    metric_name_validation_scheme: legacy
    metric_name_escaping_scheme: values
    native_histogram_bucket_limit: 160
    native_histogram_min_bucket_factor: 1.1
    scrape_native_histograms: false
    convert_classic_histograms_to_nhcb: true
    always_scrape_classic_histograms: false
    extra_scrape_metrics: false
  - job_name: with a token
    authorization: { type: Token, credentials: hush }
    proxy_from_environment: true
    tls_config: { ca: PEM, cert: PEM, key: PEM }
  - job_name: with OAuth 2
    oauth2:
      client_id: monitor
      client_secret_file: secret
      scopes: [read]
      token_url: https://login.example/token
      endpoint_params: { audience: metrics }
      tls_config: { insecure_skip_verify: true }
      proxy_url: http://proxy.example:3128
  - job_name: with a signed assertion
    oauth2:
      client_id: monitor
      grant_type: urn:ietf:params:oauth:grant-type:jwt-bearer
      client_certificate_key: PEM
      client_certificate_key_id: one
      signature_algorithm: RS256
      iss: monitor.example
      audience: login.example
      claims: { team: north }
      token_url: https://login.example/token
  - job_name: discovered here
    file_sd_configs: [{ files: [targets/*.json, 'targets/*.yml'], refresh_interval: 2m }]
    http_sd_configs: [{ url: 'https://inventory.example/targets', refresh_interval: 90s, basic_auth: { username: ann, password: hush } }]
    dns_sd_configs: [{ names: [_metrics._tcp.example], type: SRV, refresh_interval: 20s }, { names: [nodes.example], type: A, port: 9100 }]
    consul_sd_configs:
      - server: consul.example:8500
        path_prefix: /consul
        token: hush
        datacenter: north
        namespace: team
        partition: one
        scheme: https
        services: [web]
        filter: ServiceTags contains "x"
        health_filter: Service.Tags contains "x"
        tags: [x]
        node_meta: { rack: '7' }
        tag_separator: ;
        allow_stale: false
        refresh_interval: 20s
      - { username: ann, password: hush }
    docker_sd_configs:
      - host: unix:///var/run/docker.sock
        port: 9100
        host_networking_host: host.example
        match_first_network: false
        filters: [{ name: label, values: [scrape] }]
        refresh_interval: 20s
    kubernetes_sd_configs:
      - role: pod
        namespaces: { own_namespace: true, names: [shop] }
        selectors: [{ role: pod, label: app=shop, field: spec.nodeName=one }]
        attach_metadata: { node: true, namespace: true, deployment: true, job: true, cronjob: true }
      - { role: node, api_server: 'https://kubernetes.example:6443', authorization: { credentials_file: secret } }
      - { role: service, kubeconfig_file: kubeconfig }
      - { role: endpoints }
      - { role: endpointslice }
      - { role: ingress }
  - job_name: discovered in clouds
    aws_sd_configs: [{ role: ecs, region: eu-1, clusters: [shop] }]
    azure_sd_configs: [{ subscription_id: one, tenant_id: two, client_id: three, client_secret: hush, port: 9100 }]
    digitalocean_sd_configs: [{ authorization: { credentials: hush } }]
    dockerswarm_sd_configs: [{ host: 'http://swarm.example:2375', role: nodes }]
    ec2_sd_configs: [{ region: eu-1, access_key: one, secret_key: hush, filters: [{ name: tag, values: [x] }] }]
    eureka_sd_configs: [{ server: 'http://eureka.example:8761/eureka' }]
    gce_sd_configs: [{ project: shop, zone: eu-1 }]
    hetzner_sd_configs: [{ role: hcloud, authorization: { credentials: hush } }]
    ionos_sd_configs: [{ datacenter_id: one, authorization: { credentials: hush } }]
    kuma_sd_configs: [{ server: 'http://kuma.example:5676' }]
    lightsail_sd_configs: [{ region: eu-1, access_key: one, secret_key: hush }]
    linode_sd_configs: [{ authorization: { credentials: hush } }]
    marathon_sd_configs: [{ servers: ['http://marathon.example:8080'], auth_token: hush }]
    nerve_sd_configs: [{ servers: [zk.example], paths: [/monitored] }]
    nomad_sd_configs: [{ server: 'http://nomad.example:4646' }]
    oci_sd_configs: [{ auth: instance_principal, region: eu-1, compartments: [one] }]
    openstack_sd_configs: [{ role: instance, region: eu-1 }]
    outscale_sd_configs: [{ region: eu-1, access_key: one, secret_key: hush }]
    ovhcloud_sd_configs: [{ service: vps, endpoint: ovh-eu, application_key: one, application_secret: hush, consumer_key: hush }]
    puppetdb_sd_configs: [{ url: 'https://puppetdb.example', query: 'resources { type = "Class" }' }]
    scaleway_sd_configs: [{ role: instance, project_id: 11111111-1111-1111-1111-111111111111, access_key: SCWXXXXXXXXXXXXXXXXX, secret_key: 11111111-1111-1111-1111-111111111111 }]
    serverset_sd_configs: [{ servers: [zk.example], paths: [/monitored] }]
    stackit_sd_configs: [{ project: 11111111-1111-1111-1111-111111111111, authorization: { credentials: hush } }]
    triton_sd_configs: [{ account: shop, dns_suffix: triton.example, endpoint: triton.example }]
    uyuni_sd_configs: [{ server: 'https://uyuni.example', username: ann, password: hush }]
    vultr_sd_configs: [{ authorization: { credentials: hush } }]
alerting:
  alert_relabel_configs: [{ regex: replica, action: labeldrop }]
  alertmanagers:
    - timeout: 5s
      api_version: v2
      path_prefix: /alerts
      scheme: https
      basic_auth: { username: ann, password: hush }
      static_configs: [{ targets: ['alertmanager.example:9093'] }]
      relabel_configs: [{ source_labels: [__address__], regex: alertmanager.*, action: keep }]
      alert_relabel_configs: [{ regex: instance, action: labeldrop }]
    - dns_sd_configs: [{ names: [_alerts._tcp.example] }]
    - sigv4: { region: eu-1, access_key: one, secret_key: hush }
      static_configs: [{ targets: ['aps.example'] }]
remote_write:
  - url: https://first.example/api/v1/write
    protobuf_message: io.prometheus.write.v2.Request
    remote_timeout: 20s
    headers: { X-Scope: north }
    write_relabel_configs: [{ source_labels: [__name__], regex: go_.*, action: drop }]
    name: first
    send_exemplars: true
    send_native_histograms: true
    round_robin_dns: true
    convert_nhcb_to_classic: true
    queue_config:
      capacity: 5000
      max_shards: 10
      min_shards: 2
      max_samples_per_send: 1000
      batch_send_deadline: 3s
      min_backoff: 50ms
      max_backoff: 4s
      retry_on_http_429: true
      sample_age_limit: 2h
    metadata_config: { send: true, send_interval: 2m, max_samples_per_send: 500 }
  - { url: 'https://second.example/api/v1/write', sigv4: { region: eu-1, access_key: one, secret_key: hush, service_name: aps } }
  - { url: 'https://second.example/api/v1/write', azuread: { cloud: AzurePublic, managed_identity: { client_id: 11111111-1111-1111-1111-111111111111 } } }
otlp:
  promote_resource_attributes: [service.name]
  translation_strategy: NoUTF8EscapingWithSuffixes
  keep_identifying_resource_attributes: true
  convert_histograms_to_nhcb: true
  promote_scope_metadata: true
  label_name_underscore_sanitization: true
  label_name_preserve_multiple_underscores: true
remote_read:
  - url: https://first.example/api/v1/read
    name: first
    required_matchers: { site: south }
    remote_timeout: 40s
    headers: { X-Scope: north }
    read_recent: true
    filter_external_labels: false
storage:
  tsdb:
    out_of_order_time_window: 10m
    stale_series_compaction_threshold: 0.5
    chunk_encoding: { floats: xor2 }
    retention: { time: 30d, size: 1TB, percentage: 60 }
  exemplars: { max_exemplars: 50000 }
tracing:
  client_type: http
  endpoint: traces.example:4318
  sampling_fraction: 0.1
  insecure: true
  headers: { X-Scope: north }
  compression: gzip
  timeout: 5s
