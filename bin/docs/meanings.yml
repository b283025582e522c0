# Texts of docs/reference. `npm run docs` names each entry that is missing or left over.
# A configuration key with `.describe()` needs none.

keys:
  global: Defaults of scrape jobs and rules, as in Prometheus.
  scrape_configs: Scrape jobs, as in Prometheus.
  scrape_configs.*.scrape_class: The entry of `scrape_classes` that this job uses.
  scrape_classes: Defaults of scrape jobs, as in the Prometheus Operator. Their relabeling comes before that of the job.
  scrape_classes.*.name: What jobs give as `scrape_class`.
  scrape_classes.*.default: Whether it applies to the jobs that name no class.
  scrape_config_files: Files with more `scrape_configs`, as in Prometheus.
  clusters: Clusters with a leader or a quorum. Give each one of `seeds`, `members` and service discovery.
  clusters.*.name: Its ID in addresses and labels, 1 to 63 of `a-z0-9._-`.
  clusters.*.system: What runs there; `auto` detects it. See [Systems](../systems/README.md).
  clusters.*.scheme: With `https`, connections use TLS.
  clusters.*.observers: The [observers](../observers.md) that probe it, too.
  clusters.*.via: The observer that probes it instead of this instance.
  clusters.*.election_timeout: The cluster’s election timeout, if it isn’t the usual one of its system. A missing leader or a stalled commit counts after twice this time.
  clusters.*.seeds: Some members as `host:port`. Quorate finds the others and follows changes.
  clusters.*.members: All members, to set names, zones and hosts yourself.
  clusters.*.members.*.node: Its name; by default its address.
  clusters.*.members.*.address: Its `host:port`.
  clusters.*.members.*.zone: Its zone, to recognize nodes that fail together.
  clusters.*.members.*.host: Its machine, for the same purpose.
  heartbeats: Jobs of plain nodes. Give each at most one of `pull` (the default), `tcp`, `tls`, `grpc`, `dns` and `push`.
  heartbeats.*.name: Its ID, like that of a cluster. No cluster may have the same.
  heartbeats.*.observers: The [observers](../observers.md) that probe it, too.
  heartbeats.*.via: The observer that probes it instead of this instance.
  heartbeats.*.interval: The time between probes; by default 1s, or 1m with a TLS check.
  heartbeats.*.ip_version: '4 or 6: use only the addresses of that IP version. By default, any address of a name will do.'
  heartbeats.*.timeout: How long to wait for a response; by default the interval, but at least 10s. It is never below `max_response_time`.
  heartbeats.*.pull: Probe by an [HTTP request](../heartbeats.md#http-checks).
  heartbeats.*.pull.scheme: With `https`, requests use TLS.
  heartbeats.*.pull.path: The path of the request.
  heartbeats.*.pull.status: The accepted status codes, such as `401` or `200-399`; by default any 2xx.
  heartbeats.*.pull.method: By default `GET`, or `POST` with a body.
  heartbeats.*.pull.body: What to send.
  heartbeats.*.pull.content_type: The type of `body`; by default `application/json`.
  heartbeats.*.pull.body_contains: A text that the response must contain.
  heartbeats.*.pull.body_matches: An RE2 pattern that a part of the response must match.
  heartbeats.*.pull.body_json: Values that the response must have, by paths such as `checks.0.status`.
  heartbeats.*.pull.conditions: '[Conditions](../heartbeats.md#conditions) that the response must meet.'
  heartbeats.*.pull.host_header: The header `Host`, to ask an address for one of its sites.
  heartbeats.*.pull.user_agent: The header `User-Agent`; by default `Quorate`.
  heartbeats.*.pull.max_response_time: A slower response fails. The time includes connecting.
  heartbeats.*.tcp.max_response_time: A slower response fails. The time includes connecting.
  heartbeats.*.tls.max_response_time: A slower response fails. The time includes connecting.
  heartbeats.*.grpc.max_response_time: A slower response fails. The time includes connecting.
  heartbeats.*.dns.max_response_time: A slower response fails. The time includes connecting.
  heartbeats.*.pull.certificate_valid_for: The check fails if a [certificate](../heartbeats.md#certificates) expires within this time.
  heartbeats.*.tls.certificate_valid_for: The check fails if a [certificate](../heartbeats.md#certificates) expires within this time.
  heartbeats.*.grpc.certificate_valid_for: The check fails if a [certificate](../heartbeats.md#certificates) expires within this time.
  heartbeats.*.tls.starttls: The server begins in plain text, as SMTP, IMAP, POP3 and FTP do.
  heartbeats.*.grpc.service: The service to ask about; by default the whole server.
  heartbeats.*.dns.name: The full name to ask for.
  heartbeats.*.dns.type: The type of its records.
  heartbeats.*.dns.answers: Records that must all be in the response; by default any one of the type.
  heartbeats.*.dns.rcode: The expected response code.
  heartbeats.*.dns.transport: With `udp`, only a truncated response is requested again over TCP.
  heartbeats.*.tcp: Probe by opening a connection. Write `{}`, or give a login for MySQL.
  heartbeats.*.push: The nodes [send heartbeats](../heartbeats.md#pushed-heartbeats) themselves.
  heartbeats.*.push.interval: How often they send one.
  heartbeats.*.push.closed: Accept only the job’s targets. Otherwise a node is added with its first heartbeat.
  heartbeats.*.push.token_file: A file with the bearer token that senders need.
  detection: When a silent node is [suspect or down](../detection.md).
  detection.budget: The false verdicts of down per node in 30 days that the learned limit of silence aims for.
  detection.suspect_at: The φ from which a node is suspect.
  detection.max_silence: A node that is silent for this long is down whatever its φ, but never before `tolerate` or two intervals (2.5 if it pushes).
  detection.tolerate: Silence or failed checks that are shorter than this never make a node down, even after a crash.
  detection.preset: The detector. `q-phi` learns how late heartbeats get; `phi-normal` assumes a normal distribution and has a fixed limit instead of `budget`.
  storage: Where data is kept, and for how long.
  storage.path: The data folder, unless `--data` names one; by default `data` in the working directory.
  storage.retention: Limits of samples at full resolution.
  storage.retention.time: How long samples and events are kept; by default 15d. With only `size` or `percentage`, samples have no time limit.
  storage.retention.size: The disk space for samples; by default unlimited.
  storage.retention.percentage: The same as a percentage of the disk.
  storage.retention_5m: How long the last, lowest and highest sample of every five minutes is kept; by default 90d.
  storage.retention_1h: The same for every hour; by default 2y.
  storage.postgres: Keeps the state in [PostgreSQL](../postgresql.md) instead of the data folder.
  storage.postgres.url: Such as `postgres://USER@HOST:5432/DATABASE`. Of several hosts, the writable one is used.
  storage.postgres.password: The password of the role.
  storage.postgres.password_file: A file with it, which is read for each connection.
  storage.traces: Limits of traces.
  storage.traces.time: How long they are kept; by default 7d.
  storage.traces.size: Their disk space; by default 10GB.
  storage.traces.max_per_second: If more spans arrive, only a part of the traces is stored, but all with errors, the slowest, and those through suspect nodes.
  storage.logs: Limits of log lines.
  storage.logs.time: How long they are kept; by default 7d.
  storage.logs.size: Their disk space; by default 10GB.
  storage.tsdb: As in Prometheus.
  storage.tsdb.retention: Applies if there is no `storage.retention`.
  storage.tsdb.retention.time: Like `storage.retention.time`.
  storage.tsdb.retention.size: Like `storage.retention.size`.
  storage.tsdb.retention.percentage: Like `storage.retention.percentage`.
  storage.tsdb.out_of_order_time_window: How old a sample that arrives out of order may be; by default 0s.
  storage.max_series: The most series in memory, at least 1,000; by default one for every 4 KiB of the heap limit.
  storage.exemplars: As in Prometheus.
  storage.exemplars.max_exemplars: How many are kept; by default 100,000.
  unblocked_addresses: IP addresses and CIDRs that Quorate may connect to, although it [blocks their kind](../security.md#where-it-connects).
  listen_push: More ways to receive [traces and logs](../traces-and-logs.md). Addresses are `host:port`.
  listen_push.http: Addresses that accept all formats over HTTP.
  listen_push.grpc: Addresses for gRPC.
  listen_push.syslog: Addresses for RFC 3164 and 5424, over TCP and UDP.
  listen_push.kafka: Kafka clusters to consume from.
  listen_push.kafka.*.brokers: Addresses of brokers.
  listen_push.kafka.*.topics: Topics with spans or log lines.
  listen_push.kafka.*.group: The consumer group.
  kubernetes: Turns on the [discovery of clusters](../kubernetes.md).
  hub: Makes this instance a [site](../sites.md) that reports to another Quorate. It needs the site’s token in `authorization`.
  hub.url: The address of the hub’s pages.
  hub.headers: Headers of each request.
  hub.remote_timeout: How long a report may take.
  forward: '[Servers](../other-stores.md) that also get the received spans and log lines.'
  forward.traces: Those for traces.
  forward.traces.*.url: Where it receives them.
  forward.traces.*.name: Its name on pages; by default its URL.
  forward.traces.*.headers: Headers of each request.
  forward.traces.*.remote_timeout: How long a request may take.
  forward.traces.*.type: The kind of server.
  forward.logs: Those for logs.
  forward.logs.*.url: Where it receives them.
  forward.logs.*.name: Its name on pages; by default its URL.
  forward.logs.*.headers: Headers of each request.
  forward.logs.*.remote_timeout: How long a request may take.
  forward.logs.*.type: The kind of server.
  read_from: '[Servers](../other-stores.md) whose metrics, traces and logs the pages show.'
  read_from.metrics: The one that evaluates PromQL.
  read_from.metrics.*.url: Its address, up to `/api/v1`.
  read_from.metrics.*.name: Its name on pages; by default its type.
  read_from.metrics.*.headers: Headers of each request, such as the tenant.
  read_from.metrics.*.remote_timeout: How long a request may take.
  read_from.metrics.*.type: The kind of server.
  read_from.metrics.*.write_delay: How long samples may take to get there; by default 30s, or more with slow scrapes. Rules read data of this age.
  read_from.metrics.*.written_by: The names of the entries of `remote_write` that lead there; by default all.
  read_from.metrics.*.replica_group: A name shared by monitors that write the same series. Those with one database have one by default.
  read_from.metrics.*.replica_label: The label with a replica’s name; by default `__replica__` for Mimir and `quorate_replica` for Thanos.
  read_from.traces: Those for traces.
  read_from.traces.*.url: The address of the server.
  read_from.traces.*.name: Its name on pages; by default its URL.
  read_from.traces.*.headers: Headers of each request.
  read_from.traces.*.remote_timeout: How long a request may take.
  read_from.traces.*.type: The kind of server.
  read_from.logs: Those for logs.
  read_from.logs.*.url: The address of the server.
  read_from.logs.*.name: Its name on pages; by default its URL.
  read_from.logs.*.headers: Headers of each request.
  read_from.logs.*.remote_timeout: How long a request may take.
  read_from.logs.*.type: The kind of server.
  read_from.logs.*.read_recent: Read it for all the time, not only before Quorate’s oldest line.
  auth: Who may use Quorate. See [Accounts](../accounts.md).
  auth.accounts: Whether people log in; by default if other machines can reach Quorate, and for requests that a proxy forwards.
  auth.anonymous_reading: Let everybody read without logging in.
  auth.trusted_proxies: Addresses and CIDRs of reverse proxies whose `X-Forwarded-For` names the client.
  auth.tokens: API tokens for programs that are set up together with Quorate.
  auth.tokens.*.name: The name under which its changes are recorded.
  auth.tokens.*.token_file: A file with the token.
  auth.tokens.*.scope: What it [may do](api.md#permissions).
  auth.tokens.*.cluster: The only cluster that it may read. Needs the scope `read`.
  auth.tokens.*.editor_of: Clusters in which it may make changes. Needs the scope `read`, without `cluster`.
  auth.oidc: Log in by OpenID Connect.
  auth.oidc.name: Shown on the login page.
  auth.oidc.issuer: The provider’s issuer URL.
  auth.oidc.client_id: Quorate’s ID at the provider.
  auth.oidc.client_secret: Its secret; none for a public client.
  auth.oidc.client_secret_file: A file with that secret.
  auth.oidc.scopes: The scopes to ask for; `openid` is always one of them.
  auth.oidc.default_role: The role of users whom `roles` gives none. Without it they can’t log in; without both, everybody is a viewer.
  auth.oidc.roles: Which values of a claim give which role.
  auth.oidc.roles.claim: The name of the claim, or a list of them.
  auth.oidc.roles.viewer: Values that make a user a viewer.
  auth.oidc.roles.editor: Values that make a user an editor.
  auth.oidc.roles.administrator: Values that make a user an administrator.
  auth.oidc.roles.editor_of: For each cluster, the values that make a user its editor.
  embed: '[Panels on other sites](../embeds.md).'
  embed.allowed_origins: The sites that may show them, such as `https://wiki.example.com`.
  embed.allow_unsigned: Let their scripts read panels [without a token](../embeds.md#addresses-without-a-token). No effect with accounts.
  alerting: Alertmanagers that get the alerts of all rules besides Quorate’s own receivers, as in Prometheus.
  rule_files: Rule files, as in Prometheus. They are reloaded when they change; an invalid one keeps its previous rules.
  objectives: '[Service level objectives](../rules.md#objectives).'
  objectives.*.name: A unique name.
  objectives.*.indicator: What is measured.
  objectives.*.indicator.kind: The kind of indicator, which decides on its other keys.
  objectives.*.indicator.cluster: The cluster; required for `cluster`, optional for `nodes`.
  objectives.*.indicator.job: Only for `targets`, the scrape job.
  objectives.*.indicator.service: Only for `errors` and `latency`, the service.
  objectives.*.indicator.threshold: Only for `latency`, the longest good request.
  objectives.*.indicator.good: Only for `custom`, PromQL for the good part.
  objectives.*.indicator.total: Only for `custom`, PromQL for the whole.
  objectives.*.target: The percentage that should be good, below 100.
  objectives.*.window: The period, from 7d to 90d.
  objectives.*.labels: Labels of its alerts.
  objectives.*.annotations: Annotations of its alerts.
  remote_write: Servers that get Quorate’s samples, as in Prometheus.
  remote_read: Servers that queries also read, as in Prometheus.
  otlp: How OpenTelemetry metrics become series, as in Prometheus.
  notify: The contents of an `alertmanager.yml`, with the additions below. See [Notifications](../notifications.md).
  notify.route: The routing tree. Nested routes take the next two keys as well.
  notify.route.group_by_incident: The alerts of an incident are one group, and `group_by` applies to the others.
  notify.route.escalate_after: The receiver gets only alerts that nobody acknowledged within this time.
  notify.receivers: Where messages go. [Receivers](../receivers.md) lists the types.
  notify.rotations: Receivers that take turns.
  notify.rotations.*.name: The name of the rotation.
  notify.rotations.*.receivers: Their names, in the order of their shifts.
  notify.rotations.*.starts: The local start of the first shift, such as `2026-01-05T09:00`.
  notify.rotations.*.every: The length of a shift.
  notify.rotations.*.location: The time zone, such as `Europe/Berlin`.
  notify.rotations.*.overrides: Exceptions from the order.
  notify.rotations.*.overrides.*.receiver: Who is on call instead.
  notify.rotations.*.overrides.*.from: The start, such as `2026-01-07T08:00:00Z`.
  notify.rotations.*.overrides.*.to: The end.
  watchdogs: '[Dead man’s switches](../watchdogs.md) for your jobs. Each needs a token, and `period` or `cron`.'
  watchdogs.*.name: A unique name.
  watchdogs.*.token: The secret in its ping URL, 16 to 200 letters, digits, `-` or `_`.
  watchdogs.*.token_file: A file with that secret.
  watchdogs.*.period: The time between pings, from 1s to 366d.
  watchdogs.*.cron: When pings are due, as a cron expression.
  watchdogs.*.location: The time zone of `cron`.
  watchdogs.*.grace: How late a ping may be.
  watchdogs.*.labels: Labels of its series and alerts.
  watchdogs.*.paused: Raise no alerts.
  self: Quorate itself.
  self.external_url: The address at which users reach it, also for links in messages.
  self.name: Its name in events and in the label `monitor`; by default the host name.
  self.canary: Addresses (`host:port`) that answer as long as Quorate has a network; by default the gateway, name servers and `external_url`.
  self.heartbeat: '[Report to another service](../watchdogs.md#heartbeat) that alerting works.'
  self.heartbeat.url: Where to report.
  self.heartbeat.url_file: A file with that URL, in place of `url`.
  self.heartbeat.interval: How often.
  self.scrape_targets_as_nodes: Show each scrape target as a node too.

series:
  quorate_node_state: 1 for the current `state` of `unknown`, `up`, `suspect`, `down` and `recovering`, else 0. Nodes that are only scrape targets have `up` instead.
  quorate_node_suspicion_phi: The highest φ since the previous sample, by `monitor`.
  quorate_node_down_limit_phi: The φ at which the node is down.
  quorate_node_silent_seconds: How long it has been silent, by `monitor`.
  quorate_node_time_to_down_seconds: The time until silence makes it down.
  quorate_node_host_info: Always 1, with the `instance` of the node exporter on its host, and without `zone` and `host`. Absent if none is scraped.
  quorate_node_withheld: 1 while it is on hold.
  quorate_node_degraded: 1 while it is [degraded](../detection.md#degraded-nodes), and otherwise absent.
  quorate_node_unstable: 1 while it is [unstable](../detection.md#crash-loops-and-flapping), and otherwise absent.
  quorate_node_crash_looping: 1 if a [flapping](../detection.md#crash-loops-and-flapping) node has gone down four times or within 30 s of its return, until it has run for 30 s. Otherwise absent.
  quorate_node_clock_skew_seconds: How far the clock of a member is ahead of most others, by the dates of its HTTP responses. Absent unless it is known to be wrong.
  quorate_node_flapping: 1 while it is unstable because it keeps going down, and otherwise absent.
  quorate_node_unobserved: Only with `via`. 1 while its [alerts wait for the observer](../observers.md#alerts-without-an-observer). `cluster` is its cluster or job.
  quorate_probe_success: 1 if the last probe succeeded, by `monitor`.
  quorate_probe_duration_seconds: The round trip of the last probe, by `monitor`.
  quorate_certificate_expiry_timestamp_seconds: When the `certificate` (`server` or `client`) expires.
  quorate_cluster_info: Always 1, with the `system`.
  quorate_cluster_quorum_margin: How many more voters may fail; negative without quorum. Suspect nodes count as up with `view="optimistic"`, and as down with `view="pessimistic"`.
  quorate_cluster_voters: Members with a vote.
  quorate_cluster_missing_members: Members that are [missing](../membership.md#missing-members) from its expected size.
  quorate_cluster_unreadable_members: Members that Quorate can’t read.
  quorate_cluster_unknown: 1 if Quorate can’t tell whether it works.
  quorate_cluster_unobserved: Only with `via`. 1 while its [alerts wait for the observer](../observers.md#alerts-without-an-observer).
  quorate_cluster_availability: 1 while it accepts writes, 0 while all or some of them fail, as its uptime counts it. In between if only a share of the checks fails. Absent while its health is unknown.
  quorate_cluster_finding: 1 for each `kind` of [finding](findings.md) behind its verdict. `effect` says what it means for clients.
  quorate_cluster_reports_waiting: 1 while its members would report [writes that wait](../waiting-clients.md).
  quorate_cluster_write_check_duration_seconds: How long its last [write check](../write-check.md) took, if that succeeded.
  quorate_cluster_write_check_success: Whether its last write check succeeded. Absent while the check itself is at fault.
  quorate_cluster_writes_failing: 1 during an outage of some or all writes that [no other general alert reports](../write-check.md#alerts).
  quorate_cluster_writes_refused: 1 while its `system` refuses all or some writes. The other labels say why.
  quorate_cluster_has_leader: 1 if it has one leader. Absent while that is unknown.
  quorate_cluster_leader_info: Always 1, with the leader as `node`.
  quorate_cluster_contested: 1 if several members claim to lead.
  quorate_cluster_split: 1 if it has [split](../membership.md#split-clusters).
  quorate_cluster_term: The term, epoch or round.
  quorate_cluster_leader_changes_total: Changes of the leader.
  quorate_cluster_restarted_leaders: Members that lately stopped while they led, as in a rolling restart.
  quorate_cluster_commit_index: The committed position in the log.
  quorate_cluster_peer_rtt_seconds: The longest round trip to a member.
  quorate_cluster_groups: Replication groups, such as partitions or queues.
  quorate_cluster_groups_without_leader: Groups without a leader.
  quorate_cluster_groups_under_replicated: Groups with a replica that isn’t in sync.
  quorate_cluster_groups_below_min_isr: Groups with fewer replicas in sync than their minimum.
  quorate_cluster_unclean_elections_total: Elections of a replica that wasn’t in sync.
  quorate_consumer_group_lag_records: How many records a consumer `group` is behind.
  quorate_consumer_group_lag_seconds: The same as a time.
  quorate_member_info: Always 1, with the `membership`, such as `voter` or `learner`.
  quorate_member_role: 1 for the current `role`, such as `leader` or `follower`, else 0.
  quorate_member_finding: 1 for each `kind` of [finding](findings.md) that names the member. For a state that it reports, `state` has the code of its message.
  quorate_member_alarm: 1 for each `alarm` that its `system` reports.
  quorate_member_risk: 1 for each `risk` among its settings.
  quorate_member_version: 1, with the `version` of its program.
  quorate_limit_free: What a member has left of a `resource`, in bytes, seconds or as a count.
  quorate_limit_allowed: How much of it the member may use; for a token, its lifetime in seconds.
  quorate_limit_expiry_timestamp_seconds: When a token or certificate that a member reports expires.
  quorate_limit_held: How much of a `resource` a `holder` has, whose name is `part`.
  quorate_limit_used_ratio: The used share of any limit, also of hosts and volumes. `rule` names its own warning, if it has one.
  quorate_limit_settled_ratio: The share that warnings judge, while it is another. It leaves out a routine rise, and falls slowly while a warning fires.
  quorate_limit_time_left_seconds: The time until it is reached. It exists only while a forecast is confirmed.
  quorate_volume_available_bytes: The space that is left.
  quorate_volume_capacity_bytes: Its size.
  quorate_volume_inodes_free: The inodes that are left.
  quorate_volume_inodes: All its inodes.
  quorate_member_partly_unread: 1 for two minutes after an endpoint with alarms or values has stopped responding, and otherwise absent.
  quorate_member_heard_by: Peers that report that they hear it.
  quorate_member_unheard_by: Peers that report that they don’t.
  quorate_member_commit_index: Its committed position in the log.
  quorate_member_applied_index: Its applied position.
  quorate_member_applied_lag: How far that is behind the cluster, in entries or bytes.
  quorate_member_applied_lag_seconds: The same as a time. For MongoDB, how much older its last write is than the primary’s.
  quorate_monitor_delay_seconds: The longest time for which a check, verdict or alert has been waiting for the `monitor` itself, in whole seconds.
  quorate_monitor_isolated: 1 while the `monitor` has no network.
  quorate_monitor_stall_seconds_total: Time in which the `monitor` didn’t run when it should have.
  quorate_monitor_trouble: 1 for each thing that is wrong with Quorate, by `monitor`, `kind`, `subject` and `reason`.
  quorate_canary_timestamp_seconds: The sample that the [canary](../watchdogs.md#canary) starts from.
  quorate_heartbeat_success: 1 if the last report to `self.heartbeat` succeeded.
  quorate_rule_group_last_evaluation_timestamp_seconds: When a `rule_group` was last evaluated.
  quorate_rule_group_last_duration_seconds: How long that took.
  quorate_rule_group_last_failed_rules: How many of its rules failed.
  quorate_maintenance_overdue_nodes: How many nodes of a `maintenance` that is past its end aren’t known to be back.
  quorate_site_up: 1 while its state is known.
  quorate_site_silent: 1 once it hasn’t reported its state for 30 s, or for 10 minutes after it was added.
  quorate_site_duplicated: 1 while several instances report with its token.
  quorate_service_requests_per_second: Requests and new TCP connections to a `service`, over five minutes.
  quorate_service_error_ratio: The share of the calls to a `service` that fail, from 0 to 1.
  quorate_service_caused_error_ratio: The highest error ratio among the services whose errors start at this `service`.
  quorate_service_latency_seconds: The `quantile` 0.5 and 0.99 of the requests to a `service`, over five minutes.
  quorate_watchdog_state: 1 for the current `state` of a `watchdog`, else 0.
  quorate_watchdog_last_ping_timestamp_seconds: When a `watchdog` got its last ping.
  quorate_ceph_health_status: Ceph’s health; 0 is OK, 1 a warning, 2 an error.
  quorate_clickhouse_keeper_outstanding_requests: Queued requests.
  quorate_cockroachdb_available_bytes: Free space of the node’s stores.
  quorate_cockroachdb_capacity_bytes: Their capacity.
  quorate_cockroachdb_certificate_expiry_timestamp_seconds: When the node’s certificate expires.
  quorate_database_sessions_active: Sessions of clients that run a statement, also if it waits.
  quorate_database_sessions_idle_in_transaction: Those that run none, but have a transaction open. PostgreSQL and MongoDB.
  quorate_database_sessions_idle: The other sessions of clients.
  quorate_database_sessions_waiting_for_lock: Active sessions that wait for a lock.
  quorate_database_sessions_waiting_for_disk: Those that wait for a file or for the WAL. PostgreSQL.
  quorate_database_sessions_waiting_for_replicas: Those that wait for a synchronous standby. PostgreSQL.
  quorate_database_sessions_waiting_for_commit: Those that are committing. MySQL and MariaDB.
  quorate_database_oldest_transaction_seconds: The age of the oldest transaction of a client. In MySQL and MariaDB, only while a session may be waiting.
  quorate_database_oldest_statement_seconds: For how long the oldest statement of a client has run. MySQL and MariaDB.
  quorate_database_commits_total: Commits, as the [database’s page](../systems/README.md) defines them.
  quorate_database_rollbacks_total: Rollbacks, counted in the same way.
  quorate_database_reads_total: Queries since the start. MongoDB.
  quorate_database_writes_total: Inserts, updates and deletes since the start. MongoDB.
  quorate_elasticsearch_health_status: The cluster’s health; 0 is green, 1 yellow, 2 red.
  quorate_etcd_db_size_bytes: The size of the database.
  quorate_etcd_db_quota_bytes: Its limit.
  quorate_etcd_proposals_committed: Proposals that the member has committed.
  quorate_etcd_proposals_pending: Proposals that wait to be committed.
  quorate_etcd_proposals_failed_total: Failed proposals since its start.
  quorate_etcd_wal_fsync_duration_seconds: A histogram of syncs of the log, as `_bucket`, `_sum` and `_count`.
  quorate_kafka_brokers: Brokers that kafka_exporter sees.
  quorate_mongodb_last_write_timestamp_seconds: The last write of a member that isn’t hidden.
  quorate_mysql_replica_lag_seconds: The largest `Seconds_Behind_Source` of its channels.
  quorate_nats_healthy: 1 if the server’s health check passes.
  quorate_nats_meta_peers_unheard: Peers of the meta group that its leader doesn’t hear; 0 on other servers.
  quorate_nats_slow_consumers_total: Slow consumers since its start.
  quorate_nats_jetstream_storage_bytes: Storage that JetStream uses.
  quorate_nats_jetstream_storage_limit_bytes: Its limit.
  quorate_patroni_timeline: PostgreSQL’s timeline.
  quorate_patroni_synchronous_mode: 1 if synchronous mode is on.
  quorate_patroni_sync_standbys: Standbys that aren’t asynchronous.
  quorate_postgresql_slot_retained_bytes: The most WAL that a replication slot keeps.
  quorate_postgresql_unarchived_bytes: The WAL that waits while archiving fails.
  quorate_rabbitmq_open_file_descriptors: Open files.
  quorate_rabbitmq_max_file_descriptors: Their limit.
  quorate_rabbitmq_queues_hidden: 1 if there are queues, but Quorate sees none.
  quorate_raft_leader_last_contact_seconds: How long ago a follower of Consul or Nomad heard its leader.
  quorate_redis_memory_used_bytes: Memory that the server uses.
  quorate_redis_memory_max_bytes: Its limit, `maxmemory`; 0 if there is none.
  quorate_redis_data_lost: 1 for 15 minutes after a master has restarted without its data.
  quorate_redis_master_link_up: 1 if a replica is connected to its master.
  quorate_redis_master_objectively_down: 1 if enough sentinels agree that the master is down.
  quorate_vault_sealed: 1 if the server is sealed.
  quorate_zookeeper_outstanding_requests: Queued requests.
  quorate_zookeeper_learners: Followers and observers of the leader.
  quorate_zookeeper_synced_followers: Its followers that are in sync.
  quorate_zookeeper_synced_observers: Its observers that are in sync.
  quorate_zookeeper_open_file_descriptors: Open files.
  quorate_zookeeper_max_file_descriptors: Their limit.

events:
  cluster.level: The level of a cluster changed, some of its writes began or ceased to fail, or a part of its status changed that no other kind covers.
  cluster.split: A cluster split into parts with leaders of their own.
  cluster.rebuilt: A cluster was restored or rebuilt. It has a new ID, or its term or commit index went back.
  cluster.resized: A cluster was accepted without its missing members.
  member.statement: A member names another leader or term.
  member.unreadable: A member can’t be read.
  member.readable: It can be read again.
  member.changed: A member has another version, image or setting.
  evidence.found: Quorate has inspected the members of a cluster in trouble, or read their logs. Its incident has the result.
  link.cut: A member doesn’t reach another one.
  link.healed: It does again.
  diagnosis.changed: The cause of a problem was found or revised.
  diagnosis.ended: That cause is gone.
  commit.stalled: Entries wait, but none is committed.
  commit.resumed: Entries are committed again.
  log.diverged: A former leader has entries that the new one never received.
  groups.leaderless: Replication groups have no leader.
  groups.below-min: Groups have too few replicas in sync.
  groups.recovered: The groups have recovered.
  groups.unclean: A replica that wasn’t in sync was elected.
  node.flag: A flag of a node, such as on hold, changed.
  node.suspect: A node became suspect.
  node.down: A node is down.
  node.recovering: A node that was down responds again.
  node.up: A node is up.
  node.cleared: A suspect node is up again.
  node.restarted: The process of a node restarted.
  node.flapping: A node keeps changing its state.
  node.added: A node is now monitored.
  node.removed: It no longer is.
  role.changed: A member has another role.
  member.added: A member joined its cluster.
  member.removed: A member left.
  member.missing: A member is missing from the expected size.
  member.promoted: A member became a voter.
  leader.lost: A cluster lost its leader.
  leader.elected: It has a new one.
  leader.contested: Several members claim to lead.
  leader.stale: A member still claims to lead, although another has taken over.
  term.regressed: The term went back.
  margin.changed: A cluster can tolerate more or fewer failures.
  quorum.at-risk: It can’t tolerate another one.
  quorum.lost: It has lost quorum.
  quorum.restored: It has quorum again.
  scrape.failed: Scrapes of a target began to fail.
  scrape.recovered: They succeed again.
  remote-write.gap: Samples were deleted before a server of `remote_write` had them.
  config.loaded: A configuration took effect.
  config.rejected: A configuration was invalid.
  monitor.started: Quorate started.
  monitor.stall: One of its threads stalled.
  monitor.suspended: The whole process was suspended.
  monitor.clock-jump: Its clock jumped.
  monitor.degraded: It began or ceased to run slowly.
  monitor.isolated: It lost or regained its network.
  monitor.thread-restarted: One of its threads was restarted.
  incident.opened: An incident began.
  incident.changed: An incident changed.
  incident.closed: An incident was closed.
  incident.owned: Its owner changed.
  alert.pending: The condition of an alert holds, but not yet for long enough.
  alert.firing: An alert fires.
  alert.resolved: An alert ended.
  alert.suppressed: Messages about an alert are withheld.
  alert.unsuppressed: They no longer are.
  alert.acknowledged: The acknowledgement of an alert changed.
  silence.changed: A silence was created, edited or ended.
  rule.changed: A rule was created, edited or deleted.
  rule.failed: A rule can’t be evaluated.
  rule.recovered: It can again.
  receiver.changed: A receiver was created, edited or deleted.
  target.changed: A target was added, edited or removed.
  notification.sent: A message was delivered.
  notification.failed: A message couldn’t be delivered.
  deploy: Somebody reported a deployment.
  annotation: Somebody wrote a note.
  fault.injected: A fault was injected into the sample cluster.
  fault.healed: It was healed.
