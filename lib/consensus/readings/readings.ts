import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { FieldValue, Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

/** A slower response comes from a process that was suspended in the meantime, so it may be outdated. */
const THAWED_MS = 1000;

const isOther = (before: Reading | undefined, { fields }: Reading): boolean =>
  before?.fields.groupId != null && fields.groupId != null && before.fields.groupId !== fields.groupId;

/** Of each field, the first value that is there. */
const mergedFields = (readings: readonly Reading[]): Fields => {
  if (readings.length <= 1) return readings[0]?.fields ?? {};
  const merged: Record<string, FieldValue> = {};
  for (const reading of readings) {
    const fields: Readonly<Record<string, FieldValue>> = reading.fields;
    for (const name in fields) merged[name] ??= fields[name] ?? null;
  }
  return merged;
};

/**
 * The latest response of each endpoint of each member.
 * @param staleMs how long a response counts as current, by endpoint in order of priority
 * @param thawedMs the longest that a member's own status takes
 * @param ofCluster endpoints at which one member is asked at a time
 */
export const createReadings = (
  staleMs: Readonly<Record<string, Ms>>,
  thawedMs: Ms = THAWED_MS,
  ofCluster: readonly string[] = [],
) => {
  const order = Object.keys(staleMs);
  const good = new Map<NodeId, Map<string, Reading>>();
  const bad = new Map<NodeId, Map<string, Reading>>();
  /** Results of `known`, cached until the member's next response. */
  const merged = new Map<NodeId, Fields>();
  const put = (into: Map<NodeId, Map<string, Reading>>, reading: Reading): void => {
    into.set(
      reading.node,
      (into.get(reading.node) ?? new Map<string, Reading>()).set(reading.endpoint, reading),
    );
  };
  const inOrder = (from: Map<NodeId, Map<string, Reading>>, node: NodeId): Reading[] =>
    order.map((endpoint) => from.get(node)?.get(endpoint)).filter((reading) => reading !== undefined);
  const expiryOf = (reading: Reading | undefined): Ms =>
    reading === undefined ? -Infinity : reading.observedAt + (staleMs[reading.endpoint] ?? 0);
  return {
    /** @returns whether the reading is valid and current */
    take: (reading: Reading): boolean => {
      // The member that was asked before gets no chance to take its error back.
      if (ofCluster.includes(reading.endpoint))
        for (const errors of bad.values()) errors.delete(reading.endpoint);
      if (reading.error !== null) {
        put(bad, reading);
        merged.delete(reading.node);
        return false;
      }
      const { node, endpoint, observedAt, sentAt } = reading;
      if (endpoint === order[0] && observedAt - sentAt > thawedMs) return false;
      // What it reported in another group, such as its member list, is no longer true.
      if (endpoint === order[0] && isOther(good.get(node)?.get(endpoint), reading)) good.delete(node);
      bad.get(node)?.delete(endpoint);
      put(good, reading);
      merged.delete(node);
      return true;
    },
    /** The latest values from all endpoints of a member, however old. Only its states end when their endpoint fails. */
    known: (node: NodeId): Fields => {
      const before = merged.get(node);
      if (before !== undefined) return before;
      const fields = mergedFields(
        inOrder(good, node).map((reading) =>
          reading.fields.states != null && bad.get(node)?.has(reading.endpoint) === true
            ? { ...reading, fields: { ...reading.fields, states: null } }
            : reading,
        ),
      );
      merged.set(node, fields);
      return fields;
    },
    /** Readings that aren't stale, in endpoint order. */
    fresh: (node: NodeId, now: Ms): readonly Reading[] =>
      inOrder(good, node).filter((reading) => now <= expiryOf(reading)),
    /** Lets the last reading of an endpoint count as that of now, unless it has expired. @returns whether it does */
    renew: ({ node, endpoint, sentAt, observedAt }: Reading): boolean => {
      const last = good.get(node)?.get(endpoint);
      if (last === undefined || observedAt > expiryOf(last) || observedAt - sentAt > thawedMs) return false;
      Object.assign(last, { observedAt });
      return true;
    },
    /** Whether the last reading of an endpoint is still current. */
    isFresh: (node: NodeId, endpoint: string, now: Ms): boolean =>
      now <= expiryOf(good.get(node)?.get(endpoint)),
    /** When the first of the readings expires that were current at `since`, or have arrived later. */
    freshUntil: (since: Ms): Ms => {
      let first = Infinity;
      for (const readings of good.values())
        for (const reading of readings.values())
          if (expiryOf(reading) >= since) first = Math.min(first, expiryOf(reading));
      return first;
    },
    nodes: (): readonly NodeId[] => [...good.keys()],
    /** Why a member can't be read, verbatim. An endpoint that it never had doesn't explain why its status is late. */
    error: (node: NodeId): string | null =>
      inOrder(bad, node).find(
        ({ endpoint, isAbsent }) =>
          isAbsent !== true || endpoint === order[0] || good.get(node)?.has(order[0] ?? '') !== true,
      )?.error ?? null,
    /** The error of a member that responds but rejects our credentials or certificate, verbatim. */
    denial: (node: NodeId): string | null =>
      inOrder(bad, node).find((reading) => reading.isDenied)?.error ?? null,
  };
};
