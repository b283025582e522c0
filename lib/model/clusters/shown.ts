import { effectOf, explainingMaintenance } from './finding.ts';
import type { Judged } from './finding.ts';
import type { NodeFlag, NodeState } from './node.ts';

export type ShownState = NodeState | 'maintenance' | 'degraded';

/** Whether these flags of a node say that it is degraded or unstable. */
export const hasCondition = (flags: readonly unknown[] = []): boolean =>
  flags.includes('degraded') || flags.includes('unstable');

/** What pages call a node or a member. In maintenance, it is expected to be away. */
export const shownState = (node: {
  readonly state: NodeState;
  readonly flags?: readonly NodeFlag[];
  readonly isMaintained?: boolean | undefined;
  readonly isDegraded?: boolean | undefined;
}): ShownState => {
  if ((node.isMaintained ?? node.flags?.includes('maintenance')) === true) return 'maintenance';
  return node.state === 'up' && (node.isDegraded ?? hasCondition(node.flags)) ? 'degraded' : node.state;
};

/** For sorting nodes worst first. */
export const STATE_RANK: Readonly<Record<ShownState, number>> = {
  down: 0,
  suspect: 1,
  recovering: 2,
  degraded: 3,
  unknown: 4,
  maintenance: 5,
  up: 6,
};

interface Verdict extends Judged {
  readonly diagnosis?: object | null | undefined;
}

/** Whether maintenance is all that keeps a cluster from being healthy. */
export const isPlanned = (verdict: Verdict): boolean =>
  ['endangers', 'weakens'].includes(effectOf(verdict)) &&
  explainingMaintenance(verdict) !== null &&
  verdict.diagnosis == null;

const WORST_FIRST = [
  'stops-writes',
  'stops-some-writes',
  'harms-data',
  'endangers',
  'weakens',
  'hides',
  'planned',
  'none',
];

/** For sorting clusters worst first: any failure comes before maintenance. */
export const verdictRank = (verdict: Verdict): number => {
  const effect = effectOf(verdict);
  return WORST_FIRST.indexOf(isPlanned(verdict) ? 'planned' : effect === 'slows' ? 'weakens' : effect);
};

type Detail = Readonly<Record<string, unknown>>;

/** Whether an event or a segment is about a node in maintenance. */
export const tellsOfMaintenance = ({ flags }: Detail): boolean =>
  Array.isArray(flags) && flags.includes('maintenance');

/** The same as `shownState`, for a segment of a lane. Its own value stays as detected, since uptime counts it. */
export const shownValue = ({
  value,
  detail,
}: {
  readonly value: string;
  readonly detail: Detail;
}): string => {
  if (tellsOfMaintenance(detail)) return 'maintenance';
  return value === 'up' && Array.isArray(detail.flags) && hasCondition(detail.flags) ? 'degraded' : value;
};

/** How many nodes pages show in a state. In the counts of the API, degraded nodes are up, too. */
export const shownCount = (
  {
    nodes,
    degradedNodes = 0,
  }: {
    readonly nodes: Readonly<Record<Exclude<ShownState, 'degraded'>, number>>;
    readonly degradedNodes?: number | undefined;
  },
  state: ShownState,
): number => (state === 'degraded' ? degradedNodes : nodes[state] - (state === 'up' ? degradedNodes : 0));

/** How the fleet map marks members, worst first. */
export const MEMBER_MARKS = [
  'down',
  'cut-off',
  'suspect',
  'recovering',
  'degraded',
  'unknown',
  'maintenance',
  'leader',
  'up',
] as const;
