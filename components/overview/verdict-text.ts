import { useMemo } from 'react';

import { useBetween, useText } from '#components/translations.tsx';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import type { TextDto } from '#lib/http/schema.ts';

type Verdict = ClusterRowDto['verdict'];

interface VerdictText {
  /** What broke, as far as it is known, and what the cluster can still do. */
  readonly sentence: string;
  /** What to do or, if the cause is unknown, why the cluster isn't healthy. */
  readonly lede: string;
}

/** The texts about clusters, starting with what broke. */
export const useVerdictTexts = (): {
  readonly verdictText: (verdict: Verdict) => VerdictText;
  /** Only what broke, and what to do. */
  readonly newsText: (verdict: Verdict) => VerdictText;
  /** What stands between two sentences. */
  readonly between: string;
} => {
  const text = useText();
  const between = useBetween();
  return useMemo(() => {
    const joined = (texts: readonly (TextDto | null | undefined)[]): string =>
      texts.flatMap((each) => (each == null ? [] : text(each))).join(between);
    const newsText = ({ diagnosis }: Verdict): VerdictText => ({
      sentence: joined(diagnosis?.news ?? []),
      lede: joined([diagnosis?.next]),
    });
    return {
      between,
      newsText,
      verdictText: (verdict) => {
        const { sentence, why, diagnosis } = verdict;
        const news = diagnosis?.news ?? [];
        // A diagnosis that leaves clusters healthy doesn't say why this one isn't.
        if (diagnosis !== null && !diagnosis.isQuiet)
          return { ...newsText(verdict), sentence: joined([...news, sentence]) };
        // That only the monitor can't reach a member is known long before its cause.
        if (why?.code === 'why.withheld')
          return { sentence: joined([why, ...news, sentence]), lede: joined([diagnosis?.next]) };
        return { sentence: joined([...news, sentence]), lede: joined([why, diagnosis?.next]) };
      },
    };
  }, [text, between]);
};
