import { CAUSES, DOUBTS, IMPACTS } from '#lib/model/clusters/finding.ts';
import type { CauseKind, DoubtKind, Effect, FindingKind, ImpactKind } from '#lib/model/clusters/finding.ts';

import type { Finding } from '../findings/facts.ts';

const EFFECTS: Readonly<Record<FindingKind, Effect>> = { ...IMPACTS, ...CAUSES, ...DOUBTS };
const ORDER: readonly string[] = Object.keys(IMPACTS);

export const effectOf = ({ kind }: Finding): Effect => EFFECTS[kind];

/** The findings of a cluster by their role, each list with the most important one first. */
export interface Ranking {
  readonly impacts: readonly Finding<ImpactKind>[];
  readonly causes: readonly Finding<CauseKind>[];
  readonly doubts: readonly Finding<DoubtKind>[];
  /** That of the first finding that has any. */
  readonly effect: Effect;
}

export const rank = (findings: readonly Finding[]): Ranking => {
  const among = <Kind extends FindingKind>(kinds: Readonly<Record<Kind, Effect>>): Finding<Kind>[] =>
    findings.filter((each): each is Finding<Kind> => each.kind in kinds);
  const impacts = among(IMPACTS).toSorted((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
  const causes = among(CAUSES);
  const doubts = among(DOUBTS);
  const effect = [...impacts, ...causes, ...doubts].map(effectOf).find((each) => each !== 'none') ?? 'none';
  return { impacts, causes, doubts, effect };
};
