#!/usr/bin/env node
import { messageOf } from '#lib/model/message-of.ts';
import {
  enableFeatures,
  INGESTION_FEATURES,
  PERMANENT_FEATURES,
  PROMQL_FEATURES,
} from '#lib/model/series/features.ts';
import { builtBasePath } from '#lib/runtime/installation.ts';

import { readCommandLine } from './command-line.ts';
import { COMMANDS } from './commands.ts';
import { fail } from './fail.ts';

const FEATURES = new Set<string>([
  ...PROMQL_FEATURES,
  ...INGESTION_FEATURES,
  ...PERMANENT_FEATURES,
  'search-api',
]);

const main = async (): Promise<number> => {
  const { options, given, positionals, warnings, errors } = readCommandLine(process.argv.slice(2));
  const [name = 'serve', ...args] = options.version ? ['version'] : positionals;
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (options.help && errors.length === 0) {
    console.log((await import('./help.ts')).HELP);
    return 0;
  }
  // A program that reads the log expects its format from the first line on.
  if (name === 'serve' && options['log.format'] !== undefined)
    (await import('#lib/runtime/log/log.ts')).startLog(options['log.level'], options['log.format']);
  for (const error of errors) console.error(`quorate: ${error}`);
  if (errors.length > 0) return 2;
  if (command === undefined) return fail(`there is no command "${name}"; see "quorate --help"`, 2);

  for (const warning of warnings) console.warn(`quorate: ${warning}`);
  const used = new Set<string>([...command.options, 'enable-feature', 'version']);
  const unused = [
    ...given.filter((option) => !used.has(option)).map((option) => `--${option}`),
    ...('' in command.usage ? args : []),
  ];
  for (const word of unused)
    console.warn(`quorate: ${word} has no effect on "quorate ${name}"; see "quorate --help"`);
  const features = (options['enable-feature'] ?? []).flatMap((names) => names.split(','));
  const unknown = features.filter((feature) => !FEATURES.has(feature));
  if (unknown.length > 0) console.warn(`quorate: --enable-feature: unknown: ${unknown.join(', ')}`);
  enableFeatures(features);
  return command.run(args, options);
};

// In a checkout, commands run from their sources, but must check a configuration for the server that was built.
Object.assign(process.env, { QUORATE_BUILT_BASE_PATH: builtBasePath() });

main().then(
  (code) => {
    process.exitCode = code;
  },
  (cause: unknown) => fail(messageOf(cause), 2),
);
