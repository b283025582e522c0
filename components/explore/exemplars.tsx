import { useLatest } from '#components/charts/use-latest.ts';
import { SectionHead } from '#components/marks/section-head.tsx';
import { traceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import { metricUnitOf } from '#lib/model/units/unit-of.ts';
import { queryExemplars } from '#lib/view/client/prometheus.ts';
import { measureText } from '#lib/view/format/measure.ts';

import { useUnits } from './use-units.ts';

const MAX_LISTED = 8;

/** The traces in which the highest values of a chart were measured. Nothing if its metrics have no exemplars. */
export const Exemplars = ({ expressions, grid }: { expressions: readonly string[]; grid: TimeGrid }) => {
  const t = useTranslations();
  const lang = useLang();
  const units = useUnits();
  const { clock } = useTimes();
  const { data = [] } = useLatest(['exemplars', expressions, grid.stepMs], grid.to, async () =>
    (await Promise.all(expressions.map((expr) => queryExemplars(expr, grid.from, grid.to)))).flat(),
  );
  // A trace may have been measured several times.
  const traces = data.filter(
    ({ traceId }, place) => data.findIndex((other) => other.traceId === traceId) === place,
  );
  if (traces.length === 0) return null;
  return (
    <section className="mt-6" data-testid="exemplars">
      <SectionHead title={t('explore.exemplars')} note={t('explore.exemplars-note')} />
      <ol>
        {traces.slice(0, MAX_LISTED).map(({ traceId, at, value, series }) => (
          <li key={traceId} className="border-b border-line">
            <Link href={traceHref(traceId)} className="flex min-h-7 items-baseline gap-4 py-1">
              <span className="text-ink-3">{clock(at)}</span>
              <b className="min-w-16 text-right">
                {measureText(value, metricUnitOf(series.__name__ ?? '', units), lang)}
              </b>
              <span className="min-w-0 flex-1 truncate font-mono text-12 text-ink-2">
                {series.__name__?.replace(/_bucket$/, '')} {series.node ?? series.instance}
              </span>
            </Link>
          </li>
        ))}
      </ol>
    </section>
  );
};
