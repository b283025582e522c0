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
import { findCommand, noSuchCommand } from './commands.ts';
import { fail } from './fail.ts';

const FEATURES = new Set<string>([
  ...PROMQL_FEATURES,
  ...INGESTION_FEATURES,
  ...PERMANENT_FEATURES,
  'search-api',
]);

const main = async (): Promise<number> => {
  const { options, given, positionals, trailing, warnings, errors } = readCommandLine(process.argv.slice(2));
  const isStrict = findCommand(positionals).command?.isStrict === true;
  const { name, command, args } = findCommand(options.version && !isStrict ? ['version'] : positionals);
  // `ok-to-stop -h db1` must not look like a yes.
  if (options.help && errors.length === 0 && !(isStrict && args.length + given.length > 1)) {
    console.log((await import('./help.ts')).HELP);
    return 0;
  }
  // A program that reads the log expects its format from the first line on.
  if (name === 'serve' && options['log.format'] !== undefined)
    (await import('#lib/runtime/log/log.ts')).startLog(options['log.level'], options['log.format']);
  for (const error of errors) console.error(`quorate: ${error}`);
  if (errors.length > 0) return 2;
  if (command === undefined) return fail(noSuchCommand(name), 2);

  for (const warning of warnings) console.warn(`quorate: ${warning}`);
  const used = new Set<string>([...command.options, ...(isStrict ? [] : ['enable-feature', 'version'])]);
  const unused = [
    ...given.filter((option) => !used.has(option)).map((option) => `--${option}`),
    ...('' in command.usage ? args : []),
  ];
  for (const word of unused)
    console.warn(`quorate: ${word} has no effect on "quorate ${name}"; see "quorate --help"`);
  if (isStrict && unused.length > 0) return 2;
  const features = (options['enable-feature'] ?? []).flatMap((names) => names.split(','));
  const unknown = features.filter((feature) => !FEATURES.has(feature));
  if (unknown.length > 0) console.warn(`quorate: --enable-feature: unknown: ${unknown.join(', ')}`);
  enableFeatures(features);
  return command.run(args, options, trailing);
};

// In a checkout, commands run from their sources, but must check a configuration for the server that was built.
Object.assign(process.env, { QUORATE_BUILT_BASE_PATH: builtBasePath() });

main().then(
  (code) => {
    process.exitCode = code;
  },
  (cause: unknown) => fail(messageOf(cause), 2),
);
