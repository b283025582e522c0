import { writeSpan } from '#lib/messages/duration.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { LimitDto } from '#lib/risks/api/schema.ts';

import { bytesText, compactText, valueText } from '../format/number.ts';

/** An amount of a limit's resource: `41 GB`, `1,024`, `2.15B`. */
export const amountText = (amount: number, unit: LimitDto['unit'], lang: Lang): string => {
  if (unit === 'bytes') return bytesText(amount);
  if (unit === 'count') return amount < 1e6 ? valueText(Math.round(amount)) : compactText(amount);
  return writeSpan(1000 * Math.round(amount), lang);
};
