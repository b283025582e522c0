import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';
import { MISSING_DATA } from '#lib/model/alerts/rule-annotations.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { TESTS, testFileOf } from './builtin-tests.ts';
import { CERTIFICATE_RULES } from './certificate-rules.ts';
import { CLIENT_RULES } from './client-rules.ts';
import { OWN_RULES } from './own-rules.ts';
import type { Rule, RuleGroup } from './rule.ts';
import { SERVICE_RULES } from './service-rules.ts';
import { SITE_RULES } from './site-rules.ts';

/** A write that succeeds outranks what the members' reports imply. */
const UNLESS_WRITTEN = 'unless on (cluster) quorate_cluster_finding{kind="contradicted"}';

/** The rules that every installation starts with. */
const GENERAL: readonly Omit<BuiltinRule, 'tests'>[] = [
  {
    name: 'NodeDown',
    // One alert covers all outages of a crash loop. Its value is 0 in between.
    expr: 'quorate_node_state{state="down"} == 1 or (quorate_node_state{state="down"} and on (node) quorate_node_flapping == 1)',
    severity: 'critical',
    summary: '{{ $labels.node }} {{ if eq $value 1.0 }}is down{{ else }}keeps going down{{ end }}.',
    description:
      'The page of {{ $labels.node }}{{ with $labels.zone }} in zone {{ . }}{{ end }} has the evidence.',
  },
  {
    name: 'NodeSuspect',
    // A node that only this monitor can't reach is alive.
    expr: 'quorate_node_state{state="suspect"} == 1 unless on (node) quorate_node_withheld == 1',
    forMs: 10_000,
    severity: 'warning',
    summary: '{{ $labels.node }} is suspect.',
    description:
      '{{ $labels.node }}{{ with $labels.zone }} in zone {{ . }}{{ end }} has been suspect for 10 s.',
  },
  {
    name: 'NodeDegraded',
    expr: 'quorate_node_degraded == 1',
    severity: 'warning',
    summary: '{{ $labels.node }} is degraded.',
    description: 'This alert lasts until it works as usual again.',
  },
  {
    name: 'NodeUnstable',
    expr: 'quorate_node_unstable == 1',
    severity: 'warning',
    summary: '{{ $labels.node }} is unstable.',
    description: 'This alert lasts until it has kept running for a while.',
  },
  {
    name: 'QuorumAtRisk',
    // Clusters of one or two voters can't tolerate a failure by design, and a lost quorum is no longer at risk.
    // One that can't be read has its own alert. One that is only unknown, as after a slow start, keeps this one.
    // A dependency without a spare member has its own alert.
    expr: 'quorate_cluster_quorum_margin{view="pessimistic"} <= 0 and on (cluster) quorate_cluster_quorum_margin{view="optimistic"} >= 0 and on (cluster) (quorate_cluster_voters > 2 or quorate_cluster_missing_members > 0) unless on (cluster) (quorate_cluster_unreadable_members > 0 and on (cluster) (quorate_cluster_unknown == 1 or quorate_cluster_quorum_margin{view="optimistic"} > 0)) unless on (cluster) (quorate_cluster_finding{kind=~"dependency-at-risk|dependency-alone"} unless on (cluster) quorate_cluster_finding{kind=~"no-spare.*"})',
    forMs: 15_000,
    severity: 'warning',
    summary: '{{ $labels.cluster }} can’t tolerate another failure.',
    description:
      'Counting suspect nodes as down, {{ $labels.cluster }} has no member to spare. Restore one before another one fails.',
  },
  {
    name: 'QuorumLost',
    // The value is the number of missing voters.
    expr: `-quorate_cluster_quorum_margin{view="optimistic"} > 0 ${UNLESS_WRITTEN}`,
    severity: 'critical',
    summary: 'Too few members of {{ $labels.cluster }} are up and connected.',
    description:
      'Bring back or reconnect at least {{ $value }} member{{ if ne $value 1.0 }}s{{ end }} of {{ $labels.cluster }}.',
  },
  {
    name: 'ClusterUnknown',
    expr: 'quorate_cluster_unknown == 1',
    forMs: 20_000,
    severity: 'critical',
    summary: 'Quorate can’t tell whether {{ $labels.cluster }} works.',
    description: 'While this lasts, a failure of {{ $labels.cluster }} may go unnoticed.',
  },
  {
    name: 'MemberUnreadable',
    expr: 'quorate_cluster_unreadable_members > 0 unless on (cluster) quorate_cluster_unknown == 1',
    forMs: 30_000,
    severity: 'warning',
    summary: 'Quorate can’t read {{ $value }} of the members of {{ $labels.cluster }}.',
    description: 'Check the address, the credentials and the TLS settings.',
  },
  {
    name: 'NoLeader',
    expr: `quorate_cluster_has_leader == 0 ${UNLESS_WRITTEN}`,
    // Some systems take up to ten seconds to elect the next leader.
    forMs: 15_000,
    severity: 'critical',
    summary: '{{ $labels.cluster }} has no leader.',
    description:
      '{{ $labels.cluster }} has had no leader for 15 s. Open the cluster to see why, and what that affects.',
  },
  {
    name: 'LeaderContested',
    expr: 'quorate_cluster_contested == 1',
    forMs: 5000,
    severity: 'critical',
    summary: 'More than one member claims to lead {{ $labels.cluster }}.',
    description:
      'Several members of {{ $labels.cluster }} have claimed leadership for 5 s. Open the cluster to see whose claim is valid.',
  },
  {
    name: 'ClusterSplit',
    expr: 'quorate_cluster_split == 1',
    severity: 'critical',
    summary: 'Several parts of {{ $labels.cluster }} accept writes.',
    description: 'Their data is diverging. Keep clients away from all parts but one.',
  },
  {
    name: 'MembersMissing',
    expr: 'quorate_cluster_missing_members > 0',
    forMs: 15_000,
    severity: 'warning',
    summary: '{{ $labels.cluster }} lacks {{ $value }} of its voters.',
    description: 'Replace what is missing, or accept the smaller cluster on its page.',
  },
  {
    name: 'LeaderChurn',
    // `increase` would extrapolate three changes to more. A rolling restart may stop each member once as the leader.
    expr: 'changes(quorate_cluster_leader_changes_total[10m]) - resets(quorate_cluster_leader_changes_total[10m]) > 3 + (quorate_cluster_restarted_leaders or 0 * quorate_cluster_leader_changes_total)',
    severity: 'warning',
    summary: '{{ $labels.cluster }} changes leaders too often.',
    description:
      'The leader of {{ $labels.cluster }} changed about {{ printf "%.0f" $value }} times in 10 minutes. Check for slow disks, long pauses and packet loss.',
  },
  {
    name: 'GroupsWithoutLeader',
    expr: 'quorate_cluster_groups_without_leader > 0',
    // A new leader takes a few seconds.
    forMs: 15_000,
    severity: 'critical',
    summary: 'Partitions or queues of {{ $labels.cluster }} have no leader.',
    description:
      '{{ $value }} can’t be read or written. Open the cluster to see which ones and where their replicas are.',
  },
  {
    name: 'GroupsBelowMinIsr',
    expr: 'quorate_cluster_groups_below_min_isr > 0',
    forMs: 60_000,
    severity: 'warning',
    summary: 'Partitions or queues of {{ $labels.cluster }} have too few replicas in sync.',
    description: '{{ $value }} may reject writes. Restore the nodes that hold the missing replicas.',
  },
  {
    name: 'ConsumerGroupBehind',
    expr: 'quorate_consumer_group_lag_seconds > 600',
    severity: 'warning',
    summary: 'Consumer group {{ $labels.group }} of {{ $labels.cluster }} is behind.',
    description:
      'It hasn’t read records that have been waiting for {{ humanizeDuration $value }}. Check whether its consumers run and keep up. If nobody needs the group any more, delete it.',
  },
  {
    name: 'MaintenanceOverrun',
    expr: 'quorate_maintenance_overdue_nodes > 0',
    severity: 'critical',
    summary: 'The maintenance “{{ $labels.title }}” has overrun.',
    description: 'Its time is up, but not all of its nodes are known to be back and caught up.',
  },
  {
    name: 'ScrapeFailing',
    // If this monitor has no network, every scrape fails. MonitorIsolated reports that once.
    expr: 'up == 0 unless on () quorate_monitor_isolated == 1',
    forMs: 60_000,
    severity: 'warning',
    summary: 'Can’t scrape {{ $labels.instance }}.',
    description: 'Job {{ $labels.job }} has received no metrics from it for 1 minute.',
  },
  {
    name: 'MonitorIsolated',
    expr: 'quorate_monitor_isolated == 1',
    severity: 'critical',
    summary: 'Quorate has lost its network.',
    description:
      'No target and no canary answers monitor {{ $labels.monitor }}. Until one does, the states shown are the last known ones.',
  },
  {
    name: 'MonitorDegraded',
    expr: 'increase(quorate_monitor_stall_seconds_total[5m]) > 2',
    severity: 'warning',
    summary: 'Quorate is running slowly.',
    description:
      'It paused for {{ humanizeDuration $value }} in the last 5 minutes, so failures may be detected late.',
  },
  {
    name: 'HeartbeatFailing',
    expr: 'quorate_heartbeat_success == 0',
    forMs: 120_000,
    severity: 'warning',
    summary: 'Quorate can’t send its heartbeat.',
    description: 'The service at self.heartbeat will report that Quorate is down. The events say why.',
  },
  {
    name: 'WatchdogMissed',
    expr: 'quorate_watchdog_state{state="missed"} == 1',
    severity: 'critical',
    summary: '{{ $labels.watchdog }} didn’t report in time.',
    description: 'No ping arrived within the grace time. Check whether the job runs and can reach Quorate.',
  },
  {
    name: 'WatchdogFailed',
    expr: 'quorate_watchdog_state{state="failed"} == 1',
    severity: 'critical',
    summary: '{{ $labels.watchdog }} reported a failure.',
    description: 'The last run of the job failed. This alert resolves when a run succeeds.',
  },
  {
    name: 'WatchdogUnconfirmed',
    expr: 'quorate_watchdog_state{state="unconfirmed"} == 1',
    // The next ping of a frequent job settles it.
    forMs: 600_000,
    severity: 'warning',
    summary: 'Quorate doesn’t know whether {{ $labels.watchdog }} ran.',
    description:
      'Quorate couldn’t receive pings when one was due, and none has arrived since. Check the job yourself.',
  },
];

const place = { source: 'builtin', file: null, version: 1, enabled: true } as const;

/**
 * @param keepMs for rules about what members report: one that can't be read for a moment resolves no alert
 */
const groupOf = (name: string, rules: readonly BuiltinRule[], intervalMs: Ms, keepMs: Ms = 0): RuleGroup => ({
  name,
  source: 'builtin',
  file: null,
  intervalMs,
  limit: 0,
  queryOffsetMs: 0,
  labels: {},
  rules: rules.map(
    ({
      name: rule,
      expr,
      forMs = 0,
      keepFiringForMs = keepMs,
      severity,
      summary,
      description,
      missingData,
      tests,
    }): Rule => {
      const labels: Labels = { severity };
      const annotations: Labels = {
        summary,
        description,
        ...(missingData && { [MISSING_DATA]: missingData }),
      };
      const id = `ready-${rule}`;
      const head = { ...place, group: name, id, kind: 'alert', name: rule } as const;
      return { ...head, expr, forMs, keepFiringForMs, labels, annotations, tests: testFileOf([tests]) };
    },
  ),
});

/** The rules for all clusters, which use only metrics that this monitor generates. */
export const builtinRules = groupOf(
  'quorate',
  [
    ...GENERAL.map((rule) => ({ ...rule, tests: TESTS[rule.name] ?? '' })),
    ...CLIENT_RULES,
    ...OWN_RULES,
    ...CERTIFICATE_RULES,
    ...SERVICE_RULES,
    ...SITE_RULES,
  ],
  5000,
);

/** Their series are written as often. */
const SYSTEM_MS = 15_000;
/** Longer than a member under memory pressure usually can't respond. */
const UNREAD_MS = 120_000;

/** The rules of systems. Several may have the same ones, if they are the same system read in different ways. */
const systemRules = [...Map.groupBy(SYSTEMS, ({ rules }) => rules)].flatMap(([rules, systems]) => {
  const ids = systems.map(({ id }) => id);
  return rules === undefined ? [] : { ids, group: groupOf(ids[0] ?? '', rules, SYSTEM_MS, UNREAD_MS) };
});

/** All built-in rules by name, also those for systems that aren't monitored. */
export const BUILTIN_RULES: ReadonlyMap<string, Rule> = new Map(
  [builtinRules, ...systemRules.map(({ group }) => group)].flatMap(({ rules }) =>
    rules.map((rule) => [rule.name, rule]),
  ),
);
export const BUILTIN_IDS: ReadonlySet<string> = new Set(BUILTIN_RULES.values().map(({ id }) => id));

/** The rules for all clusters, and those for the given systems. */
export const builtinGroups = (systems: ReadonlySet<string>): RuleGroup[] => [
  builtinRules,
  ...systemRules.flatMap(({ ids, group }) => (ids.some((id) => systems.has(id)) ? group : [])),
];
