import { z } from 'zod';

import { isLabelName } from '#lib/model/series/labels.ts';
import { parseQuantity } from '#lib/model/units/parse-quantity.ts';
import { refuse } from '#lib/model/yaml/quantity-issues.ts';
import { numeric } from '#lib/model/yaml/scalar.ts';

/** A part of a size such as `1MB512KB`. */
const SIZE = /(\d+(?:\.\d+)?)([KMGTPE]i?B|B|$)/gy;
const SIZES = ['B', 'K', 'M', 'G', 'T', 'P', 'E'];

/** A size as Prometheus writes it, or a number of bytes; null: the text is none. */
const plainSize = (text: string): number | null => {
  const parts = [...text.matchAll(SIZE)];
  return parts.length > 0 && parts.map(([part]) => part).join('') === text
    ? parts.reduce(
        (sum, [, number, unit]) => sum + Number(number) * 1024 ** SIZES.indexOf(unit?.[0] ?? 'B'),
        0,
      )
    : null;
};

/** In bytes. As in Prometheus, 1 GB is 1 GiB, however it is spelled. */
export const size = z.union([z.string(), z.number()]).transform((value, context) => {
  const text = String(value).normalize('NFKC').trim();
  const plain = plainSize(text);
  const read = parseQuantity(text, 'bytes');
  if (/^[1-9]\d{0,2}(?:\.\d+)?$/.test(text))
    return refuse(context, 0, `${text} has no unit; write for example ${text}MB or ${text}GB`);
  if (typeof read !== 'number' && read.fault === 'ambiguous') return refuse(context, read, '');
  const bytes =
    plain ??
    (typeof read === 'number' ? parseQuantity(text.replace(/(?<=[kmgtpe])b$/i, 'i$&'), 'bytes') : read);
  if (typeof bytes === 'number' && bytes >= 0) return Math.trunc(bytes);
  return refuse(context, bytes, `isn’t a valid size: ${text}. Example: 64MB`);
});
export const labels = z.record(z.string().refine(isLabelName, 'is not a valid label name'), z.string());
export const count = numeric(z.int().min(0));
export const scheme = z.enum(['http', 'https']);
