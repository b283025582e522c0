import type { DiscoveredGroup } from '#lib/discovery/discovery.ts';
import { compileRelabel, relabelSteps } from '#lib/discovery/relabel/relabel.ts';
import type { Relabel, RelabelRule, RelabelStep } from '#lib/discovery/relabel/relabel.ts';
import type { HistogramSettings } from '#lib/metrics/exposition/histogram-settings.ts';
import type { ExpositionSettings } from '#lib/metrics/exposition/settings.ts';
import type { ScrapeTarget } from '#lib/metrics/scrape/target.ts';
import { parseScrapeAddress } from '#lib/model/targets/host-port.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { isPublicParameter, maskQuery, SECRET } from '#lib/model/rights/secret.ts';
import { formatDuration, parseDuration } from '#lib/model/time.ts';

import type { MetricsConfig } from '../config/config.ts';
import type { ScrapeJob } from '../config/scrape-jobs.ts';

/** A target that isn't scraped. */
export interface DroppedTarget {
  readonly scrapePool: string;
  readonly discoveredLabels: Labels;
  /** Null: a relabeling rule dropped it. */
  readonly error: string | null;
}

export interface DroppedTargets {
  /** At most `keep_dropped_targets` of each job. */
  readonly targets: readonly DroppedTarget[];
  /** How many each job has. */
  readonly counts: Readonly<Record<string, number>>;
}

export interface ScrapeTargets {
  readonly active: readonly ScrapeTarget[];
  readonly dropped: DroppedTargets;
}

/** A relabeling rule, and the labels after it. */
export interface PoolStep extends RelabelStep {
  readonly rule: RelabelRule;
}

/** Labels by which relabeling can change what is read of the histograms of a target. */
const HISTOGRAM_LABELS = [
  ['readsNative', '__scrape_native_histograms__'],
  ['convertsClassic', '__convert_classic_histograms_to_nhcb__'],
  ['keepsClassic', '__always_scrape_classic_histograms__'],
] as const;

const PARAM = '__param_';
/** Kept for each job that sets no limit. */
const MAX_DROPPED = 1000;

/** The labels of a target before relabeling. Those that discovery set take precedence over the job's. */
const discoveredLabels = (job: ScrapeJob, address: string, labels: Labels): Labels => ({
  __metrics_path__: job.path,
  __scheme__: job.scheme,
  __scrape_interval__: formatDuration(job.intervalMs),
  __scrape_timeout__: formatDuration(job.timeoutMs),
  ...Object.fromEntries(
    HISTOGRAM_LABELS.map(([key, label]) => [label, String(job.exposition.histograms[key])]),
  ),
  job: job.name,
  ...Object.fromEntries(
    Object.entries(job.params).flatMap(([name, [first]]) =>
      first === undefined ? [] : [[`${PARAM}${name}`, first]],
    ),
  ),
  ...Object.fromEntries(Object.entries(labels).filter(([, value]) => value !== '')),
  __address__: address,
});

const urlOf = ({ params }: ScrapeJob, scheme: string, address: string, labels: Labels): URL | null => {
  const path = labels.__metrics_path__ ?? '';
  const url = URL.parse(`${scheme}://${address}${path.startsWith('/') ? '' : '/'}${path}`);
  if (url === null) return null;
  const values = new Map(Object.entries(params).map(([name, list]) => [name, [...list]]));
  for (const [label, value] of Object.entries(labels))
    if (label.startsWith(PARAM)) {
      const name = label.slice(PARAM.length);
      values.set(name, [value, ...(values.get(name) ?? []).slice(1)]);
    }
  for (const [name, list] of values) for (const value of list) url.searchParams.append(name, value);
  return url;
};

/** @returns the interval, or what is wrong with it */
const intervalOf = (labels: Labels, name: string): number | string => {
  const text = labels[name] ?? '';
  const ms = parseDuration(text);
  return ms === null || ms <= 0 ? `${name} is "${text}", which isn’t a duration above 0` : ms;
};

/** How the histograms of a target are read. @returns what is wrong with the labels that say it, or the settings */
const expositionOf = ({ exposition }: ScrapeJob, labels: Labels): ExpositionSettings | string => {
  const { histograms } = exposition;
  const isUnchanged = HISTOGRAM_LABELS.every(([key, label]) => labels[label] === String(histograms[key]));
  if (isUnchanged) return exposition;
  const changed: { -readonly [Key in keyof HistogramSettings]: HistogramSettings[Key] } = { ...histograms };
  for (const [key, label] of HISTOGRAM_LABELS) {
    const text = labels[label] ?? '';
    if (text !== '' && !/^(?:true|false)$/i.test(text)) return `${label} is "${text}", not true or false`;
    changed[key] = text.toLowerCase() === 'true';
  }
  return { ...exposition, histograms: changed };
};

/** Makes a target from its labels after relabeling. @returns what is wrong with them, or the target */
const targetOf = (job: ScrapeJob, found: Labels, labels: Labels): ScrapeTarget | string => {
  const address = parseScrapeAddress(labels.__address__ ?? '');
  if (labels.__address__ === undefined) return 'relabeling left no __address__';
  if (!address.ok) return address.error;
  const intervalMs = intervalOf(labels, '__scrape_interval__');
  const timeoutMs = intervalOf(labels, '__scrape_timeout__');
  if (typeof intervalMs === 'string') return intervalMs;
  if (typeof timeoutMs === 'string') return timeoutMs;
  if (timeoutMs > intervalMs) return 'its scrape timeout is longer than its scrape interval';
  const scheme = labels.__scheme__ ?? '';
  if (scheme !== 'http' && scheme !== 'https') return `__scheme__ is "${scheme}", not http or https`;
  const exposition = expositionOf(job, labels);
  if (typeof exposition === 'string') return exposition;
  const url = urlOf(job, scheme, address.address, labels);
  if (url === null) return `${address.address} can’t be part of a URL`;
  const own = Object.fromEntries(Object.entries(labels).filter(([name]) => !name.startsWith('__')));
  const { name, honorLabels, honorTimestamps, compression, access, limits, failureLog } = job;
  return {
    job: name,
    url: url.href,
    labels: { instance: labels.__address__, ...own },
    discoveredLabels: found,
    intervalMs,
    timeoutMs,
    honorLabels,
    honorTimestamps,
    failureLog,
    compression,
    exposition,
    access,
    limits,
    metricRelabel: job.metricRelabel,
    refusal: job.refusal ?? null,
  };
};

/** The labels with secrets in the path and in URL parameters masked. */
const visible = (labels: Labels): Labels =>
  Object.fromEntries(
    Object.entries(labels).map(([name, value]) => {
      if (name === '__metrics_path__') return [name, maskQuery(value)];
      const isSecret = name.startsWith(PARAM) && !isPublicParameter(name.slice(PARAM.length), value);
      return [name, isSecret ? SECRET : value];
    }),
  );

function* targetsOfJob(
  job: ScrapeJob,
  relabel: Relabel,
  groups: readonly DiscoveredGroup[],
): Generator<ScrapeTarget | DroppedTarget> {
  for (const group of groups)
    for (const address of group.targets) {
      const found = discoveredLabels(job, address, group.labels);
      const labels = relabel(found);
      const target = labels === null ? null : targetOf(job, visible(found), labels);
      yield target === null || typeof target === 'string'
        ? { scrapePool: job.name, discoveredLabels: visible(found), error: target }
        : target;
    }
}

/**
 * All targets to scrape under a configuration, without duplicates (Prometheus documentation, `<relabel_config>`).
 * @param found the discovered targets, by job
 */
export const targetsOf = (
  config: MetricsConfig,
  found: ReadonlyMap<string, readonly DiscoveredGroup[]>,
): ScrapeTargets => {
  const active = new Map<string, ScrapeTarget>();
  const dropped: DroppedTarget[] = [];
  const counts: Record<string, number> = {};
  for (const job of config.scrapes) {
    const left: DroppedTarget[] = [];
    const groups = [...job.groups, ...(found.get(job.name) ?? [])];
    const kept = new Map<string, ScrapeTarget>();
    for (const target of targetsOfJob(job, compileRelabel(job.relabel), groups))
      if ('url' in target)
        kept.set(`${target.job}\u0000${target.url}\u0000${JSON.stringify(target.labels)}`, target);
      else left.push(target);
    const isOver = job.targetLimit > 0 && kept.size > job.targetLimit;
    const refusal = `target_limit exceeded (number of targets: ${kept.size}, limit: ${job.targetLimit})`;
    for (const [key, target] of kept) active.set(key, isOver ? { ...target, refusal } : target);
    counts[job.name] = left.length;
    dropped.push(...left.slice(0, job.keepDropped === 0 ? MAX_DROPPED : job.keepDropped));
  }
  const replicaGroup = config.metricStore?.replicaGroup ?? null;
  if (replicaGroup !== null) for (const [key, target] of active) active.set(key, { ...target, replicaGroup });
  return { active: [...active.values()], dropped: { targets: dropped, counts } };
};

/** What each relabeling rule of a job does to these labels; null: there is no such job. */
export const stepsOfPool = ({ scrapes }: MetricsConfig, pool: string, labels: Labels): PoolStep[] | null => {
  const rules = scrapes.find(({ name }) => name === pool)?.relabel;
  if (rules === undefined) return null;
  return relabelSteps(rules, labels).flatMap((step, i) => {
    const rule = rules[i];
    return rule === undefined ? [] : [{ ...step, rule }];
  });
};
