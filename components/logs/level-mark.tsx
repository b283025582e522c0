import { Glyph } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { LogLevel } from '#lib/logs/api/schema.ts';

const GLYPHS: Readonly<Partial<Record<LogLevel, GlyphName>>> = {
  critical: 'critical',
  error: 'down',
  warn: 'warning',
};
const INKS: Readonly<Partial<Record<LogLevel, string>>> = {
  critical: 'text-down-ink',
  error: 'text-down-ink',
  warn: 'text-suspect-ink',
};

/** The level of a line. Only what may need attention has a glyph. */
export const LevelMark = ({ level }: { level: LogLevel }) => {
  const t = useTranslations();
  const glyph = GLYPHS[level];
  return (
    <span className={`inline-flex items-center gap-1 ${INKS[level] ?? 'text-ink-3'}`}>
      {glyph !== undefined && <Glyph name={glyph} size={11} />}
      {t(`logs.level.${level}`)}
    </span>
  );
};
