import type { Lang } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';
import { visible } from '#lib/messages/visible.ts';
import type { Text } from '#lib/model/text.ts';
import { formatInstant } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { NO_TITLES } from '#lib/model/titles.ts';
import type { Titles } from '#lib/model/titles.ts';

import type { TextDto } from './schema.ts';
import { servicesOrNull } from './services.ts';

export const iso = formatInstant;
export const isoOrNull = (at: Ms | null): string | null => (at === null ? null : iso(at));
/** Text from another system, with invisible characters escaped. */
export const visibleOrNull = (text: string | null): string | null => (text === null ? null : visible(text));

/** Those of the running engine. */
export const currentTitles = (): Titles => servicesOrNull()?.naming().titles ?? NO_TITLES;

/** Its `params` keep their ids, and its `text` has the current titles, and the date of times that aren't today's. */
export const textDto = (text: Text, lang: Lang): TextDto => ({
  ...text,
  text: renderText(text, lang, currentTitles(), new Date()),
});
export const textOrNull = (text: Text | null, lang: Lang): TextDto | null =>
  text === null ? null : textDto(text, lang);
