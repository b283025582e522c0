import { compareLabels } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { mapping } from '#lib/model/task.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

const MIN_PLAIN_EXPONENT = -4;
const MIN_LARGE_EXPONENT = 6;

/**
 * Formats a value like Prometheus's client libraries: shortest digits, with an exponent below 1e-4 and from 1e6.
 */
const valueText = (value: number): string => {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';
  const [digits = '', power = '0'] = value.toExponential().split('e');
  const exponent = Number(power);
  if (exponent >= MIN_PLAIN_EXPONENT && exponent < MIN_LARGE_EXPONENT) return String(value);
  return `${digits}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
};

/** Formats the bound of a bucket or a quantile for a label, like OpenMetrics: whole numbers have a decimal place. */
export const boundText = (value: number): string => {
  const text = valueText(value);
  return /^-?\d+$/.test(text) ? `${text}.0` : text;
};

const ESCAPES: Readonly<Record<string, string>> = { '\\': '\\\\', '\n': '\\n', '"': '\\"' };
const escapeValue = (text: string): string => text.replace(/[\\\n"]/g, (found) => ESCAPES[found] ?? found);

const keyText = (name: string, labels: readonly (readonly [string, string])[]): string =>
  labels.length === 0
    ? name
    : `${name}{${labels.map(([label, value]) => `${label}="${escapeValue(value)}"`).join(',')}}`;

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
const nameOf = (labels: Labels): string => labels.__name__ ?? '';
const pairsOf = (labels: Labels): (readonly [string, string])[] =>
  Object.entries(labels)
    .filter(([name]) => name !== '__name__')
    .toSorted(([a], [b]) => byText(a, b));

/**
 * Text format 0.0.4 allows only some characters in names, and a page with others would be rejected as a whole.
 * Prometheus replaces them by `_`, too.
 */
const withPlainNames = (labels: Labels): Labels =>
  Object.fromEntries(
    Object.entries(labels).map(([name, value]) =>
      name === '__name__'
        ? [name, value.replace(/^\d|[^a-zA-Z0-9_:]/gu, '_')]
        : [name.replace(/^\d|[^a-zA-Z0-9_]/gu, '_'), value],
    ),
  );

export interface FederatedSample {
  readonly labels: Labels;
  readonly at: Ms;
  readonly value: number;
}

/**
 * The body of `/federate` in text format 0.0.4: untyped samples with timestamps. Adds external labels that a series
 * doesn't have. `instance` is always present, if only as an empty string, so that the scraping server doesn't add
 * its own (Prometheus documentation, "Federation").
 */
export function* federationText(samples: readonly FederatedSample[], external: Labels): Task<string> {
  const added = Object.entries({ instance: '', ...withPlainNames(external) }).toSorted(([a], [b]) =>
    byText(a, b),
  );
  const named = yield* mapping(samples, (sample) => ({ sample, labels: withPlainNames(sample.labels) }));
  const families = [...Map.groupBy(named, ({ labels }) => nameOf(labels))].sort(([a], [b]) => byText(a, b));
  let text = '';
  for (const [name, family] of families) {
    if (name === '') continue;
    text += `# TYPE ${name} untyped\n`;
    for (const { sample, labels } of family.sort((a, b) => compareLabels(a.sample.labels, b.sample.labels))) {
      const pairs = [...pairsOf(labels), ...added.filter(([label]) => labels[label] === undefined)];
      text += `${keyText(name, pairs)} ${valueText(sample.value)} ${sample.at}\n`;
      yield;
    }
  }
  return text;
}
