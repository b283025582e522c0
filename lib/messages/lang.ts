/** The languages of the UI. The messages of each are in a file with its name: a translator edits only that. */
export const LANGS = ['en', 'zh'] as const;
export type Lang = (typeof LANGS)[number];

const LOCALES: Readonly<Record<Lang, string>> = { en: 'en-GB', zh: 'zh-CN' };

/** The BCP 47 tag of a language, for dates and for the `lang` attribute. */
export const localeOf = (lang: Lang): string => LOCALES[lang];

/** What each language calls itself. */
export const LANG_NAMES: Readonly<Record<Lang, string>> = { en: 'English', zh: '中文' };
