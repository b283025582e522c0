import { useTranslations } from '#components/translations.tsx';
import type { Level, NodeFlag } from '#lib/model/clusters/node.ts';
import type { ShownState } from '#lib/model/clusters/shown.ts';

import { Glyph, LEVEL_GLYPH, LEVEL_INK, Marked, STATE_INK } from './glyphs.tsx';
import type { GlyphName } from './glyphs.tsx';

export const LevelMark = ({ level }: { level: Level }) => {
  const t = useTranslations();
  return <Marked glyph={LEVEL_GLYPH[level]} ink={LEVEL_INK[level]} word={t(`ui.level.${level}`)} />;
};

export const StateMark = ({ state }: { state: ShownState }) => {
  const t = useTranslations();
  return <Marked glyph={state} ink={STATE_INK[state]} word={t(`ui.state.${state}`)} />;
};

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
  glyph: GlyphName;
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

export const StateCount = ({ state, count }: { state: ShownState; count: number | null }) => (
  <Count glyph={state} ink={STATE_INK[state]} word={useTranslations()(`ui.state.${state}`)} count={count} />
);
