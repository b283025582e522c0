import en from './en.json' with { type: 'json' };
import type { Lang } from './lang.ts';
import { createTranslator } from './translator.ts';
import type { Catalog, Translate } from './translator.ts';

/** Times name their zone, because the reader may be in another one than the server. */
const translatorOf = (lang: Lang, catalog: Catalog): Translate =>
  createTranslator(lang, catalog, undefined, undefined, true);

const ENGLISH = translatorOf('en', en);
const loaded = new Map<Lang, Translate>([['en', ENGLISH]]);

/** Most installations notify in one language, so the others take no memory until they are needed. */
const CATALOGS: Readonly<Record<Exclude<Lang, 'en'>, () => Promise<{ readonly default: Catalog }>>> = {
  zh: () => import('./zh.json', { with: { type: 'json' } }),
};

export const loadLanguage = async (lang: Lang = 'en'): Promise<void> => {
  if (lang !== 'en' && !loaded.has(lang))
    loaded.set(lang, translatorOf(lang, (await CATALOGS[lang]()).default));
};

/** The translator for the texts of notifications. It writes English until its language is loaded. */
export const forNotifications = (lang: Lang): Translate => loaded.get(lang) ?? ENGLISH;
