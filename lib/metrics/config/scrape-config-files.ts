import { globSync } from 'node:fs';
import path from 'node:path';

import type { Path } from '#lib/config/access.ts';
import { createReading, parseConfig, parseKeys } from '#lib/config/reading.ts';
import type { Reading } from '#lib/config/reading.ts';

import { scrapeFileKeys } from './keys.ts';
import { scrapeJobs } from './scrape-jobs.ts';
import type { ScrapeDefaults, ScrapeJob } from './scrape-jobs.ts';

/**
 * The jobs in files that `scrape_config_files` names by patterns. Their own file names are relative to them
 * (Prometheus documentation, "Configuration").
 * @param known the jobs of the configuration file, whose names are taken
 */
export const scrapeJobsInFiles = (
  patterns: readonly string[],
  known: readonly ScrapeJob[],
  defaults: ScrapeDefaults,
  { access, inertKeys, problems, warnings }: Reading,
): ScrapeJob[] => {
  const names = new Set(known.map(({ name }) => name));
  const jobsIn = (file: string, at: Path): ScrapeJob[] => {
    const text = access.file(file, at);
    if (text === null) return [];
    const parsed = parseConfig(text, file);
    if (!parsed.ok) {
      problems.push(...parsed.problems);
      return [];
    }
    const reading = createReading(parsed, file, (report) => access.within(file, report), inertKeys);
    const keys = parseKeys(scrapeFileKeys, reading.writtenAt([]), reading);
    const jobs = scrapeJobs(keys?.scrape_configs ?? [], defaults, reading);
    jobs.forEach(({ name }, index) => {
      if (names.has(name))
        problems.push(
          reading.places(
            ['scrape_configs', index],
            `scrape job ${name} is defined twice; give each its own name`,
          ),
        );
      names.add(name);
    });
    problems.push(...reading.problems);
    warnings.push(...reading.warnings);
    return jobs;
  };
  return patterns.flatMap((pattern, i) =>
    globSync(pattern, { cwd: access.folder })
      .toSorted()
      .flatMap((name) => jobsIn(path.resolve(access.folder, name), ['scrape_config_files', i])),
  );
};
