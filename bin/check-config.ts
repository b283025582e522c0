import { isAlertmanagerConfig } from '#lib/alerting/config/notify-source.ts';
import type { OnMissing } from '#lib/config/access.ts';
import { isShared } from '#lib/config/empty-values.ts';
import { problemText } from '#lib/config/problem.ts';
import { parseConfig } from '#lib/config/reading.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { checkRuleFiles, checkTargets } from './check-named-files.ts';
import { fail } from './fail.ts';
import { readText } from './rules.ts';

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** Like promtool and amtool, the check works where the secrets aren't, such as in CI. */
const substituteSecrets = (): OnMissing => {
  const warned = new Set<string>();
  return (at, file) => {
    const key = String(at.at(-1));
    if (!isShared(at) || !key.endsWith('_file')) return null;
    if (!warned.has(file)) console.error(`warning: ${key}: ${file} doesn’t exist here; the server needs it`);
    warned.add(file);
    return key.includes('url') ? 'https://example.invalid/' : key.includes('bot_token') ? '1:a' : '1';
  };
};

/**
 * `quorate check-config`: checks a configuration with the files that it names, or an `alertmanager.yml`.
 * @param url an instance to compare the targets with
 * @param alertmanagerFile as for the server
 * @returns the exit code
 */
export const checkConfig = async (
  file: string,
  url: string | undefined,
  alertmanagerFile?: string,
): Promise<number> => {
  const text = await readText(file);
  if (!text.ok) return fail(text.wrong.join('\n'));
  const parsed = parseConfig(text.value, file);
  const isAlertmanager = parsed.ok && isAlertmanagerConfig(parsed.document);
  const onMissing = substituteSecrets();
  const loaded = isAlertmanager
    ? loadConfig('', null, { alertmanagerFile: file, onMissing })
    : loadConfig(text.value, file, { alertmanagerFile, onMissing });
  const found = loaded.ok ? loaded.warnings : loaded.problems;
  for (const problem of found)
    console.error(`${loaded.ok && !problem.failsCheck ? 'warning: ' : ''}${problemText(problem)}`);
  if (!loaded.ok) return 1;
  const { rules, errors: ruleErrors } = await checkRuleFiles(loaded.config);
  const errors = [...ruleErrors, ...(await checkTargets(loaded.config))];
  for (const error of errors) console.error(error);
  if (errors.length > 0 || found.some(({ failsCheck }) => failsCheck)) {
    console.error(`quorate: the server would start with ${file}, but can’t do all that it says`);
    return 1;
  }
  const { clusters, heartbeats, scrapes, notify, ruleFiles } = loaded.config;
  if (isAlertmanager) {
    console.log(
      `${file} is valid for --alertmanager.config.file: ${count(notify?.receivers.length ?? 0, 'receiver')}.`,
    );
    return 0;
  }
  console.log(
    `${file} is valid: ${count(clusters.length, 'cluster')}, ${count(heartbeats.length, 'heartbeat job')}, ${count(scrapes.length, 'scrape job')}.`,
  );
  if (ruleFiles.length > 0) console.log(`Its rule files have ${count(rules, 'rule')}.`);
  if (url === undefined) return 0;
  const { call } = await import('./client.ts');
  const { configChanges } = await import('./config-changes.ts');
  const changes = await configChanges(loaded.config, (path) => call(url, path));
  console.log(
    changes.length === 0
      ? `The targets of ${url} would stay as they are.`
      : `What would change at ${url}:\n${changes.join('\n')}`,
  );
  return 0;
};
