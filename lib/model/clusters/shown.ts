import type { Level, NodeFlag, NodeState } from './node.ts';

export type ShownState = NodeState | 'maintenance';

/** What pages call a node or a member. In maintenance, it is expected to be away. */
export const shownState = (node: {
  readonly state: NodeState;
  readonly flags?: readonly NodeFlag[];
  readonly isMaintained?: boolean | undefined;
}): ShownState =>
  (node.isMaintained ?? node.flags?.includes('maintenance')) === true ? 'maintenance' : node.state;

/** For sorting nodes worst first. */
export const STATE_RANK: Readonly<Record<ShownState, number>> = {
  down: 0,
  suspect: 1,
  recovering: 2,
  unknown: 3,
  maintenance: 4,
  up: 5,
};

interface Verdict {
  readonly level: Level;
  readonly why: { readonly code: string } | null;
  readonly diagnosis?: object | null | undefined;
}

/** Whether maintenance is all that keeps a cluster from being healthy. It never excuses a lost quorum. */
export const isPlanned = ({ level, why, diagnosis }: Verdict): boolean =>
  (level === 'at-risk' || level === 'degraded') && why?.code === 'why.maintenance' && diagnosis == null;

const RANK = { lost: 0, 'at-risk': 1, degraded: 2, unknown: 3, planned: 4, healthy: 5 } as const;

/** For sorting clusters worst first: any failure comes before maintenance. */
export const verdictRank = (verdict: Verdict): number => RANK[isPlanned(verdict) ? 'planned' : verdict.level];

type Detail = Readonly<Record<string, unknown>>;

/** Whether an event or a segment is about a node in maintenance. */
export const tellsOfMaintenance = ({ flags }: Detail): boolean =>
  Array.isArray(flags) && flags.includes('maintenance');

/** The same as `shownState`, for a segment of a lane. Its own value stays as detected, since uptime counts it. */
export const shownValue = ({ value, detail }: { readonly value: string; readonly detail: Detail }): string =>
  tellsOfMaintenance(detail) ? 'maintenance' : value;
