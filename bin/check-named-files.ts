import path from 'node:path';
import { z } from 'zod';

import { findRuleFiles } from '#lib/alerting/rules/service/rule-files.ts';
import type { Config } from '#lib/settings/config.ts';
import type { DiscoveredGroup } from '#lib/discovery/discovery.ts';
import { readTargetFiles } from '#lib/discovery/file-sd.ts';
import { targetsOf } from '#lib/metrics/service/targets.ts';

import { readRules } from './rules.ts';

/** The errors in the rule files of a configuration, and how many rules they have. */
export const checkRuleFiles = async ({
  file,
  ruleFiles,
  evaluationIntervalMs,
}: Config): Promise<{ readonly errors: readonly string[]; readonly rules: number }> => {
  const { files, missing } = await findRuleFiles(path.dirname(file ?? '.'), ruleFiles);
  const errors = missing.map((name) => `${name}: file not found; correct rule_files`);
  let rules = 0;
  for (const name of files) {
    const read = await readRules(name, evaluationIntervalMs);
    if (read.ok) rules += read.value.flatMap((group) => group.rules).length;
    else errors.push(...read.wrong);
  }
  return { errors, rules };
};

const fileSettings = z.object({ files: z.array(z.string()) });

/** The errors in the target files of a configuration, and the targets that can't be scraped. */
export const checkTargets = async (config: Config): Promise<string[]> => {
  const { scrapes, heartbeats, alerting, clusters } = config;
  const errors = new Set<string>();
  const groups = new Map<object, readonly DiscoveredGroup[]>();
  const jobs = [
    ...scrapes,
    ...heartbeats,
    ...alerting.alertmanagers,
    ...clusters.flatMap(({ discovery }) => discovery ?? []),
  ];
  for (const entry of jobs.flatMap(({ discoveries }) => discoveries)) {
    if (entry.key !== 'file_sd_configs') continue;
    const read = await readTargetFiles(
      fileSettings.parse(entry.settings).files,
      entry.folder,
      entry.areAddresses,
    );
    groups.set(entry, read.groups);
    for (const error of read.errors) errors.add(error);
  }
  const found = new Map(
    scrapes.map(({ name, discoveries }) => [name, discoveries.flatMap((entry) => groups.get(entry) ?? [])]),
  );
  for (const { scrapePool, error } of targetsOf(config, found).dropped.targets)
    if (error !== null) errors.add(`a target of job ${scrapePool} can’t be scraped: ${error}`);
  return [...errors];
};
