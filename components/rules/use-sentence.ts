import { useLang, useTranslate } from '#components/translations.tsx';
import { sentenceOf } from '#lib/view/rule-builder/sentence.ts';
import type { Described } from '#lib/view/rule-builder/sentence.ts';

/** Returns a function that puts a rule into words; null: only its PromQL says what it does. */
export const useSentence = (): ((rule: Described) => string | null) => {
  const translate = useTranslate();
  const lang = useLang();
  return (rule) => sentenceOf(rule, translate, lang);
};
