import { useInstant } from '#components/shell/instant.tsx';
import { LoadingChart } from '#components/shell/failure.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import { shownValue } from '#lib/model/clusters/shown.ts';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';
import type { Ms } from '#lib/model/time.ts';

import { useLatest } from '#components/charts/use-latest.ts';
import { bandOf } from '#lib/model/state-shapes.ts';

import { LanesChart } from './lanes-chart.tsx';

const REFRESH_MS = 5000;

/** Node states over a range that ends at the page's time, one lane per node. Gaps are missing observations. */
export const StateLanes = ({
  of,
  spanMs,
}: {
  /** One node, or all members of a cluster, which share one lane with `merge`. */
  of: { readonly node: string } | { readonly cluster: string; readonly merge?: 'worst' };
  spanMs: Ms;
}) => {
  const t = useTranslations();
  const now = useNow();
  const instant = useInstant();
  const { data, error, isLoading } = useLatest(
    ['states', of, spanMs],
    null,
    async () => {
      const to = instant.now();
      const range = {
        from: new Date(Math.max(0, to - spanMs)).toISOString(),
        to: new Date(to).toISOString(),
      };
      const { lanes } = await getJson(address('/api/timeline', { ...range, kinds: ['state'], ...of }));
      return { lanes, to };
    },
    REFRESH_MS,
  );
  const nameOf = useNameOf();
  if (data === undefined || isLoading || error !== undefined)
    return <LoadingChart error={error} className="h-[46px]" />;
  const { lanes, to } = data;
  if (lanes.every(({ segments }) => segments.length === 0))
    return <p className="text-ink-3">{t('ui.no-data')}</p>;
  const rows = lanes.map(({ subject, segments }) => ({
    id: subject,
    name: subject === '' ? t('ui.nodes') : nameOf('node', subject),
    bands: segments.map((segment, i) =>
      bandOf(segment, shownValue(segment), i === segments.length - 1 ? to - 2 * REFRESH_MS : Infinity),
    ),
  }));
  return <LanesChart rows={rows} from={now - spanMs} to={now} label={t('ui.state')} />;
};
