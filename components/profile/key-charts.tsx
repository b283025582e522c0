import { LineKey } from '#components/charts/line-key.tsx';
import { chartLines } from '#components/explore/chart-lines.ts';
import type { ChartLine } from '#components/explore/chart-lines.ts';
import { useRanges } from '#components/explore/use-answers.ts';
import { ValueChart } from '#components/explore/value-chart.tsx';
import { CreateAlert } from '#components/actions/create-alert.tsx';
import { LoadingChart } from '#components/shell/failure.tsx';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRange } from '#components/shell/time-range.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useLang, useNameOf, useText, useTranslations } from '#components/translations.tsx';
import { visible } from '#lib/messages/visible.ts';
import { timeGrid } from '#lib/model/time-grid.ts';
import type { KeyChartDto } from '#lib/status/profile-schema.ts';
import { measureText } from '#lib/view/format/measure.ts';
import { shortNames } from '#lib/model/strings/short-names.ts';
import { UNIT_IDS } from '#lib/model/units/scales.ts';
import { NO_UNITS } from '#lib/model/units/unit-of.ts';

import { useProfile } from './use-profile.ts';
import type { Subject } from './use-profile.ts';

const HEIGHT = 176;
const MAX_LINES = 7;
/** A key has a line of a phone for each name and its value. */
const NAME_CHARS = 34;
/** A limit that is further above all values is only named: drawn, it would flatten them. */
const NEAR_LIMIT = 4;

const peakOf = ({ values }: ChartLine): number => Math.max(...values.map((value) => value ?? -Infinity));

/** One chart over the page's range, with its key. */
export const Lines = ({ chart: { queries, unit } }: { chart: Pick<KeyChartDto, 'queries' | 'unit'> }) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const lang = useLang();
  const { nodes } = useSnapshot();
  const steps = timeGrid(useNow(), useRange().spanMs);
  const {
    data = [],
    grid,
    error,
    isLoading,
  } = useRanges(
    queries.map(({ expr }) => expr),
    steps,
  );
  const failure = error ?? data.find((answered) => 'error' in answered)?.error;
  if (grid === null || isLoading || failure !== undefined)
    return <LoadingChart error={failure} className="h-44" />;
  const nameOfSeries = (labels: Readonly<Record<string, string>>): string =>
    labels.state === undefined
      ? visible(
          nameOf(
            labels.instance === undefined ? 'node' : 'subject',
            nodes.get(labels.node ?? '')?.name ?? Object.values(labels).join(),
          ),
        )
      : t('profile.state', { state: labels.state });
  const named = data.flatMap((answered, i) => {
    const kind = queries[i]?.kind ?? 'each';
    return ('answer' in answered ? answered.answer.series : []).map(({ labels }) => ({
      name: kind === 'each' ? nameOfSeries(labels) : t(`profile.${kind}`),
      ...(kind.endsWith('limit') ? { isLimit: true, isDashed: true, colour: 'var(--threshold)' } : {}),
    }));
  });
  const all = chartLines(data, grid, NO_UNITS).map((line, i) => ({ ...line, letter: '', unit, ...named[i] }));
  const limits = all.filter(({ isLimit }) => isLimit === true);
  const found = all.filter((line) => line.isLimit !== true && peakOf(line) > -Infinity);
  if (found.length === 0) return <p className="text-ink-3">{t('dashboards.no-data')}</p>;
  const lines =
    found.length > MAX_LINES ? found.toSorted((a, b) => peakOf(b) - peakOf(a)).slice(0, MAX_LINES) : found;
  const names = shortNames(
    lines.map(({ name }) => name),
    NAME_CHARS,
  );
  // An area starts at zero, so a disk that hardly changes looks so.
  const isArea = unit === 'ratio' && all.length === 1;
  const near = limits.filter((limit) => lines.some((line) => peakOf(line) * NEAR_LIMIT > peakOf(limit)));
  return (
    <div className="-mt-4">
      <ValueChart lines={[...lines, ...near]} grid={grid} events={[]} isStacked={isArea} height={HEIGHT} />
      <LineKey
        lines={[...lines, ...limits].map((line) => ({
          ...line,
          name: names.get(line.name) ?? line.name,
          dashed: line.isDashed,
          last: measureText(line.values.at(-1) ?? null, unit, lang),
        }))}
      />
      {found.length > MAX_LINES && (
        <p className="note">{t('dashboards.more-series', { count: found.length - MAX_LINES })}</p>
      )}
    </div>
  );
};

/** Response time, the key charts of the system, and the hosts. Each title opens its queries in Explore. */
export const KeyCharts = ({ of }: { of: Subject }) => {
  const t = useTranslations();
  const text = useText();
  const hasStore = typeof useSnapshot().status?.metricStore === 'string';
  const { data, error } = useProfile(of);
  if (data === undefined) return <LoadingChart error={error} className="my-3 h-48" />;
  return (
    <div
      className="grid grid-cols-[repeat(auto-fit,minmax(min(100%,290px),1fr))] gap-x-8 gap-y-5 pb-3 xl:has-[>:nth-child(5)]:grid-cols-3"
      data-testid="key-charts"
    >
      {data.charts.map((chart) => {
        const search = new URLSearchParams(chart.queries.map(({ expr }) => ['expr', expr])).toString();
        return (
          <section key={search} className="min-w-0" data-chart={chart.title.code}>
            <div className="head relative z-[1] flex-wrap">
              <h2>
                <Link href={`/explore?${search}${hasStore ? '&source=local' : ''}`} prefetch={false}>
                  {text(chart.title)}
                </Link>
              </h2>
              {chart.windowMs !== null && (
                <span className="note">{t('profile.window', { spanMs: chart.windowMs })}</span>
              )}
              <CreateAlert
                chart={{
                  query: chart.alertExpr,
                  unit: chart.unit === null ? '' : UNIT_IDS[chart.unit],
                  title: text(chart.title),
                }}
                className="note ml-auto inline-flex min-h-6 items-center"
              />
            </div>
            <Lines chart={chart} />
          </section>
        );
      })}
    </div>
  );
};
