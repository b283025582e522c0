import 'server-only';

import { setTimeout as pause } from 'node:timers/promises';

import { LRUCache } from 'lru-cache';

import { iso } from '#lib/http/dto.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Ms } from '#lib/model/time.ts';

import { embedOptions, embedProblem, embedTheme, imageWidth } from '../api/options.ts';
import { embedContent } from '../api/token.ts';
import { readSignedEmbed, requireToken } from '../api/embed.ts';

/** As often as a panel can refresh. */
const KEEP_MS: Ms = 5000;
const MAX_KEPT = 64;
const MAX_WAITING = 16;

/** Readers of the same image share one drawing. */
const images = new LRUCache<string, Promise<Buffer>>({ max: MAX_KEPT, ttl: KEEP_MS });

/** One public address must not use up all places with its variants. */
const MAX_WAITING_ALIKE = 4;
/** The content of each image that waits. */
const waiting: string[] = [];
let free: Promise<unknown> = Promise.resolve();

/** Draws one image at a time, and then rests for as long, so that images take half a core at most. */
const inTurn = (draw: () => Promise<Buffer>): Promise<Buffer> => {
  let startedAt = 0;
  const drawn = free.then(() => {
    startedAt = performance.now();
    return draw();
  });
  free = Promise.allSettled([drawn]).then(() => pause(performance.now() - startedAt));
  return drawn;
};

/**
 * A panel as a PNG image, for the same token as the panel itself.
 * @throws Problem in the user's language; `unavailable` while too many images wait
 */
export const readImage = async (panel: string, query: URLSearchParams, wanted: Lang): Promise<Response> => {
  requireToken(panel, query, wanted); // also for an image that is kept
  if (panel === 'dashboard') throw embedProblem('bad-request', 'image.dashboard', {}, wanted, 'panel');
  const { timeZone, isTransparent, hasHeader } = embedOptions(query, wanted);
  const look = {
    timeZone,
    isTransparent,
    hasHeader,
    width: imageWidth(query, wanted),
    theme: embedTheme(query) === 'dark' ? 'dark' : 'light',
  } as const;
  const content = JSON.stringify(embedContent(panel, query));
  const draw = async (): Promise<Buffer> => {
    if (
      waiting.length >= MAX_WAITING ||
      waiting.filter((each) => each === content).length >= MAX_WAITING_ALIKE
    )
      throw embedProblem('unavailable', 'image.busy', {}, wanted);
    waiting.push(content);
    try {
      const { drawableLang, drawPng } = await import('./png.ts');
      const lang = await drawableLang(wanted);
      const data = await readSignedEmbed(panel, query, lang);
      return await inTurn(() => drawPng(data, lang, look, iso(Date.now())));
    } finally {
      waiting.splice(waiting.indexOf(content), 1);
    }
  };
  const key = JSON.stringify([
    content,
    look,
    wanted,
    query.get('title'),
    query.get('unit'),
    query.get('brief'),
  ]);
  const image = images.get(key) ?? draw();
  if (!images.has(key)) images.set(key, image);
  try {
    const headers = { 'content-type': 'image/png', 'cache-control': 'no-cache, max-age=0' };
    return new Response(new Uint8Array(await image), { headers });
  } catch (cause) {
    images.delete(key);
    throw cause;
  }
};
