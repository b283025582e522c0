import { LANGS } from './lang.ts';
import type { Lang } from './lang.ts';
import type { Catalog } from './translator.ts';

/** See `later.ts`. */
type Part = 'first' | 'later';

/** Only the reader's language is loaded. Until it is there, the page shows the server's HTML. */
const LOADERS: Readonly<Record<`${Lang}?${Part}`, () => Promise<{ readonly default: Catalog }>>> = {
  'en?first': () => import('./en.json?first'),
  'en?later': () => import('./en.json?later'),
  'zh?first': () => import('./zh.json?first'),
  'zh?later': () => import('./zh.json?later'),
};
/** Translators keep these, so they know a part as soon as it has arrived. */
export const catalogs: Readonly<Record<Lang, Catalog>> = { en: {}, zh: {} };
const loading = new Map<string, Promise<unknown>>();
const load = (lang: Lang, part: Part): Promise<unknown> => {
  const key = `${lang}?${part}` as const;
  const known = loading.get(key);
  if (known !== undefined) return known;
  const loaded = LOADERS[key]().then((module) => Object.assign(catalogs[lang], module.default));
  loading.set(key, loaded);
  loaded.catch(() => loading.delete(key)); // the next attempt loads it again
  return loaded;
};

let areAllNeeded = false;

/** What a page waits for. Each promise stays the same, as React's `use` needs it. */
export const loadMessages = (lang: Lang, isOverview: boolean): Promise<unknown>[] =>
  isOverview && !areAllNeeded ? [load(lang, 'first')] : [load(lang, 'first'), load(lang, 'later')];

/** For code that the Overview loads on demand, and that names any of the later messages. */
export const withAllMessages = async <Code>(code: Promise<Code>): Promise<Code> => {
  areAllNeeded = true;
  const used = LANGS.filter((lang) => loading.has(`${lang}?first`));
  const [loaded] = await Promise.all([code, ...used.map((lang) => load(lang, 'later'))]);
  return loaded;
};
