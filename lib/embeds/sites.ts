import { randomUUID } from 'node:crypto';

import { z } from 'zod';

import { refusal } from '#lib/model/refusal.ts';
import type { Objects } from '#lib/storage/objects.ts';

/** All are in one header, for which proxies often have only 4 kB. */
const MAX_CHARACTERS = 2000;
/** A URL's host may also have `*`, `;` and `,`, which mean something in a Content Security Policy. */
const ORIGIN = /^https?:\/\/[a-z\d-]+(?:\.[a-z\d-]+)*(?::\d+)?$/;

const siteRecord = z.object({ id: z.string(), origin: z.string().regex(ORIGIN) });
type Site = z.infer<typeof siteRecord>;

/** The origin of a site's name, or of the address of any of its pages; null: it can't be allowed. */
export const originOf = (address: string): string | null => {
  const text = address.trim();
  const origin = URL.parse(text.includes('://') ? text : `https://${text}`)?.origin ?? '';
  return ORIGIN.test(origin) && !/\s/.test(text) ? origin : null;
};

/** The sites that administrators have allowed to frame snippets. Unlike `embed.allowed_origins`, they always need a token. */
export const openSites = (objects: Objects) => {
  const sites = objects.collection<Site>({ name: 'embed_site', schema: siteRecord, idOf: ({ id }) => id });
  return {
    list: (): readonly Site[] => sites.all(),
    /** @throws with code `conflict` if there are too many */
    allow: objects.transaction((origin: string): Site => {
      const known = sites.all().find((site) => site.origin === origin);
      if (known !== undefined) return known;
      if ([origin, ...sites.all().map((site) => site.origin)].join(' ').length > MAX_CHARACTERS)
        throw refusal(
          'conflict',
          `all sites together may have ${MAX_CHARACTERS} characters; remove one first`,
        );
      const site = { id: randomUUID().slice(0, 8), origin };
      sites.put(site);
      return site;
    }),
    /** @throws with code `not-found` */
    remove: objects.transaction((id: string): void => {
      if (sites.get(id) === undefined) throw refusal('not-found', `no site has the id "${id}"`);
      sites.remove(id);
    }),
  };
};
