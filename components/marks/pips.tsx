import { useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';

import { Glyph } from './glyphs.tsx';

const ORDER: Readonly<Record<NodeState, number>> = { up: 0, recovering: 1, suspect: 2, unknown: 3, down: 4 };
const MAX_DRAWN = 9;

/** One glyph per voter, healthy ones first, with a bar where the majority is reached. */
export const QuorumPips = ({
  voters,
  quorum: { quorumSize, rule },
}: {
  voters: readonly { readonly node: string; readonly state: NodeState }[];
  quorum: Pick<NonNullable<ClusterDto['quorum']>, 'quorumSize' | 'rule'>;
}) => {
  const t = useTranslations();
  const sorted = voters.toSorted((a, b) => ORDER[a.state] - ORDER[b.state] || a.node.localeCompare(b.node));
  const label = t('ui.pips', {
    up: voters.filter((voter) => voter.state === 'up').length,
    voters: voters.length,
    quorumSize,
    rule,
  });
  if (sorted.length > MAX_DRAWN) return <span>{label}</span>;
  return (
    <span role="img" aria-label={label} title={label} className="inline-flex items-center gap-1">
      {sorted.map((voter, place) => (
        <span key={voter.node} className="inline-flex items-center gap-1">
          <Glyph name={voter.state} size={13} />
          {place === quorumSize - 1 && <span className="mx-0.5 h-5 w-0.5 bg-ink" />}
        </span>
      ))}
    </span>
  );
};
