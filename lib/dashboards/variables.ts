import type { TimeGrid } from '#lib/model/time-grid.ts';
import type { Ms } from '#lib/model/time.ts';
import { formatDuration } from '#lib/model/time.ts';

import { literal } from './pattern.ts';
import { Withheld } from './withheld.ts';

/** A value of a variable, and what users see of it. */
export interface Option {
  readonly value: string;
  readonly text: string;
}

/** What was chosen for a variable. */
export interface Chosen {
  readonly options: readonly Option[];
  readonly isAll?: boolean | undefined;
  /** It is a duration that follows from the range. */
  readonly isAuto?: boolean | undefined;
  /** Replaces the values in expressions, as it is. */
  readonly allValue?: string | undefined;
  readonly isPattern?: boolean | undefined;
}
/** By the names of the variables. One whose values couldn't be read is absent. */
export type Choices = Readonly<Record<string, Chosen>>;

export const chosenOf = (...values: string[]): Chosen => ({
  options: values.map((value) => ({ value, text: value })),
});

/** `$name`, `${name}`, `${name:format}` and `[[name]]`, as Grafana writes them. */
const VARIABLE = /\$\{\w+(?::[^}]*)?\}|\$\w+|\[\[\w+(?::[^\]]*)?\]\]/g;
/** A comment, a string with the operator before it, or a variable outside of both. */
const PART = new RegExp(
  `#.*|(?:(=~|!~|\\|~|!=|=)\\s*)?("(?:[^"\\\\]|\\\\.)*"|'(?:[^'\\\\]|\\\\.)*'|\`[^\`]*\`)|${VARIABLE.source}`,
  'g',
);

const parse = (reference: string): { name: string; format: string } => {
  const [, name = '', format = ''] = /(\w+)(?::([^}\]]*))?/.exec(reference) ?? [];
  return { name, format };
};
const find = (choices: Choices, name: string): Chosen | undefined =>
  Object.hasOwn(choices, name) ? choices[name] : undefined;

/** The names of the variables in a text. */
export const variablesIn = (text: string): string[] =>
  (text.match(VARIABLE) ?? []).map((reference) => parse(reference).name);

/** Grafana's own variables. A rate needs two samples: four scrape intervals leave room for a scrape that fails. */
export const builtIns = ({ from, to, stepMs }: TimeGrid, scrapeMs: Ms): Choices => {
  const rateMs = Math.max(stepMs + scrapeMs, 4 * scrapeMs);
  const values = {
    __interval: formatDuration(stepMs),
    __auto: formatDuration(stepMs),
    __interval_ms: stepMs,
    __rate_interval: formatDuration(rateMs),
    __rate_interval_ms: rateMs,
    __range: formatDuration(to - from),
    __range_s: Math.round((to - from) / 1000),
    __range_ms: to - from,
    __from: from,
    __to: to,
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, chosenOf(String(value))]));
};

const anyOf = (patterns: readonly string[]): string =>
  patterns.length > 1 ? `(${patterns.join('|')})` : (patterns[0] ?? '');

/** Null: there is no such format. */
const formatted = ({ options, isPattern }: Chosen, format: string, isInRegex: boolean): string | null => {
  const values = options.map(({ value }) => value);
  switch (format) {
    case '':
      return isInRegex ? anyOf(isPattern === true ? values : values.map(literal)) : values.join(',');
    case 'regex':
      return anyOf(values.map(literal));
    case 'pipe':
      return values.join('|');
    case 'csv':
    case 'raw':
      return values.join(',');
    case 'value':
    case 'glob':
      return values.length > 1 ? `{${values.join(',')}}` : values.join('');
    case 'text':
      return options.map(({ text }) => text).join(' + ');
    case 'doublequote':
      return values.map((value) => JSON.stringify(value)).join(',');
    case 'singlequote':
      return values.map((value) => `'${escaped(value, "'")}'`).join(',');
    case 'percentencode':
      return encodeURIComponent(values.join(','));
    case 'date:seconds':
      return String(Math.floor(Number(values[0]) / 1000));
    default:
      return null;
  }
};

const escaped = (text: string, quote: string): string =>
  text.replaceAll('\\', '\\\\').replaceAll(quote, `\\${quote}`).replaceAll('\n', '\\n');

/**
 * Fills variables into PromQL or LogQL. A value can't end the string that it is in.
 * @throws Withheld if a variable is unknown, or has several values where only one can match
 */
export const fillVariables = (expr: string, choices: Choices): string =>
  expr.replace(PART, (part: string, operator?: string, string?: string) => {
    if (part.startsWith('#')) return part;
    const fill = (text: string, quote?: string): string =>
      text.replace(VARIABLE, (reference) => {
        const { name, format } = parse(reference);
        const chosen = find(choices, name);
        // `label_replace` and templates have their own `$1` and `$name`.
        if (chosen === undefined && quote !== undefined && (operator === undefined || text.includes('{{')))
          return reference;
        if (chosen === undefined) throw new Withheld('variable', reference);
        const isSeveral =
          chosen.allValue === undefined ? chosen.options.length > 1 : /^\.[*+]$/.test(chosen.allValue);
        if (isSeveral && format === '' && operator?.endsWith('=') === true)
          throw new Withheld('several', reference);
        if (chosen.allValue !== undefined) return chosen.allValue;
        const value = formatted(
          chosen,
          format,
          operator?.endsWith('~') ?? (quote !== undefined && isSeveral),
        );
        if (value === null) throw new Withheld('variable', reference);
        return quote === undefined || quote === '`' ? value : escaped(value, quote);
      });
    if (string === undefined) return fill(part);
    const content = fill(string.slice(1, -1), string[0]);
    const cantStayRaw = string[0] === '`' && content.includes('`');
    return (
      part.slice(0, -string.length) +
      (cantStayRaw ? JSON.stringify(content) : `${string[0]}${content}${string[0]}`)
    );
  });

/**
 * Fills variables into a title or another text. Unknown ones stay.
 * @param all the word for all values; absent: they are listed
 */
export const fillText = (text: string, choices: Choices, all?: string): string =>
  text.replace(VARIABLE, (reference) => {
    const { name, format } = parse(reference);
    const chosen = find(choices, name);
    if (chosen === undefined) return reference;
    return chosen.isAll === true && all !== undefined
      ? all
      : (formatted(chosen, format || 'text', false) ?? reference);
  });

/** The cluster of one of Quorate's own panels; empty: all. Null: a variable in it has no value. */
export const fillCluster = (cluster: string, choices: Choices): string | null => {
  const filled = fillText(cluster, choices);
  const isKnown = variablesIn(cluster).every((name) => find(choices, name) !== undefined);
  return isKnown && (filled !== '' || cluster === '') ? filled : null;
};

/** Fills variables into a regular expression. */
export const fillPattern = (pattern: string, choices: Choices): string =>
  pattern.replace(VARIABLE, (reference) => {
    const { name, format } = parse(reference);
    const chosen = find(choices, name);
    return chosen === undefined
      ? reference
      : (chosen.allValue ?? formatted(chosen, format, true) ?? reference);
  });

/** Names a series by a template such as `{{instance}}`. */
export const fillLegend = (template: string, labels: Readonly<Record<string, string>>): string =>
  template.replace(/\{\{\s*([\w.]+)\s*\}\}/g, (_, name: string) => labels[name] ?? '');
