import type { z } from 'zod';

import type { Path } from '#lib/config/access.ts';
import type { Reading } from '#lib/config/reading.ts';
import type { Access } from '#lib/model/targets/access.ts';

import type { metricKeys } from './keys.ts';

type Root = z.infer<typeof metricKeys>;
type JobKeys = NonNullable<Root['scrape_configs']>[number];
type ClassKeys = NonNullable<Root['scrape_classes']>[number];

/** Named defaults of scrape jobs, as `scrapeClasses` of the Prometheus Operator. */
export interface ScrapeClass {
  readonly keys: ClassKeys;
  /** Read once, so that its files are relative to the configuration file, also for jobs in other files. */
  readonly access: Access;
}

/** Reads `scrape_classes`. */
export const scrapeClasses = (entries: readonly ClassKeys[], reading: Reading): ScrapeClass[] => {
  const first = entries.find((entry) => entry.default);
  return entries.map((keys, i) => {
    if (keys.default && keys !== first)
      reading.access.report(
        ['scrape_classes', i, 'default'],
        `scrape class ${first?.name} is the default already; there can be only one`,
      );
    return { keys, access: reading.access.read(keys, ['scrape_classes', i]) };
  });
};

/** The class that a job names, or else the default one; null: none. An unknown name is reported. */
export const classOf = (
  { scrape_class: name }: JobKeys,
  at: Path,
  classes: readonly ScrapeClass[],
  { access }: Reading,
): ScrapeClass | null => {
  const found = classes.find(({ keys }) => (name === undefined ? keys.default : keys.name === name));
  if (found === undefined && name !== undefined)
    access.report([...at, 'scrape_class'], `there is no scrape class ${name}; add it to scrape_classes`);
  return found ?? null;
};

/** A job with the settings of its class, besides its access. The relabeling of the class comes first. */
export const withClass = (job: JobKeys, { keys }: ScrapeClass): JobKeys => ({
  ...job,
  relabel_configs: [...keys.relabel_configs, ...job.relabel_configs],
  metric_relabel_configs: [...keys.metric_relabel_configs, ...job.metric_relabel_configs],
  fallback_scrape_protocol: job.fallback_scrape_protocol ?? keys.fallback_scrape_protocol,
});

const authorizationOf = (job: JobKeys, own: Access, { keys, access }: ScrapeClass): string | null => {
  if (job.oauth2 !== undefined) return own.authorization;
  if (own.authorization === null) return access.authorization;
  const type = job.authorization?.type;
  if (own.authorization !== type || access.authorization === null) return own.authorization;
  return type + access.authorization.slice(keys.authorization?.type.length); // the job has only a type
};

/**
 * The access of a job with that of its class. A job with its own `tls_config` only inherits the certificates that it
 * lacks, and one with its own credentials of any kind keeps them.
 */
export const accessWithClass = (job: JobKeys, own: Access, scrapeClass: ScrapeClass): Access => {
  const { tls } = scrapeClass.access;
  return {
    ...own,
    authorization: authorizationOf(job, own, scrapeClass),
    tls:
      own.tls === null || tls === null
        ? (own.tls ?? tls)
        : {
            ...own.tls,
            ca: own.tls.ca ?? tls.ca,
            cert: own.tls.cert ?? tls.cert,
            key: own.tls.key ?? tls.key,
          },
  };
};
