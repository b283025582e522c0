import { Glyph } from '#components/marks/glyphs.tsx';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';

/** Keeps "all are healthy" from being read as a statement about the clusters that were found, but can't be read. */
export const UnreadNotice = () => {
  const t = useTranslations();
  const count = useSnapshot().status?.kubernetes?.unread ?? 0;
  if (count === 0) return null;
  return (
    <p className="st mb-3 flex text-ink-2" data-testid="unread-notice">
      <Glyph name="unknown" />
      <Link href="/settings/targets#kubernetes" className="whitespace-normal underline">
        {t('kubernetes.unread', { count })}
      </Link>
    </p>
  );
};
