# The shape of the files that teams have after some years: every generation of matchers, secrets in files, empty blocks.
global:
  resolve_timeout: 5m
  slack_api_url_file: slack-url
  smtp_smarthost: mail.example:587

route:
  receiver: default
  group_by: [alertname, cluster]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - receiver: "null"
      matchers: [alertname =~ "InfoInhibitor|Watchdog"]
    - match: { severity: page, tier: 1, customer_facing: true }
      receiver: pager
      group_wait: 0s
      continue: yes
    - match_re: { service: ^(mysql|cassandra)$ }
      receiver: databases
      group_by:
      routes:
        - matchers:
            - severity = "critical"
            - '{zone!~"test.*", zone!=""}'
          group_by: ["..."]
          repeat_interval: 1h

receivers:
  - name: "null"
  - name: default
    slack_configs:
      - channel: "#alerts"
        send_resolved: yes
        fields: [{ title: Cluster, value: "{{ .CommonLabels.cluster }}", short: true }]
  - name: pager
    webhook_configs:
      - url: https://pager.example/a
        max_alerts: 10
        http_config:
          authorization: { credentials_file: token }
      - url: https://pager.example/b
        http_config:
          basic_auth: { username: 42, password_file: token }
      - url: https://pager.example/c
        http_config: { bearer_token_file: token }
  - name: databases
    telegram_configs: [{ bot_token: '1:A', chat_id: -1001234567890, parse_mode: "" }]
    webhook_configs:

inhibit_rules:
templates: []
