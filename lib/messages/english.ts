import en from './en.json' with { type: 'json' };
import { createTranslator } from './translator.ts';
import type { Translate } from './translator.ts';

/** Renders a message in English, for threads that needn't load the other languages. */
export const inEnglish: Translate = createTranslator('en', en);
