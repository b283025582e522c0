import 'server-only';

import type { State } from '#lib/detection/api/state.ts';
import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { AT, choice, count, text } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import { milliseconds } from '#lib/http/time-range.ts';
import { CallSchema } from '#lib/infrastructure/api/schema.ts';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import type { Selected } from '#lib/infrastructure/infrastructure.ts';
import { workloadId } from '#lib/infrastructure/workloads.ts';
import { withAlerts } from '#lib/model/status.ts';

import { live } from './services.ts';
import { snapshot } from './snapshot.ts';

export const INFRASTRUCTURE_QUERY = {
  ...AT,
  workload: text('only this workload, its pods and its calls'),
  node: text('only the machine or pod of this monitored node, and the workloads there'),
  only: choice(['hosts'], '`hosts`: no workloads and calls'),
  q: text('only workloads whose name contains this'),
  limit: count(60, 1000, 'how many of each list at most; absent: 60'),
  rangeMs: milliseconds('what the rates, error shares and durations of calls cover; absent: five minutes'),
};

const selectedBy = (
  { workload, node, only, q }: Parsed<typeof INFRASTRUCTURE_QUERY>,
  { nodes }: State,
): Selected => {
  if (only !== null) return { by: only };
  if (workload !== null) return { by: 'workload', id: workload };
  if (node === null) return q === null ? { by: 'all' } : { by: 'text', text: q };
  const known = nodes.get(node);
  if (known === undefined) throw new Problem('not-found', `no node is called "${node}"`);
  return { by: 'node', node: { address: node, labels: known.status.labels } };
};

/** Hosts, workloads and calls, now or at a past time. */
export const readInfrastructure = async (
  query: Parsed<typeof INFRASTRUCTURE_QUERY>,
): Promise<InfrastructureDto> => {
  const engine = live();
  const shown = snapshot(engine, query.at);
  const [state, places] = await Promise.all([shown.state(), shown.places()]);
  // No verdict tells of a service, so its built-in alert counts, too.
  const critical = new Set(
    places.map((alert) => (alert.state === 'firing' && alert.severity === 'critical' ? alert.service : null)),
  );
  const { at, hosts, workloads, pods, calls, counts } = await engine.infrastructure.read(
    query.at,
    selectedBy(query, state),
    query.limit,
    query.rangeMs,
  );
  const byInstance = new Map(
    [...state.nodes.values()].flatMap(({ status: { id, labels } }) =>
      [id, labels.instance ?? id].map((instance) => [instance, id] as const),
    ),
  );
  return {
    at: iso(at),
    counts: { ...counts },
    hosts: hosts.map((host) => ({ ...host, node: byInstance.get(host.instance) ?? null })),
    workloads: workloads.map((each) => ({ ...each, ...withAlerts(each.status, critical.has(each.id)) })),
    pods: pods.map(({ name, namespace, node, isReady, owner }) => ({
      name,
      namespace,
      node,
      isReady,
      workload: workloadId(owner),
    })),
    calls: calls.map(({ counted, ...call }) =>
      CallSchema.parse({ ...call, counted: counted && { ...counted, until: iso(counted.until) } }),
    ),
  };
};
