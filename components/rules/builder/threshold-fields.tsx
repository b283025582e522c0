import { Choice } from '#components/marks/choice.tsx';
import { INVALID, QuantityField } from '#components/marks/quantity-field.tsx';
import { draftOf } from '#components/rules/draft.ts';
import type { RuleForm } from '#components/rules/draft.ts';
import { useTranslations } from '#components/translations.tsx';
import type { GroupSettingsDto } from '#lib/alerting/rules/api/schema.ts';
import { COMPARISONS, directionOf, OP_WORDS } from '#lib/model/rules/comparison.ts';
import { queryOf } from '#lib/model/rules/condition.ts';
import type { Condition } from '#lib/model/rules/condition.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';

import { Proposed } from './proposed.tsx';
import { useProposal } from './use-proposal.ts';

/** The threshold of a rule in its unit, with what its history suggests. */
export const ThresholdFields = ({
  form,
  condition,
  group,
  set,
  children,
}: {
  form: RuleForm;
  /** Null: the threshold is only in the PromQL. */
  condition: Condition | null;
  group: GroupSettingsDto;
  set: (part: Partial<Condition>) => void;
  /** Stands beside the threshold. */
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  const draft = draftOf(form);
  const { unit } = quantityOf(draft);
  const { intervalMs, querySource } = group;
  const proposal = useProposal(
    condition && {
      query: queryOf(condition.subject),
      op: condition.op,
      unit,
      usual: condition.subject.kind === 'signal' ? SIGNALS[condition.subject.signal].threshold : 0,
      forMs: draft.forMs,
      intervalMs,
      querySource,
    },
  );
  return (
    <div className="col-span-full grid grid-cols-3 items-start gap-3 *:min-w-0 empty:hidden">
      {condition !== null && (
        <>
          <Choice
            label={t('builder.is')}
            value={condition.op}
            options={COMPARISONS.map((each) => [each, t('builder.op', { op: OP_WORDS[each] })] as const)}
            onChange={(op) => set({ op })}
          />
          <QuantityField
            label={t('builder.threshold')}
            value={condition.threshold}
            unit={unit}
            typical={proposal?.worst}
            isRequired
            onChange={(value) => set({ threshold: value === INVALID ? '' : value })}
          />
        </>
      )}
      {children}
      {condition !== null && directionOf(condition.op) !== 0 && (
        <Proposed
          proposal={proposal}
          op={condition.op}
          unit={unit}
          onUse={(threshold) => set({ threshold: String(threshold) })}
        />
      )}
    </div>
  );
};
