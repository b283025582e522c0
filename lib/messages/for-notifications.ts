import en from './en.json' with { type: 'json' };
import type { Lang } from './lang.ts';
import { createTranslator } from './translator.ts';
import type { Translate } from './translator.ts';
import zh from './zh.json' with { type: 'json' };

/** Times name their zone, because the reader may be in another one than the server. */
export const FOR_NOTIFICATIONS: Readonly<Record<Lang, Translate>> = {
  en: createTranslator('en', en, undefined, undefined, true),
  zh: createTranslator('zh', zh, undefined, undefined, true),
};
