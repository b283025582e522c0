# Every key of receivers that both programs support. The test fills in the names with a dollar sign, and leaves out
# the lines marked "new" for an Alertmanager before 0.35.
global:
  resolve_timeout: 5m
  smtp_smarthost: $PLAIN_SMTP
  smtp_from: monitor@example.com
  smtp_hello: monitor.example.com
  smtp_require_tls: false
  smtp_auth_username: everybody
  smtp_auth_password_file: $FOLDER/secret
  smtp_auth_identity: shared
  smtp_auth_secret: hush
  smtp_force_implicit_tls: false # new
  smtp_tls_config: { ca_file: $FOLDER/cert.pem } # new
  slack_api_url: $HTTPS/slack/global
  slack_app_url: $HTTPS/slack/global-app # new
  pagerduty_url: $HTTPS/pagerduty/global
  opsgenie_api_url: $HTTPS/opsgenie/global/
  opsgenie_api_key_file: $FOLDER/secret
  telegram_api_url: $HTTPS/telegram/global
  telegram_bot_token: '1:global' # new
  mattermost_webhook_url: $HTTPS/mattermost/global # new
  webex_api_url: $HTTP/webex/global
  victorops_api_url: $HTTPS/victorops/global/
  victorops_api_key_file: $FOLDER/secret
  rocketchat_api_url: $HTTPS/rocketchat/global # new
  rocketchat_token_id: everybody # new
  rocketchat_token_file: $FOLDER/secret # new
  http_config:
    tls_config: &trust { ca_file: $FOLDER/cert.pem }
    proxy_url: $PROXY
    proxy_connect_header: { X-Pass: [global] }
templates: [$FOLDER/*.tmpl]
route:
  receiver: 'null'
  routes: [{ receiver: all, matchers: ['team="dba"'], group_by: [alertname], group_wait: 0s }]
receivers:
  - name: 'null'
  - name: all
    email_configs:
      - to: '{{ template "team" . }}@example.com, Archive <archive@example.com>'
      - to: starttls@example.com
        from: '{{ .CommonLabels.team }}-alerts@example.com'
        smarthost: $SMTP
        hello: own.example.com
        auth_username: ann
        auth_password: pass
        auth_identity: ben
        require_tls: true
        tls_config: *trust
        text: &text 'for-{{ .CommonLabels.team }}'
        html: 'for-{{ .CommonLabels.team }}{{ "<" }}{{ "<br>" | safeHtml }}'
        headers: { Subject: *text, To: shown@example.com }
        threading: { enabled: true, thread_by_date: none } # new
      - { to: self-signed@example.com, smarthost: $SMTP }
      - to: unverified@example.com
        smarthost: $SMTP
        require_tls: true
        tls_config: { insecure_skip_verify: true }
      - { to: cram@example.com, smarthost: $CRAM_SMTP, auth_secret: hush }
      - { to: implicit@example.com, smarthost: $TLS_SMTP, force_implicit_tls: true } # new
    webhook_configs:
      - { url: $HTTPS/global, send_resolved: false, max_alerts: 1 }
      - { url: $HTTP/proxied, http_config: { proxy_url: $PROXY } }
      - { url: $HTTP/basic, http_config: { basic_auth: { username: ann, password_file: $FOLDER/secret } } }
      - { url: $HTTP/authorization, http_config: { authorization: { type: Token, credentials: abc } } }
      - url: $HTTP/moved/307?to=/redirected
        http_config: { follow_redirects: true, bearer_token: abc }
      - { url: $HTTPS/unverified, http_config: { tls_config: { insecure_skip_verify: true } } }
      - url: $HTTPS/mutual
        http_config:
          tls_config:
            ca_file: $FOLDER/cert.pem
            cert_file: $FOLDER/cert.pem
            key_file: $FOLDER/key.pem
            server_name: localhost
            min_version: TLS12
            max_version: TLS13
      - url: $HTTP/oauth2
        http_config:
          oauth2:
            client_id: monitor
            client_secret_file: $FOLDER/secret
            token_url: $HTTPS/token
            scopes: [for-dba]
            endpoint_params: { audience: for-dba }
            tls_config: *trust
            proxy_url: $PROXY
      - { url: $HTTP/excepted, http_config: { proxy_url: $PROXY, no_proxy: 127.0.0.1 } } # new
      - { url: $HTTP/environment, http_config: { proxy_from_environment: true } } # new
      - { url: $HTTP/headers, http_config: { http_headers: { X-Team: { values: [dba] } } } } # new
      - { url: '$HTTPS/teams/{{ template "team" . }}', timeout: 30s } # new
      - url: $HTTPS/payload # new
        payload: # new
          nested: { list: [*text], json: '{{ dict "a" "for-dba" | toJson }}' } # new
          base64: 'for-dba {{ base64encode "??>é" }} {{ base64decode "Pz8-" }} {{ .GroupLabels.Names.Join "," }}' # new
          date: 'for-dba {{ mustToDate "Jan 2 06 3:04PM Z07:00" "Mar 1 26 1:05PM +05:45" | addDuration "-1.5h" }}' # new
          now: 'for-dba {{ now.After (toDate "2006" "2020") }} {{ (toDate "2006-01-02" "2026-02-30").IsZero }}' # new
    slack_configs:
      - channel: 'for-{{ template "team" . }}'
        text: >-
          for-dba {{ range .Alerts }}{{ $later := .StartsAt.Add 90e9 }}{{ $later.Sub .StartsAt }}
          {{ .EndsAt.IsZero }} {{ .StartsAt.UnixMilli }} {{ $later.After .StartsAt }} {{ $later.Before .StartsAt }}
          {{ gt ($later.Sub .StartsAt) 60 }} {{ $later.Truncate 60e9 }} {{ $later.Weekday }} {{ $later.Hour }}{{ end }}
      - api_url: $HTTPS/slack/own
        link_names: true
        short_fields: true
        mrkdwn_in: [text]
        username: *text
        icon_emoji: *text
        icon_url: *text
        color: *text
        title: *text
        title_link: *text
        pretext: *text
        fallback: *text
        footer: *text
        image_url: *text
        thumb_url: *text
        callback_id: *text
        message_text: *text # new
        fields: [{ title: *text, value: *text, short: false }]
        actions:
          - { type: button, text: *text, url: *text, style: *text }
          - type: button
            text: *text
            name: *text
            value: *text
            confirm: { text: *text, title: *text, ok_text: *text, dismiss_text: *text }
      - { app_token: own, app_url: $HTTPS/slack/app, channel: *text } # new
      - { app_token_file: $FOLDER/secret, channel: *text } # new
    pagerduty_configs:
      - routing_key: *text
      - routing_key: for-dba
        url: $HTTPS/pagerduty/own
        severity: critical
        description: *text
        source: *text
        client: *text
        client_url: *text
        class: *text
        component: *text
        group: *text
        details: { team: *text }
        links: [{ href: *text, text: *text }, { href: '{{ .CommonLabels.missing }}', text: *text }]
        images: [{ src: *text, alt: *text, href: *text }]
    opsgenie_configs:
      - responders:
          - { name: *text, type: team }
          - { name: 'for-dba-1,for-dba-2', type: teams }
          - { username: *text, type: user }
          - { id: *text, type: escalation }
      - api_key: *text
        api_url: $HTTPS/opsgenie/own/
        update_alerts: true
        message: *text
        description: *text
        source: *text
        note: *text
        tags: *text
        entity: *text
        priority: *text
        actions: *text
        details: { owner: *text }
    telegram_configs:
      - { chat_id: 1 } # new
      - chat_id: 2
        bot_token: '1:own'
        api_url: $HTTPS/telegram/own
        message: *text
        parse_mode: HTML
        disable_notifications: true
        message_thread_id: 3 # new
    discord_configs:
      - webhook_url: $HTTPS/discord
        title: *text
        message: *text
        content: *text # new
        username: for-dba # new
        avatar_url: $HTTPS/avatar # new
    msteamsv2_configs: [{ webhook_url: $HTTPS/teams, title: *text, text: *text }] # new
    mattermost_configs: # new
      - channel: *text # new
        username: *text # new
        icon_url: *text # new
        icon_emoji: *text # new
        type: *text # new
        fallback: *text # new
        color: *text # new
        pretext: *text # new
        author_name: *text # new
        author_link: *text # new
        author_icon: *text # new
        title: *text # new
        title_link: *text # new
        thumb_url: *text # new
        image_url: *text # new
        footer: *text # new
        footer_icon: *text # new
        fields: [{ title: *text, value: *text, short: true }] # new
      - webhook_url: $HTTPS/mattermost/own # new
        text: *text # new
        attachments: [{ title: *text, text: *text }] # new
        props: { card: *text } # new
        priority: { priority: urgent, requested_ack: true, persistent_notifications: true } # new
    webex_configs:
      - { room_id: for-dba, http_config: &bot { authorization: { credentials: abc } } }
      - { room_id: for-dba, api_url: $HTTP/webex/own, message: *text, http_config: *bot }
      - { room_id: *text, http_config: *bot } # new
    victorops_configs:
      - routing_key: *text
      - routing_key: own
        api_key: key
        api_url: $HTTPS/victorops/own
        message_type: WARNING
        entity_display_name: *text
        state_message: *text
        monitoring_tool: *text
        custom_fields: { team: *text }
    rocketchat_configs: # new
      - channel: *text # new
      - api_url: $HTTPS/rocketchat/own # new
        token_id: ann # new
        token: own # new
        channel: *text # new
        message_text: *text # new
        emoji: *text # new
        icon_url: *text # new
        color: *text # new
        title: *text # new
        title_link: *text # new
        text: *text # new
        image_url: *text # new
        thumb_url: *text # new
        short_fields: true # new
        fields: [{ title: *text, value: *text }] # new
        actions: [{ type: button, text: *text, url: *text, msg: *text }] # new
    incidentio_configs: # new
      - { url: $HTTPS/incidentio/token, alert_source_token: own, metadata: { team: *text } } # new
      - { url: $HTTP/incidentio/authorization, http_config: *bot, max_alerts: 1, timeout: 30s } # new
    msteams_configs: [{ webhook_url: $HTTPS/connector, title: *text, summary: *text, text: *text }] # new
