import { effectOf, explainingMaintenance } from './finding.ts';
import type { Judged } from './finding.ts';
import type { NodeFlag, NodeState } from './node.ts';

export type ShownState = NodeState | 'maintenance' | 'degraded';

/** Whether these flags of a node say that it is degraded or unstable. */
export const hasCondition = (flags: readonly unknown[] = []): boolean =>
  flags.includes('degraded') || flags.includes('unstable');

/** What the failure detector says of a node. In maintenance, it is expected to be away. */
export const shownState = (node: {
  readonly state: NodeState;
  readonly flags?: readonly NodeFlag[];
  readonly isMaintained?: boolean | undefined;
  readonly isDegraded?: boolean | undefined;
}): ShownState => {
  if ((node.isMaintained ?? node.flags?.includes('maintenance')) === true) return 'maintenance';
  return node.state === 'up' && (node.isDegraded ?? hasCondition(node.flags)) ? 'degraded' : node.state;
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
