import type { AlertStatus } from '#lib/events/projection.ts';
import { effectOf, harmsClients } from '#lib/model/clusters/finding.ts';
import { SERVICE_ALERT } from '#lib/model/service.ts';

import { nodeClusters } from './node-clusters.ts';
import type { Topology } from './node-clusters.ts';
import { BUILTIN_IDS } from './rules/builtin-rules.ts';
import { FINDING_RULES, OUTAGE_ALERTS } from './rules/finding-rules.ts';

/** A rule that keeps firing for longer does so because its fault can't always be seen. */
const BRIEF_MS = 15_000;

/** These fire while a page shows their fault. */
const FOLLOW_VERDICT: ReadonlySet<string> = new Set([
  'NodeDown',
  'NodeSuspect',
  'MonitorIsolated',
  SERVICE_ALERT,
  ...FINDING_RULES.flatMap(({ name, keepFiringForMs = 0 }) => (keepFiringForMs <= BRIEF_MS ? name : [])),
]);

/** These are about Quorate's access to a cluster, which a verdict on the cluster's own faults doesn't mention. */
export const OF_OUR_ACCESS: readonly string[] = ['WriteCheckFailing', 'LoginRefused', 'ReadingsMissing'];

const GENERAL: ReadonlySet<string> = new Set([
  'NodeDown',
  'NodeSuspect',
  'NodeDegraded',
  'NodeUnstable',
  'QuorumAtRisk',
  'ClusterDegraded',
  'ClusterUnknown',
  ...OUTAGE_ALERTS,
]);
const OF_STATE = GENERAL.union(
  new Set(FINDING_RULES.flatMap(({ name }) => (OF_OUR_ACCESS.includes(name) ? [] : name))),
);

/** Whether the built-in alert with this name is about the state of a node or cluster. */
export const isOfState = (alertname = ''): boolean => OF_STATE.has(alertname);

/** Whether it says no more than any summary of that state does. */
export const isGeneral = (alertname = ''): boolean => GENERAL.has(alertname);

/** Whether an alert would only repeat what pages say of a node, a cluster or a service. Those of users never do. */
const isToldByVerdict = (topology: Topology, { ruleId, rule, labels }: AlertStatus): boolean =>
  BUILTIN_IDS.has(ruleId) &&
  (FOLLOW_VERDICT.has(rule) ||
    [labels.cluster ?? '', ...nodeClusters(topology, labels)].some((id) => {
      const cluster = topology.clusters.get(id);
      return cluster !== undefined && harmsClients(effectOf(cluster));
    }));

/** Whether an alert, while it fires, makes the status of its subject critical. */
export const isCriticalNews = (topology: Topology, alert: AlertStatus): boolean =>
  alert.severity === 'critical' && !isToldByVerdict(topology, alert);
