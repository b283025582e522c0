import { useRights } from '#components/accounts/rights.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';

/** What a chart tells the rule that begins with it. These are the parameters of `/rules/new`. */
export interface Charted {
  readonly query: string;
  /** The one in which the chart shows the values; empty: none. */
  readonly unit: string;
  readonly title?: string;
  /** `remote`: the chart reads the metrics store. */
  readonly source?: 'remote' | undefined;
}

/** Begins a rule with the query of a chart. @param of tells the queries of one chart apart */
export const CreateAlert = ({
  chart,
  of,
  className,
}: {
  chart: Charted;
  of?: string | undefined;
  className: string;
}) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  if (!useRights().isAnyEditor || isPast) return null;
  const search = new URLSearchParams(Object.entries(chart).filter(([, value]) => value !== undefined));
  return (
    <Link href={`/rules/new?${search.toString()}`} className={className} prefetch={false}>
      {of === undefined ? t('explore.make-rule') : t('explore.make-rule-of', { name: of })}
    </Link>
  );
};
