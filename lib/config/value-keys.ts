import { z } from 'zod';

import { isLabelName } from '#lib/model/series/labels.ts';
import { numeric } from '#lib/model/yaml/scalar.ts';

/** A part of a size such as `1MB512KB`. */
const SIZE = /(\d+(?:\.\d+)?)([KMGTPE]i?B|B|$)/gy;
const SIZES = ['B', 'K', 'M', 'G', 'T', 'P', 'E'];

export const size = z.union([z.string(), z.number()]).transform((value, context) => {
  const parts = [...String(value).matchAll(SIZE)];
  if (parts.length > 0 && parts.map(([text]) => text).join('') === String(value))
    return Math.trunc(
      parts.reduce(
        (sum, [, number, unit]) => sum + Number(number) * 1024 ** SIZES.indexOf(unit?.[0] ?? 'B'),
        0,
      ),
    );
  context.addIssue({ code: 'custom', message: `isn’t a valid size: ${String(value)}. Example: 64MB` });
  return z.NEVER;
});
export const labels = z.record(z.string().refine(isLabelName, 'is not a valid label name'), z.string());
export const count = numeric(z.int().min(0));
export const scheme = z.enum(['http', 'https']);
