import type { NodeId } from '#lib/model/clusters/node.ts';
import { isUnanswered, WRITE_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Adapter } from '../readings/adapter.ts';
import { continued } from './blind-spots.ts';
import type { Failing } from './blind-spots.ts';
import { hasLogin } from './refused-logins.ts';

/** A request to a member that has told us nothing for long. */
export interface Gap {
  readonly node: NodeId;
  /** See `requestName`. */
  readonly request: string;
  readonly error: string;
}

/** With the delay of the alert, longer than an overdue request is awaited. */
const LASTING_MS: Ms = 50_000;
const NOT_SENT = 'not sent, because another request is still unanswered';

/** What users know a request by: its path, or else the name of its endpoint. A query may hold secrets. */
export const requestName = ({ target, endpoint }: ProbeSpec): string =>
  target.kind === 'http' ? new URL(target.url).pathname : endpoint;

/** Follows the requests that have worked, and now fail or aren't sent, and the reads that never get an answer. */
export const createGaps = (adapter: Adapter | null) => {
  const { endpoints = {}, wrongRoleText } = adapter ?? {};
  const all = new Map<string, { spec: ProbeSpec; hasWorked: boolean; failing: Failing | null }>();
  /** Whether a healthy member may fail it. */
  const mayFail = ({ reads }: ProbeSpec, error: string): boolean =>
    (wrongRoleText !== undefined && error.includes(wrongRoleText)) ||
    Object.entries(endpoints).some(([name, { optional, insteadOf }]) =>
      name === reads ? optional === true : insteadOf === reads,
    );
  /** @param isDue whether the error counts even if the request has never worked @returns whether it is or was failing */
  const take = (spec: ProbeSpec, error: string | null, observedAt: Ms, isDue = false): boolean => {
    let entry = all.get(spec.key);
    if (entry === undefined) all.set(spec.key, (entry = { spec, hasWorked: false, failing: null }));
    entry.hasWorked ||= error === null;
    const counts = error !== null && (entry.hasWorked || isDue) && !mayFail(spec, error);
    const before = entry.failing;
    entry.failing = counts ? continued(before, { error, observedAt }) : null;
    return counts || before !== null;
  };
  return {
    take,
    /** A write check that was sent has findings of its own. */
    takeCheck: (spec: ProbeSpec, result: ClientResult, at: Ms): boolean =>
      take(spec, spec.endpoint === WRITE_ENDPOINT ? null : (result.error ?? null), at, isUnanswered(result)),
    takeUnsent: (spec: ProbeSpec, at: Ms): boolean => take(spec, NOT_SENT, at, spec.target.kind === 'client'),
    /** Follows a new plan. A probe may leave it for a moment, so a member's successes are kept. */
    keep: (probes: ReadonlyMap<string, ProbeSpec>, nodes: ReadonlyMap<NodeId, unknown>): void => {
      for (const [key, entry] of all) {
        const spec = probes.get(key);
        if (!nodes.has(entry.spec.node)) all.delete(key);
        else if (spec === undefined) entry.failing = null;
        // A user who removes the login has chosen to see less.
        else if (hasLogin(entry.spec) && !hasLogin(spec)) all.delete(key);
        else entry.spec = spec;
      }
    },
    /** @param explains whether something else is reported of a member. Its failures then begin anew. */
    lasting: (leader: NodeId | null, explains: (node: NodeId) => boolean): Gap[] => {
      const gaps: Gap[] = [];
      for (const entry of all.values()) {
        const { spec, failing } = entry;
        if (failing === null) continue;
        const { node, endpoint } = spec;
        if (explains(node) || (endpoints[endpoint]?.ofLeader === true && node !== leader))
          entry.failing = null;
        else if (failing.until - failing.since >= LASTING_MS)
          gaps.push({ node, request: requestName(spec), error: failing.error });
      }
      return gaps;
    },
  };
};

export type Gaps = ReturnType<typeof createGaps>;
