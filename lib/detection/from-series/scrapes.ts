import type { MetricSample } from '#lib/consensus/readings/rules.ts';
import type { Ms } from '#lib/model/time.ts';
import { SINCE_RISE } from '#lib/systems/series-source.ts';

import type { Recent } from './recent.ts';

/** Remote write may deliver the samples of one scrape in several batches. */
const BATCH_MS = 5000;

const seriesText = ({ labels: { __name__: name, ...labels } }: MetricSample): string => {
  const pairs = Object.entries(labels).map(
    ([label, value]) =>
      `${label}="${value.replaceAll(/["\\]/g, String.raw`\$&`).replaceAll('\n', String.raw`\n`)}"`,
  );
  return `${name}{${pairs.join(',')}}`;
};

/** In the text format. */
export const textOf = (samples: readonly MetricSample[]): string =>
  samples.map((sample) => `${seriesText(sample)} ${sample.value}\n`).join('');

/**
 * Puts a member's last scrape together again; empty if it failed.
 * @param own its series, the least recent first
 * @param wanted the names of the metrics and labels to keep
 */
export const lastScrape = (
  marker: Recent,
  own: readonly Recent[],
  intervalMs: Ms,
  wanted: { readonly metrics: ReadonlySet<string>; readonly labels: readonly string[] },
): MetricSample[] => {
  if (marker.hasEnded) return [];
  const samples = own
    // Not every sender marks the end of a series.
    .filter(
      ({ at, hasEnded, value }) =>
        !hasEnded && Number.isFinite(value) && marker.at - at <= intervalMs + BATCH_MS,
    )
    .flatMap(({ labels: all, value, since, at }): MetricSample[] => {
      const name = all.__name__ ?? '';
      const labels = Object.fromEntries(
        Object.entries(all).filter(([label]) => wanted.labels.includes(label)),
      );
      if (wanted.metrics.has(name)) return [{ labels: { __name__: name, ...labels }, value }];
      return value > 0 && since > marker.firstAt
        ? [{ labels: { __name__: name + SINCE_RISE }, value: at - since }]
        : [];
    });
  // Two Prometheus servers may write the same series. Rules take the first match, which must be the newest.
  return [...new Map(samples.map((sample) => [seriesText(sample), sample])).values()].reverse();
};
