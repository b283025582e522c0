import 'server-only';

import { countAnonymous } from '#lib/http/anonymous-rates.ts';
import { langOf, queryOf } from '#lib/http/request.ts';
import type { RequestOutline } from '#lib/http/request.ts';
import { cachedBody } from '#lib/http/response-cache.ts';
import type { SharedBody } from '#lib/http/shared-body.ts';
import { renderText } from '#lib/messages/render.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { shapeOf } from '#lib/model/state-shapes.ts';
import type { Tone } from '#lib/model/state-shapes.ts';
import { STATUS_WORD } from '#lib/model/status.ts';
import { toMarkup } from '#lib/model/strings/markup.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import { readEmbed, requireToken } from '../api/embed.ts';
import { embedOptions } from '../api/options.ts';
import { observed } from '../api/panels.ts';
import { embedContent } from '../api/token.ts';

/** The inks of the light theme: white text on them has a contrast of at least 4.5. */
const FILLS: Readonly<Partial<Record<Tone, string>>> = { ok: '#17649f', suspect: '#895404', down: '#95030b' };
const OTHER_FILL = '#5f6064';
const HEIGHT = 20;
const PADDING = 6;
const LATIN_WIDTH = 6.6;
const CJK_WIDTH = 11;

/** The width of a text at 11 px, roughly: `textLength` makes it exact, whatever font the reader has. */
const widthOf = (text: string): number =>
  Math.round([...text].reduce((sum, each) => sum + (each > '\u2e7f' ? CJK_WIDTH : LATIN_WIDTH), 0));

/** An image of a name and a state next to each other, for a README or a wiki. */
const badge = (name: string, state: string, fill: string): string => {
  const [left, right] = [widthOf(name), widthOf(state)];
  const split = left + 2 * PADDING;
  const width = split + right + 2 * PADDING;
  const label = toMarkup(`${name}: ${state}`);
  const written = (text: string, x: number, length: number): string =>
    `<text x="${x}" y="14" textLength="${length}" lengthAdjust="spacingAndGlyphs">${toMarkup(text)}</text>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${HEIGHT}" role="img" aria-label="${label}">
<title>${label}</title>
<rect width="${width}" height="${HEIGHT}" rx="3" fill="#434d5c"/>
<path d="M${split} 0h${width - split - 3}a3 3 0 0 1 3 3v14a3 3 0 0 1-3 3H${split}z" fill="${fill}"/>
<g fill="#fff" font-family="Verdana,DejaVu Sans,sans-serif" font-size="11">${written(name, PADDING, left)}${written(state, split + PADDING, right)}</g>
</svg>
`;
};

/** The badge of a cluster or check at a time. */
export const badgeOf = (
  { name, title = name, status, summary }: ClusterRowDto,
  at: string,
  lang: Lang,
): string => {
  const shown = observed(status, summary.strip, at);
  const word = renderText({ code: STATUS_WORD[shown], params: {} }, lang);
  return badge(title, word, FILLS[shapeOf(shown).tone] ?? OTHER_FILL);
};

const drawBadge = async (query: URLSearchParams, lang: Lang): Promise<string> => {
  const data = await readEmbed('cluster', query, lang);
  if (data.panel !== 'cluster') throw new Error(`the panel is ${data.panel}`); // for the type
  return badgeOf(data.cluster, data.at, lang);
};

/** The status of one cluster as an image, for the same token as its panel. */
export const readBadge = (request: RequestOutline): Promise<SharedBody> => {
  const query = queryOf(request);
  const lang = langOf(request, query);
  requireToken('cluster', query, lang);
  embedOptions(query, lang); // the error of an invalid option must not be kept for other readers
  const key = [embedContent('cluster', query), lang];
  return cachedBody(
    key,
    'image/svg+xml; charset=utf-8',
    () => drawBadge(query, lang),
    () => countAnonymous('computed'),
  );
};
