import { useTranslations } from '#components/translations.tsx';
import type { NodeFlag } from '#lib/model/clusters/node.ts';
import { STATUS_WORD, STATUSES } from '#lib/model/status.ts';
import type { Status, StatusCounts } from '#lib/model/status.ts';

import { Glyph, Marked, STATUS_INK } from './glyphs.tsx';
import type { GlyphName } from './glyphs.tsx';

export const StatusMark = ({ status }: { status: Status }) => (
  <Marked glyph={status} ink={STATUS_INK[status]} word={useTranslations()(STATUS_WORD[status])} />
);

/** Tags behind the name of a node, such as "restarted". Its state shows maintenance and degraded; flapping is unstable. */
export const Flags = ({ flags }: { flags: readonly NodeFlag[] }) => {
  const t = useTranslations();
  return flags
    .filter((flag) => !['maintenance', 'degraded', 'flapping'].includes(flag))
    .map((flag) => (
      <span key={flag} className="tag ml-2">
        {t(`ui.flag.${flag}`)}
      </span>
    ));
};

/** A count with its glyph. Zero is dimmed; null means unknown. */
export const Count = ({
  glyph,
  ink,
  word,
  count,
  size = 11,
}: {
  glyph: GlyphName | Status;
  ink: string;
  word: string;
  count: number | null;
  size?: number;
}) => (
  <span className={`st ${count === 0 || count === null ? 'zero' : ink}`} title={word}>
    <Glyph name={glyph} size={size} />
    {count ?? '–'}
    <span className="sr-only"> {word}</span>
  </span>
);

export const StatusCount = ({ status, count }: { status: Status; count: number | null }) => (
  <Count
    glyph={status}
    ink={STATUS_INK[status]}
    word={useTranslations()(STATUS_WORD[status])}
    count={count}
  />
);

/** The counts that aren't zero, the worst first. */
export const StatusCountList = ({ counts }: { counts: StatusCounts }) =>
  STATUSES.map((status) => {
    const count = counts[status] ?? 0;
    return count > 0 && <StatusCount key={status} {...{ status, count }} />;
  });
