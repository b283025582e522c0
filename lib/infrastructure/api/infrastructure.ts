import 'server-only';

import { nodeSnapshot } from '#lib/detection/api/snapshot.ts';
import type { State } from '#lib/detection/api/state.ts';
import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { AT, choice, count, text } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import { milliseconds } from '#lib/http/time-range.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Selected } from '../infrastructure.ts';
import { workloadId } from '../workloads.ts';
import type { Workload } from '../workloads.ts';
import type { InfrastructureDto } from './schema.ts';
import { CallSchema } from './schema.ts';
import { live } from './services.ts';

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
  const state = await nodeSnapshot(engine, query.at).state();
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
    workloads: [...workloads],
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

/** The services whose id contains all words. @param at null: now */
export const findServices = (at: Ms | null, words: string, limit: number): Promise<Workload[]> =>
  live().infrastructure.find(at, words, limit);
