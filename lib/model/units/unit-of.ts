import { UNITS } from '../series/unit.ts';
import type { Unit } from '../series/unit.ts';

const STRING = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`/g;
/** Names of metrics: identifiers that aren't called, and aren't labels in braces or lists. */
const NAME = /[a-zA-Z_:][\w:]*/g;
/** A name with other characters is quoted inside the braces. */
const QUOTED_NAME = /\{\s*"([^"\\]+)"\s*[,}]/g;
const LABELS = /\{[^{}]*\}|\b(?:by|without|on|ignoring|group_left|group_right)\s*\([^()]*\)/g;
/** These change the unit: a rate is per second, a count has none. */
const CHANGES =
  /\b(?:i?rate|increase|i?delta|deriv|resets|changes|count\w*|present_over_time|absent\w*|timestamp|histogram_(?:count|fraction|stdvar))\s*\(/;
/** These return an observed value, also of a histogram's rate. */
const OBSERVED = /^\s*histogram_(?:quantile|avg|stddev)\s*\(/;
const OPERATORS = /[*/%^<>=!]/;
/** Unix timestamps, which aren't durations. */
const INSTANT = /_time(?:stamp)?_seconds$/;
const SUFFIX = /_(seconds|bytes)(?:_bucket)?$/;
/** Series of a metric family that have its unit. */
const OF_FAMILY = /_(?:bucket|sum|total)$/;
/** OpenTelemetry's symbols for units. */
const SYMBOLS: ReadonlyMap<string, Unit> = new Map([
  ['s', 'seconds'],
  ['ms', 'milliseconds'],
  ['By', 'bytes'],
  ['%', 'percent'],
]);

/** The units of metric families, as their metadata has them. */
export type DeclaredUnits = ReadonlyMap<string, string>;
export const NO_UNITS: DeclaredUnits = new Map();

const unitOfName = (name: string, declared: DeclaredUnits): Unit | null => {
  if (INSTANT.test(name)) return null;
  const text =
    declared.get(name) ?? declared.get(name.replace(OF_FAMILY, '')) ?? SUFFIX.exec(name)?.[1] ?? '';
  return UNITS.find((unit) => unit === text) ?? SYMBOLS.get(text) ?? null;
};

/** An expression without its strings, ranges and labels. */
export const outlineOf = (expr: string): string =>
  expr
    .replace(STRING, '""')
    .replace(/\[[^\]]*\]/g, '')
    .replace(LABELS, '');

/**
 * The unit that all metrics of an expression share, or null. It is that of their metadata, or else the end of their
 * names, which is the base unit by Prometheus's convention.
 */
export const metricUnitOf = (expr: string, declared = NO_UNITS): Unit | null => {
  const text = outlineOf(expr);
  const names = Array.from(expr.matchAll(QUOTED_NAME), ([, name = '']) => name);
  for (const { 0: name, index } of text.matchAll(NAME)) {
    const isCalled = /^\s*\(/.test(text.slice(index + name.length));
    if (isCalled || /\d$/.test(text.slice(0, index)) || /^(?:offset|start|end)$/.test(name)) continue;
    names.push(name);
  }
  const [unit = null, ...others] = new Set(names.map((name) => unitOfName(name, declared)));
  return others.length === 0 ? unit : null;
};

/** The unit of an expression's values: that of its metrics, or null if a function or an operator changes it. */
export const unitOf = (expr: string, declared = NO_UNITS): Unit | null => {
  const text = outlineOf(expr);
  // The values of buckets are counts.
  const isChanged = CHANGES.test(text) || /_bucket\b/.test(text);
  return OPERATORS.test(text) || (isChanged && !OBSERVED.test(text)) ? null : metricUnitOf(expr, declared);
};
