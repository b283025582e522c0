import type { Scope } from '#lib/dashboards/questions.ts';
import { scrapeIntervals } from '#lib/dashboards/questions.ts';
import type { Labels, Source } from '#lib/dashboards/source.ts';
import { fetchOwn } from '#lib/view/client/http.ts';
import { queryLogs } from '#lib/view/client/loki.ts';
import { queryAt, queryRange, successOf } from '#lib/view/client/prometheus.ts';
import type { QueryAnswer } from '#lib/view/client/prometheus.ts';

/** A longer selector may not fit into a URL. */
const MAX_SELECTOR = 2000;

const read = async <Data>(path: string, init: RequestInit = {}): Promise<Data | undefined> =>
  (await successOf<Data>(await fetchOwn(path, init))).data;

/** Quorate's own metrics and logs. */
export const apiSource: Source<QueryAnswer> = {
  query: (question) => {
    if (question.language === 'logql') return queryLogs(question);
    return question.isInstant ? queryAt({ ...question, at: question.to }) : queryRange(question);
  },
  labelValues: async (label, selector, { from, to }, language) => {
    const api = language === 'logql' ? '/loki/api/v1' : '/api/v1';
    const body = new URLSearchParams({
      start: new Date(from).toISOString(),
      end: new Date(to).toISOString(),
    });
    const isLong = selector.length > MAX_SELECTOR;
    if (selector !== '') body.set(language === 'logql' && !isLong ? 'query' : 'match[]', selector);
    const path = label === '' ? 'labels' : `label/${encodeURIComponent(label)}/values`;
    if (!isLong) return (await read<string[]>(`${api}/${path}?${body.toString()}`)) ?? [];
    const series = (await read<Labels[]>(`${api}/series`, { method: 'POST', body })) ?? [];
    return [
      ...new Set(series.flatMap((labels) => (label === '' ? Object.keys(labels) : (labels[label] ?? [])))),
    ].sort();
  },
};

/** The longest scrape interval of each job. */
export const readScrapeIntervals = async (): Promise<Scope['scrapeMs']> => {
  const [targets, jobs = []] = await Promise.all([
    read<{ activeTargets: { labels: Labels; scrapeInterval: string }[] }>('/api/v1/targets?state=active'),
    read<string[]>('/api/v1/label/job/values?match[]=up').catch(() => []), // the panels name a store that fails
  ]);
  return scrapeIntervals(targets?.activeTargets ?? [], jobs);
};
