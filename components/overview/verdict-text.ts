import { useBetween, useText, useTranslations } from '#components/translations.tsx';
import type { ClusterRowDto } from '#lib/status/schema.ts';

interface VerdictText {
  /** The consequence, in one short sentence. */
  readonly sentence: string;
  /** The cause, as far as it is known. */
  readonly cause: string;
  /** The cause, and what to do. */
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
    verdictText: ({ level, headline, detail, why, diagnosis }) => {
      // A diagnosis that leaves clusters healthy doesn't say why this one isn't.
      const causes = [detail, diagnosis?.isQuiet === false ? null : why, ...(diagnosis?.news ?? [])];
      const joined = (texts: typeof causes): string =>
        texts.flatMap((each) => (each === null ? [] : text(each))).join(between);
      return {
        sentence:
          level === 'healthy' && diagnosis !== null
            ? t('headline.attention', { name: String(headline.params.name) })
            : text(headline),
        cause: joined(causes),
        lede: joined([...causes, diagnosis?.next ?? null]),
      };
    },
  };
};
