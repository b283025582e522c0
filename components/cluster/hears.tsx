import { Marked } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';

/** Whether an observer hears a node; null: it doesn't say. */
export const Hears = ({ hears }: { hears: boolean | null }) => {
  const t = useTranslations();
  if (hears === false) return <Marked glyph="down" ink="text-down-ink" word={t('ui.not-heard')} />;
  return <span className="text-ink-2">{t(hears === null ? 'ui.not-asked' : 'ui.heard')}</span>;
};
