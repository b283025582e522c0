import 'server-only';

import { headers } from 'next/headers';
import { connection } from 'next/server';

import type { EmbedTheme } from '#lib/embeds/api/options.ts';
import type { EmbedDto } from '#lib/embeds/api/schema.ts';
import { engineOrNull } from '#lib/engine/handle.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Ms } from '#lib/model/time.ts';
import { address } from '#lib/view/api.ts';
import type { Address } from '#lib/view/api.ts';

import { readAcceptedLang } from './page.ts';
import { server } from './server.ts';

interface EmbedPage {
  readonly theme: EmbedTheme;
  /** Whether its frame follows its height (`<quorate-panel>`). Otherwise it fills the frame. */
  readonly isFitted: boolean;
  readonly isUnsigned: boolean;
  readonly lang: Lang;
  /** URL that the panel loads its data from after the first render. */
  readonly address: Address<EmbedDto>;
  readonly refreshMs: Ms;
  readonly timeZone?: string | undefined;
  readonly isTransparent?: boolean;
  readonly hasHeader?: boolean;
  /** Data for the first render. */
  readonly first: EmbedDto | null;
  readonly problem: string | null;
}

type Search = Readonly<Record<string, string | readonly string[] | undefined>>;

/** Refresh interval while the panel has nothing to show. */
const WHENEVER_MS = 10_000;

/** Everything needed to render an embed page. Never throws: errors become a message inside the panel. */
export const readEmbedPage = async (panel: string, search: Search): Promise<EmbedPage> => {
  await connection();
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(search)) {
    const [text] = typeof value === 'string' ? [value] : (value ?? []);
    if (text !== undefined) query.set(name, text);
  }
  const lang = server().langIn(query.get('lang') ?? '') ?? (await readAcceptedLang());
  query.set('lang', lang);
  query.set('brief', '1');
  const engine = engineOrNull();
  if (server().isUnsigned(query) && engine !== null)
    query.set('frame', server().frameKey(engine, panel, query));
  const page = {
    isUnsigned: server().isUnsigned(query),
    theme: server().embedTheme(query),
    isFitted: query.has('fit'),
    lang,
    address: address('/embed/{panel}/data', { ...Object.fromEntries(query), panel }),
  };
  try {
    const first = await server().readFramedEmbed(panel, query, lang, await headers());
    const { refreshMs, timeZone, isTransparent, hasHeader } = server().embedOptions(query, lang);
    return { ...page, refreshMs, timeZone, isTransparent, hasHeader, first, problem: null };
  } catch (cause) {
    return { ...page, refreshMs: WHENEVER_MS, first: null, problem: server().problemOf(cause).body.message };
  }
};
