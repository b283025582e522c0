import { Glyph } from '#components/marks/glyphs.tsx';
import { risksHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { Pending } from '#components/shell/opening.tsx';
import { useText, useTranslations } from '#components/translations.tsx';
import { riskMark } from '#lib/status/summaries/risks.ts';

import { useRisks } from './use-risks.ts';

/** The most urgent open risks, one line each. Nothing if there are none. @param cluster absent: those of all */
export const OpenRisks = ({
  cluster,
  limit,
  className,
}: {
  cluster?: string;
  limit: number;
  className: string;
}) => {
  const t = useTranslations();
  const write = useText();
  const { isPast } = useInstant();
  const { data, error } = useRisks({ cluster: cluster ?? null, limit });
  if (data === undefined) return !isPast && error === undefined && <Pending />;
  const shown = data.risks.filter(({ acceptance }) => acceptance === null);
  if (shown.length === 0) return null;
  const more = data.counts.open - shown.length;
  return (
    <div className={`flex items-start gap-x-4 text-12 ${className}`} data-testid="open-risks">
      <span className="flex-none py-1 text-ink-3">{t('risks.title')}</span>
      <ul className="min-w-0">
        {shown.map((risk, i) => (
          <li key={risk.id} className="flex flex-wrap gap-x-4">
            <Link href={risksHref(cluster)} prefetch={false} className="flex gap-1.5 py-1 hover:underline">
              <span className="flex h-4 items-center">
                <Glyph name={riskMark(risk)} />
              </span>
              {write(risk.title)}
            </Link>
            {more > 0 && i === shown.length - 1 && (
              <Link href={risksHref(cluster)} prefetch={false} className="quiet py-1">
                {t('risks.more', { count: more })}
              </Link>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
};
