import { Button } from '#components/marks/button.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { quantityText, thresholdText } from '#lib/messages/unit-text.ts';
import type { ComparisonOp } from '#lib/model/rules/comparison.ts';

import type { Proposal } from './use-proposal.ts';

const MINUTE_MS = 60_000;

/** What the recorded history suggests. Its room is reserved, so that the fields below don't move. */
export const Proposed = ({
  proposal,
  op,
  unit,
  onUse,
}: {
  proposal: Proposal | null;
  op: ComparisonOp;
  unit: string;
  onUse: (threshold: number) => void;
}) => {
  const t = useTranslations();
  const lang = useLang();
  if (proposal === null) return <div className="col-span-full min-h-9" />;
  const { spanMs, worst, fired } = proposal;
  const threshold = thresholdText(proposal.threshold, unit, lang);
  return (
    <div className="col-span-full flex min-h-9 items-center justify-between gap-3" data-testid="proposal">
      <p className="note">
        {t('builder.proposal', {
          spanMs: spanMs < 2 * MINUTE_MS ? spanMs : Math.round(spanMs / MINUTE_MS) * MINUTE_MS,
          end: op.startsWith('>') ? 'highest' : 'lowest',
          worst: quantityText(worst, unit, lang),
          threshold,
          count: fired,
        })}
      </p>
      <Button className="shrink-0" onClick={() => onUse(proposal.threshold)}>
        {t('builder.use', { threshold })}
      </Button>
    </div>
  );
};
