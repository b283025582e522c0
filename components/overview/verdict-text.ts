import { useBetween, useText, useTranslations } from '#components/translations.tsx';
import type { ClusterRowDto } from '#lib/status/schema.ts';

interface VerdictText {
  /** The consequence, in one short sentence. */
  readonly sentence: string;
  /** The cause, as far as it is known, and what to do. */
  readonly lede: string;
}

/** The texts about a cluster. */
export const useVerdictTexts = (): {
  readonly verdictText: (verdict: ClusterRowDto['verdict']) => VerdictText;
} => {
  const t = useTranslations();
  const text = useText();
  const between = useBetween();
  return {
    verdictText: ({ level, headline, detail, why, diagnosis }) => ({
      sentence:
        level === 'healthy' && diagnosis !== null
          ? t('headline.attention', { name: String(headline.params.name) })
          : text(headline),
      // A diagnosis that leaves clusters healthy doesn't say why this one isn't.
      lede: [detail, diagnosis?.isQuiet === false ? null : why, ...(diagnosis?.news ?? []), diagnosis?.next]
        .flatMap((each) => (each == null ? [] : text(each)))
        .join(between),
    }),
  };
};
