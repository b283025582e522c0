import { toMarkup } from '#lib/model/strings/markup.ts';

/** HTML or XML that needs no more escaping. */
export interface Markup {
  readonly source: string;
}

type Value = string | false | Markup | readonly Markup[];

/** XML can't contain most of these, even when escaped. */
const CONTROLS = /(?![\t\n\r])[\p{Cc}\p{Noncharacter_Code_Point}]/gu;

const sourceOf = (value: Value): string => {
  if (value === false) return '';
  if (typeof value === 'string') return toMarkup(value.replaceAll(CONTROLS, ''));
  return 'source' in value ? value.source : value.map(sourceOf).join('');
};

/** A template whose texts are escaped. Attributes need double quotes. */
export const markup = (parts: TemplateStringsArray, ...values: readonly Value[]): Markup => ({
  source: String.raw({ raw: parts }, ...values.map(sourceOf)),
});

/** A time as in `2026-01-31 12:00 UTC`. */
export const utcText = (at: string): string =>
  `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
