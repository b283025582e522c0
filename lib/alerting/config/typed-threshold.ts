import { thresholdText } from '#lib/messages/unit-text.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import { exactOf } from '#lib/model/units/exact.ts';
import { parseQuantity } from '#lib/model/units/parse-quantity.ts';
import type { QuantityFault } from '#lib/model/units/parse-quantity.ts';
import { scaleOf } from '#lib/model/units/scales.ts';
import { ambiguous } from '#lib/model/yaml/quantity-issues.ts';
import type { Doubt } from '#lib/model/yaml/quantity-issues.ts';
import { plainNumber } from '#lib/model/yaml/scalar.ts';

import { thresholdOf } from '../rules/overrides/threshold.ts';
import type { Rule } from '../rules/rule.ts';

/** A threshold of a built-in rule as the file has it, such as `14d`. By default, the rule's own. */
export const writtenThreshold = (rule: Rule, value = thresholdOf(rule.expr)?.value ?? 0): string =>
  thresholdText(value, quantityOf(rule).unit, 'en', false).replace('\u00a0', '');

/** What a number alone would mean in the rule's form, if that is nearer to the rule's own threshold: 30 d beside 14 d. */
const likelierMeaning = (rule: Rule, plain: number): number | null => {
  const { unit } = quantityOf(rule);
  const usual = thresholdOf(rule.expr)?.value ?? 0;
  const other = (plain * exactOf(usual, unit).size) / scaleOf(unit).factor;
  const distance = (value: number): number => Math.abs(Math.log(value / usual));
  return distance(other) < distance(plain) ? other : null;
};

/** Reads a threshold for a built-in rule. A number alone has the unit of its expression. */
export const readThreshold = (rule: Rule, text: string): number | QuantityFault | Doubt => {
  const { unit } = quantityOf(rule);
  const [plain, read] = [plainNumber(text), parseQuantity(text, unit)];
  if (plain === null || !Number.isFinite(plain)) {
    const hasDecimalPoint = typeof read !== 'number' && read.fault === 'ambiguous' && text.includes('.');
    return hasDecimalPoint ? ambiguous(text, read.other, read.one) : read;
  }
  const grouped = unit !== 'percentunit' && typeof read !== 'number' && read.fault === 'ambiguous';
  const other = grouped ? Number(read.one) : likelierMeaning(rule, plain);
  return other === null
    ? plain
    : ambiguous(text, writtenThreshold(rule, plain), writtenThreshold(rule, other));
};
