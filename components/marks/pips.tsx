import { useTranslations } from '#components/translations.tsx';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { Glyph } from './glyphs.tsx';

const ORDER = ['up', 'recovering', 'suspect', 'unknown', 'maintenance', 'cut-off', 'down'] as const;
const MAX_DRAWN = 9;

/** The marks say whether a vote counts, which it does for as long as the voter runs, whatever its alerts. */
const markOf = (voter: ClusterDto['summary']['voters'][number]): (typeof ORDER)[number] => {
  if (voter.isCutOff) return 'cut-off';
  return voter.isMaintained === true && voter.state !== 'up' && voter.state !== 'recovering'
    ? 'maintenance'
    : voter.state;
};

/** One glyph per voter, those that count first, with a bar where the majority is reached. */
export const QuorumPips = ({
  voters,
  quorum: { quorumSize, rule, voters: total },
  isLabeled = false,
}: {
  voters: Readonly<ClusterDto['summary']['voters']>;
  quorum: Pick<NonNullable<ClusterDto['quorum']>, 'quorumSize' | 'rule' | 'voters'>;
  /** Whether to say so if the voters are Sentinels: the tolerance beside them counts servers, too. */
  isLabeled?: boolean;
}) => {
  const t = useTranslations();
  const sorted = [
    ...voters.map(markOf),
    // Voters that aren't monitored count as well.
    ...Array.from({ length: total - voters.length }, () => 'unknown' as const),
  ].sort((a, b) => ORDER.indexOf(a) - ORDER.indexOf(b));
  const up = sorted.filter((mark) => mark === 'up' || mark === 'recovering').length;
  const cutOff = voters.filter(({ isCutOff }) => isCutOff).length;
  const counts = { up, voters: sorted.length, quorumSize };
  const label = cutOff > 0 ? t('ui.pips-cut', { ...counts, cutOff }) : t('ui.pips', { ...counts, rule });
  if (sorted.length > MAX_DRAWN) return <span>{label}</span>;
  return (
    <span role="img" aria-label={label} title={label} className="inline-flex items-center gap-1">
      {sorted.map((mark, place) => (
        <span key={place} className="inline-flex items-center gap-1">
          <Glyph name={mark} size={13} />
          {place === quorumSize - 1 && <span className="mx-0.5 h-5 w-0.5 bg-ink" />}
        </span>
      ))}
      {isLabeled && QUORUM[rule].hasSentinels && <span className="note ml-1">{t('cluster.sentinels')}</span>}
    </span>
  );
};
