import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

/** Follows when members stopped, and whether the data has all of its replicas again. Times are monotonic. */
export interface Recovery {
  /** @param isVital whether every running member offers the endpoint */
  take(reading: Reading, isVital: boolean): void;
  /** Forgets all other members. */
  keep(nodes: readonly NodeId[]): void;
  noteAbsence(node: NodeId, at: Ms): void;
  /** The last sign that a member was away, however briefly; minus infinity: there was none. */
  stoppedAt(node: NodeId): Ms;
  /** By the field `lacksReplicas`; null: the system doesn't have it. Without a current report, there is no time. */
  data(now: Ms): { readonly reportedAt: Ms | null; readonly lacksReplicas: boolean } | null;
}

/** A clock correction may shift the start time of a process. */
const SAME_START_MS: Ms = 1500;

/** @param currentMs for each endpoint with the field `lacksReplicas`, how long its report holds */
export const createRecovery = (currentMs: ReadonlyMap<string, Ms>): Recovery => {
  const stops = new Map<NodeId, Ms>();
  const starts = new Map<NodeId, Ms>();
  const reports = new Map<string, { readonly at: Ms; readonly lacksReplicas: boolean }>();
  return {
    take: ({ node, endpoint, error, observedAt: at, fields }, isVital) => {
      const { startedAt, lacksReplicas } = fields;
      if (isVital && error === 'refused') stops.set(node, at);
      if (typeof lacksReplicas === 'boolean') reports.set(endpoint, { at, lacksReplicas });
      if (typeof startedAt !== 'number') return;
      if (startedAt - (starts.get(node) ?? startedAt) > SAME_START_MS) stops.set(node, at);
      starts.set(node, startedAt);
    },
    keep: (nodes) => {
      for (const times of [stops, starts])
        for (const node of times.keys()) if (!nodes.includes(node)) times.delete(node);
    },
    noteAbsence: (node, at) => void stops.set(node, at),
    stoppedAt: (node) => stops.get(node) ?? -Infinity,
    data: (now) => {
      if (currentMs.size === 0) return null;
      const current = [...reports].flatMap(([endpoint, report]) =>
        now - report.at <= (currentMs.get(endpoint) ?? 0) ? report : [],
      );
      return {
        reportedAt: current.length < currentMs.size ? null : Math.min(...current.map(({ at }) => at)),
        lacksReplicas: current.some(({ lacksReplicas }) => lacksReplicas),
      };
    },
  };
};
