import type { FieldValue } from '#lib/model/clusters/reading.ts';
import { parseInstant } from '#lib/model/time.ts';
import { parseGoDuration } from '#lib/model/units/go-duration.ts';

import type { Convert, JsonValue, Scope } from './rules.ts';

/** Some systems use unsigned 64-bit values this close to the maximum for "unset". */
const UNSET = 2n ** 64n - 1024n;

export const isScalar = (value: FieldValue | JsonValue | undefined): value is string | number | boolean =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';

const rebase = (value: FieldValue, hex: 'read' | 'write'): FieldValue => {
  if (!isScalar(value)) return null;
  const text = String(value);
  if (hex === 'read') return /^[0-9a-f]{1,16}$/i.test(text) ? BigInt(`0x${text}`).toString() : null;
  return /^\d{1,20}$/.test(text) ? BigInt(text).toString(16) : null;
};

type Step = (value: FieldValue, scope: Scope) => FieldValue;

const orUnset: Step = (value) =>
  typeof value === 'string' &&
  (value === '' || (value.length > 18 && /^\d{19,20}$/.test(value) && BigInt(value) >= UNSET))
    ? null
    : value;

const capturing =
  (pattern: RegExp): Step =>
  (value) =>
    isScalar(value) ? (pattern.exec(String(value))?.[1] ?? null) : null;

/** Leaves lists and missing values as they are. */
const ofText =
  (convert: (text: string, scope: Scope) => FieldValue | undefined): Step =>
  (value, scope) => {
    const converted = isScalar(value) ? convert(String(value), scope) : undefined;
    return converted === undefined ? value : converted;
  };

const mapping = ({ map = {}, mapDefault }: Convert): Step => {
  const entries = Object.entries(map).map(([key, to]) => ({
    key,
    to,
    pattern: key.startsWith('~') ? new RegExp(`^(?:${key.slice(1)})$`) : null,
  }));
  return ofText((text) => {
    const entry = entries.find(({ key, pattern }) => pattern?.test(text) ?? key === text);
    return entry === undefined ? mapDefault : entry.to;
  });
};

const scaling =
  (scale: number): Step =>
  (value) => {
    if (!isScalar(value)) return value;
    return Number.isFinite(Number(value)) ? Number(value) * scale : null;
  };

/** The conversions of a rule as one function. @param findOther finds the value of its `eq` */
export const conversionOf = (rule: Convert, findOther: ((scope: Scope) => FieldValue) | undefined): Step => {
  const { capture, hex, map, scale, plus, ms, below, default: fallback } = rule;
  const steps: Step[] = [];
  if (capture !== undefined) steps.push(capturing(new RegExp(capture)));
  if (hex !== undefined) steps.push((value) => rebase(value, hex));
  steps.push(orUnset);
  if (findOther !== undefined)
    steps.push(
      ofText((text, scope) => {
        const other = findOther(scope);
        return isScalar(other) ? text === String(other) : null;
      }),
    );
  if (map !== undefined) steps.push(mapping(rule));
  if (scale !== undefined) steps.push(scaling(scale));
  if (plus !== undefined) steps.push((value) => (typeof value === 'number' ? value + plus : null));
  if (ms !== undefined)
    steps.push(ofText((text) => (ms === 'time' ? parseInstant(text) : parseGoDuration(text))));
  if (below !== undefined) steps.push((value) => (typeof value === 'number' ? value < below : null));
  if (fallback !== undefined) steps.push((value) => value ?? fallback);
  return steps.reduce((first, next) => (value, scope) => next(first(value, scope), scope));
};
