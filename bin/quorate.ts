#!/usr/bin/env node
import { parseArgs } from 'node:util';

import { messageOf } from '#lib/model/message-of.ts';
import {
  enableFeatures,
  INGESTION_FEATURES,
  PERMANENT_FEATURES,
  PROMQL_FEATURES,
} from '#lib/query/promql/features.ts';
import { builtBasePath } from '#lib/runtime/installation.ts';

import { COMMANDS } from './commands.ts';
import { fail } from './fail.ts';
import { OPTIONS } from './options.ts';

const FEATURES = new Set<string>([
  ...PROMQL_FEATURES,
  ...INGESTION_FEATURES,
  ...PERMANENT_FEATURES,
  'search-api',
]);

const main = async (): Promise<number> => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    allowNegative: true,
    options: OPTIONS,
  });
  if (values.help) {
    console.log((await import('./help.ts')).HELP);
    return 0;
  }
  const features = (values['enable-feature'] ?? []).flatMap((names) => names.split(','));
  const unknown = features.filter((name) => !FEATURES.has(name));
  if (unknown.length > 0) console.error(`quorate: --enable-feature: unknown: ${unknown.join(', ')}`);
  enableFeatures(features);
  const [name = 'serve', ...args] = values.version ? ['version'] : positionals;
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  return command?.run(args, values) ?? fail(`there is no command "${name}"; see "quorate --help"`, 2);
};

// In a checkout, commands run from their sources, but must check a configuration for the server that was built.
Object.assign(process.env, { QUORATE_BUILT_BASE_PATH: builtBasePath() });

main().then(
  (code) => {
    process.exitCode = code;
  },
  (cause: unknown) => fail(messageOf(cause), 2),
);
