import { LineCounter } from 'yaml';

import { withoutEnvironment } from '#lib/config/environment.ts';
import type { ConfigProblem } from '#lib/config/problem.ts';
import type { DiscoveredGroup } from '#lib/discovery/discovery.ts';
import type { ScrapeJob } from '#lib/metrics/config/scrape-jobs.ts';
import type { SeriesChange } from '#lib/metrics/scrape/series-change.ts';
import type { ScrapeTarget } from '#lib/metrics/scrape/target.ts';
import type { ScrapingService } from '#lib/metrics/service/scraping.ts';
import { targetsOf } from '#lib/metrics/service/targets.ts';
import { refusal } from '#lib/model/refusal.ts';
import { maskQuery } from '#lib/model/rights/secret.ts';
import { formatDuration } from '#lib/model/time.ts';
import { limitedDocuments, LimitExceeded } from '#lib/model/yaml/limits.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import type { ConfigManager } from '#lib/settings/config-manager.ts';
import type { Config } from '#lib/settings/config.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { targetChanges } from './target-changes.ts';
import type { ConfiguredTarget, TargetChange } from './target-changes.ts';

/** What a configuration would change if it replaced the active one. */
export interface ConfigCheck {
  /** Why it would be rejected; empty: it is valid. */
  readonly problems: readonly ConfigProblem[];
  readonly warnings: readonly ConfigProblem[];
  readonly changes: readonly (TargetChange & {
    /** Null: the series would stay as they are, except for the labels of the target. */
    readonly series: SeriesChange | null;
  })[];
  /** Jobs whose targets are only known once they are discovered. */
  readonly undiscovered: readonly string[];
}

type Found = ReadonlyMap<string, readonly DiscoveredGroup[]>;

const scrapeTarget = (target: ScrapeTarget): ConfiguredTarget => ({
  job: target.job,
  address: maskQuery(target.url),
  labels: { ...target.labels, __scrape_interval__: formatDuration(target.intervalMs) },
});

/** The configured heartbeat targets and cluster members. */
const checkedTargets = ({ heartbeats, clusters }: Config): ConfiguredTarget[] => [
  ...heartbeats.flatMap(({ name: job, groups, unrelabelled }) =>
    [...groups, ...unrelabelled].flatMap(({ targets, labels }) =>
      targets.map((address) => ({ job, address, labels })),
    ),
  ),
  ...clusters.flatMap(({ name: job, system, seeds, members }) => [
    ...seeds.map((address) => ({ job, address, labels: { system } })),
    ...members.map(({ address, node, zone, host }) => ({
      job,
      address,
      labels: { system, node, ...(zone === null ? {} : { zone }), ...(host === null ? {} : { host }) },
    })),
  ]),
];

/** The discovered targets that a job would have, too, because it discovers them in the same way as now. */
const foundAlike = (scrapes: readonly ScrapeJob[], now: readonly ScrapeJob[], found: Found): Found => {
  const discoveries = new Map(now.map((job) => [job.name, JSON.stringify(job.discoveries)]));
  return new Map(
    scrapes.flatMap(({ name, discoveries: next }) => {
      const groups = found.get(name);
      return groups !== undefined && discoveries.get(name) === JSON.stringify(next) ? [[name, groups]] : [];
    }),
  );
};

/** A text in a request has lower limits than the file: it is read by the thread that responds to requests. */
const requireWithinLimits = (text: string): void => {
  const lines = new LineCounter();
  try {
    limitedDocuments(text, lines, {});
  } catch (cause) {
    if (!(cause instanceof LimitExceeded)) throw cause;
    const { line, col } = lines.linePos(cause.offset);
    throw refusal('bad-request', `${line}:${col}: invalid YAML: ${cause.message}`);
  }
};

/**
 * Compares a configuration with the active one. Nothing is changed.
 * @throws Error with code `bad-request` if the text exceeds a limit of YAML
 */
export const checkConfig = async (
  text: string,
  manager: Pick<ConfigManager, 'current' | 'discovered'>,
  scraping: Pick<Remote<ScrapingService>, 'preview'>,
): Promise<ConfigCheck> => {
  requireWithinLimits(text);
  const now = manager.current();
  const loaded = withoutEnvironment(() => loadConfig(text, now.file));
  if (!loaded.ok) return { problems: loaded.problems, warnings: [], changes: [], undiscovered: [] };
  const { config, warnings } = loaded;
  const found: Found = new Map(manager.discovered().scrapes);
  const known = foundAlike(config.scrapes, now.scrapes, found);
  const undiscovered = config.scrapes
    .filter(({ name, discoveries }) => discoveries.length > 0 && !known.has(name))
    .map(({ name }) => name);
  const isKnown = ({ job }: ScrapeTarget): boolean => !undiscovered.includes(job);
  const next = targetsOf(config, known).active.filter(isKnown);
  const changes = targetChanges(
    [...targetsOf(now, found).active.filter(isKnown).map(scrapeTarget), ...checkedTargets(now)],
    [...next.map(scrapeTarget), ...checkedTargets(config)],
  );
  const series = new Map<string, SeriesChange>();
  for (const [i, change] of (await scraping.preview(next)).entries()) {
    const target = next[i];
    if (target !== undefined && change !== null) series.set(`${target.job} ${maskQuery(target.url)}`, change);
  }
  const seriesOf = ({ job, address }: ConfiguredTarget | TargetChange): SeriesChange | null =>
    series.get(`${job} ${address}`) ?? null;
  const listed = new Set(changes.map(({ job, address }) => `${job} ${address}`));
  return {
    problems: [],
    warnings,
    changes: [
      ...changes.map((change) => ({ ...change, series: seriesOf(change) })),
      ...next.map(scrapeTarget).flatMap((target) => {
        const change = listed.has(`${target.job} ${target.address}`) ? null : seriesOf(target);
        const { job, address, labels } = target;
        return change === null ? [] : [{ job, address, before: labels, after: labels, series: change }];
      }),
    ],
    undiscovered,
  };
};
