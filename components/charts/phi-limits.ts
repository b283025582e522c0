import { useTranslations } from '#components/translations.tsx';
import type { NodeDto } from '#lib/status/schema.ts';

/** The limits of a node's suspicion, as lines in a chart. */
export const usePhiLimits = ({
  suspectLimit,
  downLimit,
}: Pick<NodeDto['suspicion'], 'suspectLimit' | 'downLimit'>) => {
  const t = useTranslations();
  return [
    {
      value: suspectLimit,
      text: t('ui.suspect-at', { limit: suspectLimit }),
      stroke: 'var(--st-suspect)',
      ink: 'var(--st-suspect-ink)',
    },
    {
      value: downLimit,
      text: t('ui.down-at', { limit: downLimit }),
      stroke: 'var(--threshold)',
      ink: 'var(--st-down-ink)',
    },
  ];
};
