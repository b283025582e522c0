import { useTranslations } from '#components/translations.tsx';
import type { TermDto } from '#lib/status/schema.ts';

/** For example `term 417` or `ballot 208.px-1`, in the user's language. */
export const TermText = ({ term }: { term: TermDto }) =>
  useTranslations()('ui.term-text', { term: `${term.kind} ${term.text}` });
