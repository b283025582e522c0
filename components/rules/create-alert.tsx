import { useRights } from '#components/accounts/rights.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';

/** Begins a rule with the query of a chart. */
export const CreateAlert = ({ query, className }: { query: string | undefined; className: string }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  if (!useRights().isAnyEditor || isPast || query === undefined) return null;
  return (
    <Link href={`/rules/new?query=${encodeURIComponent(query)}`} className={className} prefetch={false}>
      {t('explore.make-rule')}
    </Link>
  );
};
