import { useState } from 'react';

import { useUnits } from '#components/explore/use-units.ts';
import { TextField } from '#components/marks/text-field.tsx';
import { errorsOf } from '#components/rules/draft.ts';
import type { RuleForm } from '#components/rules/draft.ts';
import { clusterIn, FIRST_DURATION } from '#components/rules/suggestions.ts';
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
import { QueryScope, SignalScope } from './scope-fields.tsx';
import { SignalChoice } from './signal-choice.tsx';
import { ThresholdFields } from './threshold-fields.tsx';

const ANY_METRIC: Condition = {
  subject: { kind: 'metric', metric: '', filters: [], window: '', aggregation: '', by: [], whole: null },
  op: '>',
  threshold: '',
};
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
  // The metric of a chart is shown by its title, until the user asks for its parts.
  const [showsParts, setShowsParts] = useState(form.quantity === '');
  const isTitled = condition?.subject.kind === 'metric' && form.quantity !== '' && !showsParts;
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
    setShowsParts(true);
    if (signal === undefined) return isTitled ? undefined : set(ANY_METRIC, OTHER_QUANTITY);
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
    <div className="mb-3 grid grid-cols-2 gap-3 *:min-w-0" data-testid="rule-builder">
      {(condition !== null || isEmpty) && (
        <SignalChoice
          subject={isTitled ? { kind: 'query', query: queryOf(subject) } : (condition?.subject ?? null)}
          title={form.quantity}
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
      {chosen === 'metric' && !isTitled && subject.kind === 'metric' && (
        <MetricFields subject={subject} onChange={(next) => changeMetric(next, subject)} />
      )}
      <ThresholdFields key={chosen} form={form} condition={condition} group={group} set={set}>
        {!isEmpty && (
          <TextField
            label={t('ui.rules.for')}
            error={errorsOf(form).forText && t('ui.rules.span-wrong')}
            isMono={false}
            value={form.forText}
            onChange={(forText) => change({ forText })}
          />
        )}
      </ThresholdFields>
    </div>
  );
};
