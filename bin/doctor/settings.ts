import { globSync } from 'node:fs';
import path from 'node:path';

import { accountsProblem } from '#lib/accounts/settings.ts';
import type { Start } from '#lib/accounts/settings.ts';
import { problemText } from '#lib/config/problem.ts';
import { readWebConfig } from '#lib/config/web-config.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { expiryOf } from '#lib/runtime/network/server-tls.ts';
import type { Config } from '#lib/settings/config.ts';
import type { Loaded } from '#lib/settings/load.ts';
import { startWarnings } from '#lib/settings/start-warnings.ts';

import { readRules } from '../rules.ts';
import { error, ok, warning } from './result.ts';
import type { CheckResult } from './result.ts';

const RENEW_MS: Ms = 14 * 86_400_000;
const EDIT = 'edit the file at that place';

const checkRuleFiles = async ({ file, ruleFiles, evaluationIntervalMs }: Config): Promise<CheckResult[]> => {
  const cwd = path.dirname(file ?? '.');
  const findings: CheckResult[] = [];
  for (const pattern of ruleFiles) {
    const names = globSync(pattern, { cwd });
    if (names.length === 0) findings.push(warning(`no file matches ${pattern}`, 'correct rule_files'));
    for (const name of names) {
      const read = await readRules(path.resolve(cwd, name), evaluationIntervalMs);
      findings.push(...(read.ok ? [ok(`${name} is valid`)] : read.wrong.map((text) => error(text, EDIT))));
    }
  }
  return findings;
};

/** The configuration, its rule files, and who can use Quorate with it. */
export const checkSettings = async (loaded: Loaded, start: Start): Promise<CheckResult[]> => {
  if (!loaded.ok) return loaded.problems.map((problem) => error(problemText(problem), EDIT));
  const { config, warnings } = loaded;
  const open = accountsProblem(config, start);
  const remedy = 'change the configuration or --listen';
  return [
    ok(config.file === null ? 'no --config is given, so the defaults apply' : `${config.file} loads`),
    ...warnings.map((problem) => (problem.failsCheck ? error : warning)(problemText(problem), EDIT)),
    ...(open === null ? [] : [error(open, remedy)]),
    ...startWarnings(config, start).map((text) => warning(text, remedy)),
    ...(await checkRuleFiles(config)),
  ];
};

/** The file of `--web.config.file` and its certificate. */
export const checkWebConfig = (file: string | undefined): CheckResult[] => {
  try {
    const { tls, warnings } = readWebConfig(file);
    const findings = warnings.map((text) => warning(text, EDIT));
    if (tls === null) return findings;
    const expiry = expiryOf(tls);
    const leftMs = expiry.getTime() - Date.now();
    const report = leftMs < 0 ? error : leftMs < RENEW_MS ? warning : ok;
    return [
      ...findings,
      report(
        `the TLS certificate ${leftMs < 0 ? 'expired' : 'expires'} at ${expiry.toISOString()}`,
        'renew it; no restart is needed',
      ),
    ];
  } catch (cause) {
    return messageOf(cause)
      .split('\n')
      .map((text) => error(text, 'correct the file of --web.config.file'));
  }
};
