import { useNameOf, useTranslations } from '#components/translations.tsx';
import { visible } from '#lib/messages/visible.ts';
import { RECEIVER_LABEL } from '#lib/model/alerts/receiver-label.ts';
import { subjectOf } from '#lib/model/alerts/subject.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { distinctTexts } from '#components/marks/label-text.ts';

/** Returns a function that names series by their nodes, clusters or the like if those tell them apart, or else by their labels. */
export const useSeriesNames = (): ((sets: readonly Labels[]) => string[]) => {
  const nameOf = useNameOf();
  const t = useTranslations();
  return (all) => {
    const sets = all.map(({ severity: _severity, [RECEIVER_LABEL]: _receiver, ...labels }) => labels);
    if (sets.length === 1 && Object.keys(sets[0] ?? {}).length === 0) return [t('builder.by-none')];
    const names = sets.map((labels) => visible(nameOf('subject', subjectOf(labels) ?? '')));
    return names.includes('') || new Set(names).size < sets.length
      ? distinctTexts(
          sets.map((labels) =>
            labels.instance === undefined
              ? labels
              : { ...labels, instance: nameOf('subject', labels.instance) },
          ),
        )
      : names;
  };
};
