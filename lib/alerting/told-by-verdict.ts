import type { AlertStatus } from '#lib/events/projection.ts';
import { effectOf, harmsClients } from '#lib/model/clusters/finding.ts';
import { SERVICE_ALERT } from '#lib/model/service.ts';

import { nodeClusters } from './node-clusters.ts';
import type { Topology } from './node-clusters.ts';
import { BUILTIN_IDS } from './rules/builtin-rules.ts';
import { FINDING_RULES } from './rules/finding-rules.ts';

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

/** Whether an alert would only repeat what pages say of a node, a cluster or a service. Those of users never do. */
export const isToldByVerdict = (topology: Topology, { ruleId, rule, labels }: AlertStatus): boolean =>
  BUILTIN_IDS.has(ruleId) &&
  (FOLLOW_VERDICT.has(rule) ||
    [labels.cluster ?? '', ...nodeClusters(topology, labels)].some((id) => {
      const cluster = topology.clusters.get(id);
      return cluster !== undefined && harmsClients(effectOf(cluster));
    }));
