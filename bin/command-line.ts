import { parseArgs } from 'node:util';

import { OPTIONS } from './options.ts';
import type { Option, Options } from './options.ts';
import { ALIASES, FOREIGN_FLAGS, namesOf, objectionTo } from './prometheus-flags.ts';

interface CommandLine {
  readonly options: Options;
  /** The names of the options that aren't just defaults. */
  readonly given: readonly string[];
  readonly positionals: readonly string[];
  /** Those of the positionals that follow `--`. */
  readonly trailing: readonly string[];
  readonly warnings: readonly string[];
  /** One for each option that can't be used. */
  readonly errors: readonly string[];
}

const KNOWN = new Map<string, Omit<Option, 'about'>>([
  ...[...ALIASES.keys(), ...FOREIGN_FLAGS.flatMap(({ flags = [] }) => flags)].map(
    (name) => [name, { type: 'string' }] as const,
  ),
  ...FOREIGN_FLAGS.flatMap(({ switches = [] }) => switches).map(
    (name) => [name, { type: 'boolean' }] as const,
  ),
  ...Object.entries(OPTIONS),
]);

const unknown = (flag: string): string => {
  const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[._-]/g, '');
  const meant = KNOWN.keys().find((name) => lettersOf(name) === lettersOf(flag));
  return `Unknown option ${flag}; ${meant === undefined ? 'see "quorate --help"' : `did you mean --${meant}?`}`;
};

/** What is wrong with the way that an option is written; null: nothing. */
const mistakeIn = (
  name: string,
  flag: string,
  value: string | undefined,
  isInline = false,
): string | null => {
  const option = KNOWN.get(name);
  if (option === undefined) return unknown(flag);
  if (option.type === 'boolean')
    return value === undefined ? null : `${flag} takes no value; write --${name} or --no-${name}`;
  if (value === undefined || (!isInline && /^-./.test(value))) return `${flag} needs a value`;
  return option.choices?.includes(value) === false
    ? `${flag} must be one of ${option.choices.join(', ')}`
    : null;
};

/** Reads our options and those of Prometheus. It never throws. */
export const readCommandLine = (args: readonly string[]): CommandLine => {
  const { tokens, positionals } = parseArgs({
    args: [...args],
    options: Object.fromEntries(KNOWN),
    strict: false,
    allowNegative: true,
    tokens: true,
  });
  const own: string[] = [];
  const given = new Set<string>();
  const warnings: string[] = [];
  const errors = new Set<string>();
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    const { value, index, inlineValue } = token;
    const flag = args[index]?.split('=', 1)[0] ?? token.rawName; // `-config` would be six options
    const name = ALIASES.get(token.name) ?? token.name;
    const mistake = mistakeIn(token.name, flag, value, inlineValue);
    const foreign = FOREIGN_FLAGS.find((group) => namesOf(group).includes(name));
    if (mistake !== null) errors.add(mistake);
    else if (foreign !== undefined) {
      const objection = objectionTo(foreign, value ?? String(!flag.startsWith('--no-')));
      if (objection === null) continue;
      if (foreign.isHarmless) warnings.push(`${flag} ${objection}`);
      else errors.add(`${flag} ${objection}`);
    } else if (name !== token.name && given.has(name))
      errors.add(`${flag} is the same as --${name}, and can be given only once`);
    else {
      given.add(name);
      own.push(value === undefined ? token.rawName : `--${name}=${value}`);
    }
  }
  const { values } = parseArgs({ args: own, options: OPTIONS, allowNegative: true });
  const terminator = tokens.find(({ kind }) => kind === 'option-terminator');
  const trailing = terminator === undefined ? [] : args.slice(terminator.index + 1);
  return { options: values, given: [...given], positionals, trailing, warnings, errors: [...errors] };
};
