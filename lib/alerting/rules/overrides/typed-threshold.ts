import { thresholdText } from '#lib/messages/unit-text.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import { exactOf, rounded } from '#lib/model/units/exact.ts';
import { parseQuantity } from '#lib/model/units/parse-quantity.ts';
import type { QuantityFault } from '#lib/model/units/parse-quantity.ts';
import { scaleOf } from '#lib/model/units/scales.ts';
import { faultText } from '#lib/model/yaml/quantity-issues.ts';
import { plainNumber } from '#lib/model/yaml/scalar.ts';

import type { Rule } from '../rule.ts';
import { thresholdOf } from './threshold.ts';

/** A threshold of a built-in rule as people write it, such as `14d`. By default, the rule's own. */
const writtenThreshold = (rule: Rule, value = thresholdOf(rule.expr)?.value ?? 0): string =>
  thresholdText(value, quantityOf(rule).unit, 'en', false).replace('\u00a0', '');

const either = (rule: Rule, one: number, other: number): QuantityFault => ({
  fault: 'ambiguous',
  one: writtenThreshold(rule, one),
  other: writtenThreshold(rule, other),
});

/** The use of a quota may get a little past it, so a fraction up to this makes sense. */
const MAX_FRACTION = 1.1;

/** `0.9` and `90` both mean 90%. */
const shareOf = (rule: Rule, plain: number): number | QuantityFault => {
  if (plain < 1) return plain;
  return plain > MAX_FRACTION ? rounded(plain / 100) : either(rule, plain, rounded(plain / 100));
};

/** A threshold within this factor of the rule's own is plausible as it is. */
const PLAUSIBLE = 30;

/** A number has the unit of the expression, unless it may well have the one of the rule's own threshold: 30 beside 14 d. */
const amountOf = (rule: Rule, plain: number): number | QuantityFault => {
  const { unit } = quantityOf(rule);
  const usual = thresholdOf(rule.expr)?.value ?? 0;
  const other = (plain * exactOf(usual, unit).size) / scaleOf(unit).factor;
  const distance = (value: number): number => Math.abs(Math.log(value / usual));
  return distance(plain) > Math.max(distance(other), Math.log(PLAUSIBLE))
    ? either(rule, plain, other)
    : plain;
};

const read = (rule: Rule, text: string): number | QuantityFault => {
  const { unit } = quantityOf(rule);
  const [plain, typed] = [plainNumber(text), parseQuantity(text, unit)];
  if (plain === null || !Number.isFinite(plain)) return typed;
  if (unit === 'percentunit') return shareOf(rule, plain);
  return typeof typed !== 'number' && typed.fault === 'ambiguous' ? typed : amountOf(rule, plain);
};

/** Reads the threshold of a built-in rule, from the file or the API. */
export const readThreshold = (
  rule: Rule,
  written: string | number,
): number | { readonly problem: string } => {
  const threshold = read(rule, String(written));
  const wrong = `"${written}" is no threshold for ${rule.name}; write one like its own, ${writtenThreshold(rule)}`;
  return typeof threshold === 'number' ? threshold : { problem: faultText(threshold, wrong) };
};
