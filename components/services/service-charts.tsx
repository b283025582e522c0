import { useRanges } from '#components/explore/use-answers.ts';
import { chartLines } from '#components/explore/chart-lines.ts';
import { Lines } from '#components/profile/key-charts.tsx';
import { Link } from '#components/shell/link.tsx';
import { useRange } from '#components/shell/time-range.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useTranslations } from '#components/translations.tsx';
import { FAILING_SHARE, SERVICE_METRICS } from '#lib/model/service.ts';
import { timeGrid } from '#lib/model/time-grid.ts';
import { NO_UNITS } from '#lib/model/units/unit-of.ts';

/** PromQL for a series of one service. */
export const seriesOf = (metric: keyof typeof SERVICE_METRICS, id: string): string =>
  `${SERVICE_METRICS[metric]}{service=${JSON.stringify(id)}}`;

/** When the present errors of a service began. Nothing if that wasn't seen within the page's range. */
export const FailingSince = ({ id }: { id: string }) => {
  const t = useTranslations();
  const errors = seriesOf('errors', id);
  const { data = [], grid } = useRanges(
    [`max(timestamp(${errors}) * (${errors} >= bool ${FAILING_SHARE}))`],
    timeGrid(useNow(), useRange().spanMs),
  );
  const seconds = (grid && chartLines(data, grid, NO_UNITS)[0]?.values) ?? [];
  const lastWell = seconds.lastIndexOf(0);
  const since = lastWell === -1 ? null : seconds[lastWell + 1];
  return since == null ? null : (
    <span>{t('services.failing-since', { sinceAt: new Date(1000 * since).toISOString() })}</span>
  );
};

/** The rate, errors and latency of the calls to a service. Each title opens its query in Explore. */
export const ServiceCharts = ({ id, isTcp }: { id: string; isTcp: boolean }) => {
  const t = useTranslations();
  const charts = [
    { metric: 'requests', by: 'service', unit: null },
    { metric: 'errors', by: 'service', unit: 'ratio' },
    ...(isTcp ? [] : ([{ metric: 'latency', by: 'quantile', unit: 'seconds' }] as const)),
  ] as const;
  return (
    <div className="mt-4 grid grid-cols-[repeat(auto-fit,minmax(min(100%,290px),1fr))] gap-x-8 gap-y-5 border-t border-line-2 py-3">
      {charts.map(({ metric, by, unit }) => (
        <section key={metric} className="min-w-0" data-chart={metric}>
          <div className="head relative z-[1]">
            <h2>
              <Link
                href={`/explore?source=local&expr=${encodeURIComponent(seriesOf(metric, id))}`}
                prefetch={false}
              >
                {t(`services.chart-${isTcp && metric === 'requests' ? 'connections' : metric}`)}
              </Link>
            </h2>
            {metric !== 'errors' && <span className="note">{t('profile.window', { spanMs: 300_000 })}</span>}
          </div>
          <Lines
            chart={{ unit, queries: [{ kind: 'each', expr: `max by (${by}) (${seriesOf(metric, id)})` }] }}
          />
        </section>
      ))}
    </div>
  );
};
