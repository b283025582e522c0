import { useRef, useState } from 'react';
import useSWR from 'swr';

import { Overlay } from '#components/shell/dialog.tsx';
import { SearchBox } from '#components/shell/search-box.tsx';
import { useTranslations } from '#components/translations.tsx';
import { visible } from '#lib/messages/visible.ts';
import { readMetrics } from '#lib/view/client/prometheus.ts';
import type { Metric, Source } from '#lib/view/client/prometheus.ts';

const MAX_METRICS = 200;

/**
 * The expression that is usually wanted of a metric: the rate of a counter or a native histogram, the 99th percentile of
 * a classic histogram.
 */
const usualExpression = ({ name, type }: Metric): string => {
  if (name.endsWith('_bucket')) return `histogram_quantile(0.99, sum by (le) (rate(${name}[5m])))`;
  const metric = /^[a-zA-Z_:][\w:]*$/.test(name) ? name : `{${JSON.stringify(name)}}`;
  const isCounter = type === 'counter' || /_(?:total|sum|count)$/.test(name);
  if (type === 'histogram' && !isCounter && !name.endsWith('_created')) return `sum(rate(${metric}[5m]))`;
  return isCounter ? `rate(${metric}[5m])` : metric;
};

/** Finds a metric by its name or description. All words must occur. */
const matches = ({ name, help }: Metric, words: readonly string[]): boolean => {
  const text = `${name} ${help}`.toLowerCase();
  return words.every((word) => text.includes(word));
};

/** All metrics with their descriptions. Choosing one inserts the usual expression for it. */
export const MetricBrowser = ({
  source,
  onChoose,
  onClose,
}: {
  source: Source;
  onChoose: (expr: string) => void;
  onClose: () => void;
}) => {
  const t = useTranslations();
  const box = useRef<HTMLInputElement>(null);
  const [search, setSearch] = useState('');
  const { data, error } = useSWR<Metric[], Error>(['metrics', source], () => readMetrics(source));
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const found = (data ?? []).filter((metric) => matches(metric, words));
  return (
    <Overlay open onClose={onClose} title={t('explore.metrics')} shape="sheet">
      <SearchBox
        box={box}
        value=""
        onChange={setSearch}
        label={t('explore.find-metric')}
        hint={t('explore.find-metric-hint')}
      />
      {error !== undefined && (
        <p role="alert" className="mt-3 text-down-ink">
          {t('ui.failed')}: {error.message}
        </p>
      )}
      {data !== undefined && (
        <p className="note my-2" aria-live="polite">
          {found.length > MAX_METRICS
            ? t('explore.metrics-cut', { shown: MAX_METRICS, count: found.length })
            : t('explore.metrics-found', { count: found.length })}
        </p>
      )}
      <ul data-testid="metrics">
        {found.slice(0, MAX_METRICS).map((metric) => (
          <li key={metric.name} className="border-b border-line">
            <button
              type="button"
              className="grid w-full grid-cols-[minmax(0,1fr)_auto] gap-x-3 py-1.5 text-left hover:bg-hover"
              onClick={() => onChoose(usualExpression(metric))}
            >
              <span className="truncate font-mono text-12">{visible(metric.name)}</span>
              <span className="text-12 text-ink-3">{metric.type === 'unknown' ? '' : metric.type}</span>
              {metric.help !== '' && (
                <span className="col-span-2 text-12 text-ink-2">{visible(metric.help)}</span>
              )}
            </button>
          </li>
        ))}
      </ul>
    </Overlay>
  );
};
