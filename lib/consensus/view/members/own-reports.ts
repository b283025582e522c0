import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { ClusterState, MemberStatus } from '#lib/events/projection.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import { asWords } from '#lib/model/clusters/member-state.ts';
import type { StateSeen } from '#lib/model/clusters/member-state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import { statesIn } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Traffic } from '../traffic/traffic.ts';
import type { ClusterSnapshot } from '../view.ts';

/** What a member says about itself, as far as that has lasted long enough to mean something. */
export interface OwnReport {
  readonly node: NodeId;
  readonly states: readonly StateSeen[];
  readonly lastError: string | null;
  /** It is behind, and its position doesn't move. */
  readonly isStandingStill: boolean;
  /** It was chosen to lead, and still doesn't. */
  readonly isUnpromoted?: boolean;
  /** Its counter of refused clients has grown lately. */
  readonly refusesClients: boolean;
  /** Its own count of the members, and ours; null: they agree. */
  readonly miscount: { readonly counted: number; readonly seen: number } | null;
  /** A miscount may have yet to last. Unlike the other waits, that takes longer than a cluster stays unsettled. */
  readonly isWaiting?: true;
}

/** Every election and every restart passes through some states. */
const PASSING_MS: Ms = 5000;
const STILL_MS: Ms = 10_000;
const PROMOTION_MS: Ms = 10_000;
const REFUSING_MS: Ms = 15_000;
/** Members and Quorate notice a change of the members at different times. */
const MISCOUNT_MS: Ms = 30_000;
const MAX_WORDS = 4;

const COUNTS = [
  ['votersCounted', ({ membership }: MemberStatus): boolean => membership === 'voter'],
  ['serversCounted', ({ membership }: MemberStatus): boolean => membership === 'server'],
  ['membersCounted', (): boolean => true],
] as const;

/** A member may or may not count those that don't report to us. */
const miscountOf = ({ cluster, outlook }: ClusterSnapshot, fields: Fields): OwnReport['miscount'] => {
  for (const [name, belongs] of COUNTS) {
    const counted = fields[name];
    if (typeof counted !== 'number') continue;
    const all = cluster.members.filter(belongs);
    const seen = all.filter(({ node }) => outlook.statedBy.has(node)).length;
    if (counted < seen) return { counted, seen };
    if (counted > all.length) return { counted, seen: all.length };
  }
  return null;
};

/** A member that refuses to give its status may say why at another endpoint. */
const faultsOf = (node: NodeId, fields: Fields): OwnReport[] => {
  const states = statesIn(fields.states).filter(({ state }) => state?.is === 'fault');
  return states.length === 0
    ? []
    : [{ node, states, lastError: null, isStandingStill: false, refusesClients: false, miscount: null }];
};

interface Remembered {
  /** When each thing that still holds was first seen. */
  readonly since: ReadonlyMap<string, Ms>;
  readonly refused: number;
  readonly refusedAt: Ms;
}

/** Follows what the members of a cluster report about themselves. @returns the report of each member that makes one */
export const createOwnReports = () => {
  const remembered = new Map<NodeId, Remembered>();

  const reportOf = (stated: Statement, view: ClusterSnapshot, fields: Fields): OwnReport => {
    const { node, states = [], lastError, appliedIndex, observedAt: at } = stated;
    const last = remembered.get(node);
    const since = new Map<string, Ms>();
    const hasLasted = (key: string, ms: Ms): boolean => {
      const first = last?.since.get(key) ?? at;
      since.set(key, first);
      return at - first >= ms;
    };
    const refused = Number(fields.refusedClients ?? Number.NaN);
    const refusedAt = refused > (last?.refused ?? refused) ? at : (last?.refusedAt ?? -Infinity);
    remembered.set(node, { since, refused, refusedAt });
    const isBehind = view.members.some((each) => each.node === node && (each.lag ?? 0) > 0);
    // Beside an agent, a candidate holds the lock. Elsewhere, a member names itself before it takes writes.
    const isChosen = QUORUM[view.writes.quorum.rule].hasAgents
      ? stated.role === 'candidate' && fields.databaseState == null
      : stated.role === 'follower' && stated.leader === node;
    const miscount = miscountOf(view, fields);
    return {
      node,
      // They share one wait, because a member that starts again and again stays in none of them for long.
      states: states.filter(
        ({ state }) =>
          (state?.is !== 'passing' && state?.is !== 'symptom') ||
          hasLasted(`passing ${state.votes}`, PASSING_MS),
      ),
      lastError: asWords(lastError ?? '') || null,
      isStandingStill: isBehind && hasLasted(`at ${appliedIndex}`, STILL_MS),
      isUnpromoted: isChosen && view.leader.state !== 'one' && hasLasted('chosen', PROMOTION_MS),
      refusesClients: at - refusedAt < REFUSING_MS,
      miscount: miscount !== null && hasLasted('miscount', MISCOUNT_MS) ? miscount : null,
      ...(miscount !== null && { isWaiting: true }),
    };
  };

  return (nodes: readonly NodeId[], view: ClusterSnapshot, known: (node: NodeId) => Fields): OwnReport[] => {
    // One late response doesn't begin the wait again.
    for (const node of remembered.keys())
      if (!nodes.includes(node) || view.liveness(node).state === 'down') remembered.delete(node);
    return nodes.flatMap((node) => {
      const stated = view.outlook.statedBy.get(node);
      if (stated !== undefined) return reportOf(stated, view, known(node));
      return view.liveness(node).failure?.kind === 'answer' ? faultsOf(node, known(node)) : [];
    });
  };
};

export type OwnReports = ReturnType<typeof createOwnReports>;

/** Adds to each member its unusual states and its last error. */
export const withWords = (
  cluster: ClusterState,
  reports: readonly OwnReport[],
  { backlogs }: Traffic,
): ClusterState => ({
  ...cluster,
  members: cluster.members.map((member) => {
    const { states = [], lastError = null } = reports.find(({ node }) => node === member.node) ?? {};
    const ofQueue = backlogs.find(({ node, words }) => node === member.node && words !== undefined)?.words;
    const words = [
      ofQueue === undefined ? [] : asWords(ofQueue),
      ...states.slice(0, MAX_WORDS - 1).map((each) => each.words),
      lastError ?? [],
    ].flat();
    return words.length === 0 ? member : { ...member, words };
  }),
});
