import { hostOf, parseHostPort } from '#lib/model/targets/host-port.ts';
import { serviceStatus } from '#lib/model/status.ts';
import type { Status } from '#lib/model/status.ts';
import { naturally } from '#lib/model/strings/natural.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { EvalOptions } from '#lib/query/promql/value.ts';

import { readCalls } from './calls.ts';
import type { Call, CallGraph } from './calls.ts';
import { readHosts } from './hosts.ts';
import type { Host } from './hosts.ts';
import { sourcesAt } from './sources.ts';
import type { Samples } from './sources.ts';
import { readPods, readWorkloads, workloadId } from './workloads.ts';
import type { Pod, Workload } from './workloads.ts';

/** What runs where at one time, and which workloads call which, from metrics alone. The worst come first. */
export interface Infrastructure extends CallGraph {
  readonly at: Ms;
  readonly hosts: readonly Host[];
  readonly workloads: readonly Workload[];
  readonly pods: readonly Pod[];
}

/** Those with the fewest of their replicas come first, then unknown ones. */
const workloadRank = ({ kind, desired, ready, isDegraded }: Workload): number => {
  if (isDegraded) return 2 - (ready ?? 0) / (desired ?? 1);
  return kind !== null && ready === null ? 0.5 : 0;
};

/** Failing calls first, those of known callers before others; then unknown ones, and those that failed earlier. */
const callRank = ({ from, isFailing, hasFailed, currentErrorShare, requestsPerSecond }: Call): number => {
  if (isFailing) return (from.id === '' ? 3 : 4) + (currentErrorShare ?? 1);
  if (requestsPerSecond === null) return 2;
  return hasFailed ? 1 : 0;
};

/** The highest utilization. Unknown ones come first. */
const load = ({ cpuShare, memoryShare, disk }: Host): number =>
  cpuShare === null && memoryShare === null
    ? 2
    : Math.max(cpuShare ?? 0, memoryShare ?? 0, disk?.usedShare ?? 0);

/** Workloads that are only known from their calls. */
const calledOnly = (known: readonly Workload[], calls: readonly Call[]): Workload[] => {
  const ids = new Set(['', ...known.map(({ id }) => id)]);
  return calls.flatMap(({ from, to }) =>
    [from, to].flatMap((end) => {
      if (ids.has(end.id)) return [];
      ids.add(end.id);
      return [{ ...end, kind: null, desired: null, ready: null, isDegraded: false }];
    }),
  );
};

/** Reads everything at a time. Without such metrics, this only looks up their names. @param bounds memory limits */
export function* infrastructureAt(
  samples: Samples,
  at: Ms,
  bounds: Partial<EvalOptions> = {},
): Task<Infrastructure> {
  const sources = yield* sourcesAt(samples, at, bounds);
  const hosts = yield* readHosts(sources);
  const workloads = yield* readWorkloads(sources);
  const pods = yield* readPods(sources);
  const { calls, withDurations } = yield* readCalls(sources, pods);
  return {
    at,
    hosts: naturally(hosts, ({ name }) => name).sort((a, b) => load(b) - load(a)),
    workloads: naturally([...workloads, ...calledOnly(workloads, calls)], ({ id }) => id).sort(
      (a, b) => workloadRank(b) - workloadRank(a),
    ),
    pods: naturally([...pods.values()], ({ name }) => name),
    calls: naturally(calls, ({ from, to }) => `${from.id} ${to.id}`).sort(
      (a, b) => callRank(b) - callRank(a) || (b.requestsPerSecond ?? 0) - (a.requestsPerSecond ?? 0),
    ),
    withDurations,
  };
}

/** Replaces the rates, error shares and durations of calls with those of the `rangeMs` before `at`. Their states stay. */
export function* callsOver(
  samples: Samples,
  calls: readonly Call[],
  at: Ms,
  rangeMs: Ms,
  bounds: Partial<EvalOptions> = {},
): Task<Call[]> {
  const keyOf = ({ from, to }: Call): string => `${from.id}\u0000${to.id}`;
  const sources = yield* sourcesAt(samples, at, bounds);
  const graph = yield* readCalls(sources, yield* readPods(sources), rangeMs);
  const wanted = new Set(calls.map(keyOf));
  const measured = yield* graph.withDurations(graph.calls.filter((call) => wanted.has(keyOf(call))));
  const byKey = new Map(measured.map((call) => [keyOf(call), call]));
  return calls.map((call) => {
    const {
      requestsPerSecond = null,
      errorShare = null,
      p50Ms = null,
      p99Ms = null,
    } = byKey.get(keyOf(call)) ?? {};
    return { ...call, requestsPerSecond, errorShare, p50Ms, p99Ms };
  });
}

/** A monitored node, by which its machine or its pod is found. */
export interface MonitoredAddress {
  /** `host:port`, or only the host. */
  readonly address: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** What to show: everything, only the hosts, a workload, a node, or workloads whose name contains a text. */
export type Selected =
  | { readonly by: 'all' }
  | { readonly by: 'hosts' }
  | { readonly by: 'workload'; readonly id: string }
  | { readonly by: 'node'; readonly node: MonitoredAddress }
  | { readonly by: 'text'; readonly text: string };

/** The selected part of the infrastructure, and how much there is in total. */
export interface InfrastructurePart extends Omit<Infrastructure, 'withDurations'> {
  /** Each with its status by all its calls, also those that aren't selected. */
  readonly workloads: readonly (Workload & { readonly status: Status })[];
  readonly counts: {
    readonly hosts: number;
    readonly workloads: number;
    readonly degraded: number;
    readonly calls: number;
    readonly failing: number;
    /** Workloads and calls whose metrics can't be scraped at the moment. */
    readonly unknown: number;
  };
}

const hostIn = (address: string): string => {
  const parsed = parseHostPort(address);
  return parsed.ok ? hostOf(parsed.address) : address;
};

/** Returns a test for whether a pod is the node itself. */
export const isPodOf = ({ address, labels }: MonitoredAddress): ((pod: Pod) => boolean) => {
  const host = hostIn(address);
  return ({ name, namespace, ip, hostIp }) =>
    (ip === host && ip !== hostIp) || (name === labels.pod && namespace === labels.namespace);
};

/** The machines that a node runs on, and the pods there. */
const partOfNode = (
  { hosts, pods }: Pick<Infrastructure, 'hosts' | 'pods'>,
  { address, labels }: MonitoredAddress,
): Pick<Infrastructure, 'hosts' | 'pods'> => {
  const host = hostIn(address);
  const own = pods.filter(isPodOf({ address, labels }));
  const places = new Set([
    host,
    labels.host,
    labels.node,
    ...own.flatMap(({ node, hostIp }) => [node, hostIp]),
  ]);
  const machines = hosts.filter(({ instance, name }) => {
    const exporter = parseHostPort(instance);
    return places.has(name) || places.has(exporter.ok ? hostOf(exporter.address) : instance);
  });
  if (own.length > 0) return { hosts: machines, pods: own };
  const names = new Set([...places, ...machines.map(({ name }) => name)]);
  return { hosts: machines, pods: pods.filter(({ node, hostIp }) => names.has(node) || names.has(hostIp)) };
};

/** @param limit the most elements of each list */
export const partOf = (all: Infrastructure, selected: Selected, limit: number): InfrastructurePart => {
  const counts = {
    hosts: all.hosts.length,
    workloads: all.workloads.length,
    degraded: all.workloads.filter(({ isDegraded }) => isDegraded).length,
    calls: all.calls.length,
    failing: all.calls.filter(({ isFailing }) => isFailing).length,
    unknown:
      all.workloads.filter(({ kind, ready }) => kind !== null && ready === null).length +
      all.calls.filter(({ requestsPerSecond }) => requestsPerSecond === null).length,
  };
  const made = Map.groupBy(all.calls, ({ from }) => from.id);
  const got = Map.groupBy(all.calls, ({ to }) => to.id);
  const cut = (part: Pick<Infrastructure, 'hosts' | 'pods'>, isShown: (workload: string) => boolean) => {
    const calls = all.calls.filter(({ from, to }) => isShown(from.id) || isShown(to.id)).slice(0, limit);
    const ends = new Set(calls.flatMap(({ from, to }) => [from.id, to.id]));
    const workloads = all.workloads.filter(({ id }) => isShown(id)).slice(0, limit);
    const listed = new Set(workloads.map(({ id }) => id));
    const others = all.workloads.filter(({ id }) => ends.has(id) && !listed.has(id));
    return {
      at: all.at,
      hosts: part.hosts.slice(0, limit),
      pods: part.pods.slice(0, limit),
      calls,
      workloads: [...workloads, ...others].map((workload) => ({
        ...workload,
        status: serviceStatus(workload, [...(made.get(workload.id) ?? []), ...(got.get(workload.id) ?? [])]),
      })),
      counts,
    };
  };
  switch (selected.by) {
    case 'all':
      return cut({ hosts: all.hosts, pods: [] }, () => true);
    case 'hosts':
      return cut({ hosts: all.hosts, pods: [] }, () => false);
    case 'text': {
      const text = selected.text.toLowerCase();
      return cut({ hosts: [], pods: [] }, (id) => id.toLowerCase().includes(text));
    }
    case 'workload': {
      const pods = all.pods.filter(({ owner }) => workloadId(owner) === selected.id);
      return cut({ hosts: [], pods }, (id) => id === selected.id);
    }
    case 'node': {
      const part = partOfNode(all, selected.node);
      const ids = new Set(part.pods.map(({ owner }) => workloadId(owner)));
      return cut(part, (id) => ids.has(id));
    }
  }
};
