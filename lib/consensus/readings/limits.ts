import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { HolderKind, LimitSeen, ResourceId } from '#lib/model/risks/limit.ts';

/** How to find one limit, or what holds a part of one. It is left out if a value is missing, or if nothing is allowed. */
export type LimitRules<Rule> = {
  readonly resource: ResourceId;
  /** The path of a list in JSON. The other rules then read each of its entries. */
  readonly each?: string;
  /** Tells several apart, or names the holder. */
  readonly part?: Rule;
} & (
  | { readonly used: Rule; readonly allowed: Rule }
  | { readonly free: Rule; readonly allowed?: Rule }
  | { readonly expiresAt: Rule; readonly allowed?: Rule }
  | { readonly holder: HolderKind; readonly held: Rule }
);

const MAX_PART_CHARS = 200;

/** Large integers, and all numbers in a text, are strings. */
const numberOf = (value: FieldValue): number =>
  typeof value === 'number' || (typeof value === 'string' && value !== '') ? Number(value) : Number.NaN;

/** The rules in a declaration. */
export const rulesOfLimit = <Rule>({ resource: _resource, each: _each, ...rest }: LimitRules<Rule>): Rule[] =>
  Object.values<Rule | string>(rest).filter((rule): rule is Rule => typeof rule !== 'string');

/** @returns null if the response doesn't have this limit */
export const limitOf = <Rule>(
  rules: LimitRules<Rule>,
  read: (rule: Rule) => FieldValue,
): LimitSeen | null => {
  const name = rules.part === undefined ? null : read(rules.part);
  const about = {
    resource: rules.resource,
    part: typeof name === 'object' ? '' : String(name).slice(0, MAX_PART_CHARS),
  };
  if ('holder' in rules) {
    const held = numberOf(read(rules.held));
    return held > 0 ? { ...about, holder: rules.holder, held } : null;
  }
  const allowed = rules.allowed === undefined ? null : numberOf(read(rules.allowed));
  if (allowed !== null && !(allowed > 0 && Number.isFinite(allowed))) return null;
  if ('expiresAt' in rules) {
    const expiresAt = numberOf(read(rules.expiresAt));
    return expiresAt > 0 ? { ...about, expiresAt, allowed } : null;
  }
  const free = 'free' in rules ? numberOf(read(rules.free)) : (allowed ?? 0) - numberOf(read(rules.used));
  return Number.isFinite(free) ? { ...about, free, allowed } : null;
};
