import { parse } from 'yaml';
import { z } from 'zod';

import type { Config } from '#lib/settings/config.ts';
import { targetsOf } from '#lib/metrics/service/targets.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { maskQuery } from '#lib/model/rights/secret.ts';
import { targetChanges } from '#lib/targets/target-changes.ts';

const ConfigAnswer = z.object({ data: z.object({ yaml: z.string() }) });
const TargetsAnswer = z.object({
  data: z.object({
    activeTargets: z.array(
      z.object({ scrapePool: z.string(), scrapeUrl: z.string(), labels: z.record(z.string(), z.string()) }),
    ),
  }),
});
const Jobs = z.object({ scrape_configs: z.array(z.object({ job_name: z.string() })).nullish() }).nullable();

const labelsText = (labels: Labels): string =>
  Object.entries(labels)
    .sort()
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(', ');

/**
 * Compares the scrape targets of a configuration with those of a running instance.
 * @param get requests a path of the instance
 * @returns one line for each target that would be added (`+`), removed (`-`) or get other labels (`~`), and for each
 * job whose targets are discovered, which only a running instance can do
 */
export const configChanges = async (
  config: Config,
  get: (path: string) => Promise<unknown>,
): Promise<string[]> => {
  const { yaml } = ConfigAnswer.parse(await get('/api/v1/status/config')).data;
  const { activeTargets } = TargetsAnswer.parse(await get('/api/v1/targets?state=active')).data;
  const before = new Set((Jobs.parse(parse(yaml))?.scrape_configs ?? []).map(({ job_name: name }) => name));
  const discovered = new Set(
    config.scrapes.filter(({ discoveries }) => discoveries.length > 0).map(({ name }) => name),
  );
  const changes = targetChanges(
    activeTargets
      .filter(({ scrapePool }) => before.has(scrapePool) && !discovered.has(scrapePool))
      .map(({ scrapePool, scrapeUrl, labels }) => ({ job: scrapePool, address: scrapeUrl, labels })),
    targetsOf(config, new Map())
      .active.filter(({ job }) => !discovered.has(job))
      .map(({ job, url, labels }) => ({ job, address: maskQuery(url), labels })),
  );
  return [
    ...changes.map(({ job, address, before: old, after }) => {
      const sign = old === null ? '+' : after === null ? '-' : '~';
      return `${sign} ${job} ${address} {${labelsText(after ?? old ?? {})}}`;
    }),
    ...[...discovered].map((name) => `? ${name}: its targets are discovered while Quorate runs`),
  ];
};
