import { useState } from 'react';

import { useUnits } from '#components/explore/use-units.ts';
import { Choice } from '#components/marks/choice.tsx';
import type { RuleForm } from '#components/rules/draft.ts';
import { clusterIn } from '#components/rules/suggestions.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import type { GroupSettingsDto } from '#lib/alerting/rules/api/schema.ts';
import { conditionOf, exprOf, queryOf, selectorOf, subjectOf } from '#lib/model/rules/condition.ts';
import type { Condition, MetricSubject } from '#lib/model/rules/condition.ts';
import { SIGNAL_IDS, SIGNALS } from '#lib/model/rules/signals.ts';
import type { SignalId } from '#lib/model/rules/signals.ts';
import { UNIT_IDS } from '#lib/model/units/scales.ts';
import { unitOf } from '#lib/model/units/unit-of.ts';

import { MetricFields } from './metric-fields.tsx';
import { QuantityFields } from './quantity-fields.tsx';
import { QueryScope, SignalScope } from './scope-fields.tsx';
import { ThresholdFields } from './threshold-fields.tsx';

const ANY_METRIC: Condition = {
  subject: { kind: 'metric', metric: '', filters: [], window: '', aggregation: '', by: [], whole: null },
  op: '>',
  threshold: '',
};
const FIRST_DURATION = '2m';
/** What has lost its meaning when the rule measures something else. */
const OTHER_QUANTITY = { quantity: '', unit: '', critical: '', recovery: '' };

/** The condition of an alert as a sentence. It follows the expression. For one that it can't state, only what is set remains. */
export const RuleBuilder = ({
  form,
  group,
  change,
}: {
  form: RuleForm;
  group: GroupSettingsDto;
  change: (part: Partial<RuleForm>) => void;
}) => {
  const t = useTranslations();
  const { clusters } = useSnapshot();
  const units = useUnits();
  // An unfinished filter isn't in the expression yet.
  const [typed, setTyped] = useState<Condition | null>(null);
  const condition = typed !== null && exprOf(typed) === form.expr ? typed : conditionOf(form.expr);
  const isEmpty = form.expr.trim() === '';
  const { subject, op, threshold } = condition ?? ANY_METRIC;
  const set = (part: Partial<Condition>, others: Partial<RuleForm> = {}): void => {
    const next = { subject, op, threshold, ...part };
    setTyped(next);
    change({
      ...others,
      expr: exprOf(next),
      ...(condition === null && form.forText === '0s' && { forText: FIRST_DURATION }),
    });
  };
  const scopeFor = (signal: SignalId): string => {
    const { scope } = SIGNALS[signal];
    if (subject.kind === 'signal' && SIGNALS[subject.signal].scope === scope) return subject.scope;
    return scope === 'cluster' && clusters.length === 1 ? (clusters[0]?.id ?? '') : '';
  };
  const choose = (id: string): void => {
    const signal = SIGNAL_IDS.find((each) => each === id);
    if (signal === undefined) return set(ANY_METRIC, OTHER_QUANTITY);
    const usual = SIGNALS[signal];
    set(
      {
        subject: { kind: 'signal', signal, scope: scopeFor(signal) },
        op: usual.op,
        threshold: String(usual.threshold),
      },
      OTHER_QUANTITY,
    );
  };
  const changeMetric = (next: MetricSubject, before: MetricSubject): void => {
    const isOther =
      next.metric !== before.metric ||
      (next.window === '') !== (before.window === '') ||
      (next.whole === null) !== (before.whole === null);
    const declared = next.window === '' ? unitOf(selectorOf(next.metric), units) : null;
    const unit =
      next.whole !== null
        ? 'percentunit'
        : declared === null || declared === unitOf(next.metric)
          ? ''
          : UNIT_IDS[declared];
    set({ subject: next }, isOther ? { quantity: '', unit } : {});
  };
  const chosen = condition === null ? 'none' : subject.kind === 'signal' ? subject.signal : subject.kind;
  return (
    <div className="mb-3 grid grid-cols-2 gap-x-3 gap-y-2 *:min-w-0" data-testid="rule-builder">
      {(condition !== null || isEmpty) && (
        <Choice
          label={t('builder.when')}
          value={chosen}
          options={[...new Set([...SIGNAL_IDS, 'metric', chosen] as const)].map(
            (id) => [id, (id === 'query' && form.quantity) || t(`builder.signal.${id}`)] as const,
          )}
          onChange={choose}
        />
      )}
      {subject.kind === 'signal' ? (
        <SignalScope subject={subject} onChange={(next) => set({ subject: next }, { unit: '' })} />
      ) : (
        <QueryScope
          query={queryOf(subject)}
          cluster={clusterIn(form)}
          source={group.querySource}
          onChange={(query) => set({ subject: subjectOf(query) })}
        />
      )}
      {chosen === 'metric' && subject.kind === 'metric' && (
        <MetricFields subject={subject} onChange={(next) => changeMetric(next, subject)} />
      )}
      {subject.kind !== 'signal' && (condition !== null || form.quantity + form.unit !== '') && (
        <QuantityFields form={form} change={change} />
      )}
      <ThresholdFields
        key={chosen}
        form={form}
        condition={condition}
        group={group}
        set={set}
        change={change}
      />
    </div>
  );
};
