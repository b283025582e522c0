# The shape of the files that Kubernetes users copy: service discovery, relabeling, tokens under their former names.
global:
  scrape_interval: 30s
  external_labels:
    cluster: eu-1
    replica: 0
    release: 1.10
scrape_configs:
  - job_name: kubernetes-apiservers
    kubernetes_sd_configs:
      - role: endpoints
    scheme: https
    tls_config:
      ca_file: ca.crt
      insecure_skip_verify: yes
    bearer_token_file: token
    relabel_configs:
      - source_labels: [__meta_kubernetes_namespace, __meta_kubernetes_service_name]
        action: keep
        regex: default;kubernetes
  - job_name: kubernetes-nodes-cadvisor
    scheme: https
    tls_config: &tls
      ca_file: ca.crt
    authorization: &token
      credentials_file: token
    static_configs:
      - targets: [10.1.0.1:10250, "10.1.0.2:10250"]
        labels: { node_pool: 007, spot: true, kernel: 6.10 }
    metric_relabel_configs:
      - source_labels: [__name__]
        regex: container_tasks_state
        action: drop
  - job_name: kube-state-metrics
    honor_labels: on
    scheme: https
    tls_config: *tls
    authorization: *token
    metrics_path: federate
    params:
      match[]: ['{job="kubernetes"}']
      level: [1]
    static_configs:
      - targets: [kube-state-metrics.monitoring.svc:8080]
    sample_limit: 50_000
    body_size_limit: 1.5MB
