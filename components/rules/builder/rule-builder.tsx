import { useState } from 'react';

import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import type { RuleForm } from '#components/rules/draft.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import { COMPARISONS, conditionOf, exprOf } from '#lib/view/rule-builder/condition.ts';
import type { Condition, SignalSubject, Subject } from '#lib/view/rule-builder/condition.ts';
import { SIGNAL_IDS, SIGNALS } from '#lib/view/rule-builder/signals.ts';
import type { SignalId } from '#lib/view/rule-builder/signals.ts';

import { MetricFields } from './metric-fields.tsx';
import { useLabelValues } from './use-label-values.ts';

const OP_WORDS = { '>': 'above', '>=': 'least', '<': 'below', '<=': 'most', '==': 'equal', '!=': 'unequal' };
const ANY_METRIC: Condition = {
  subject: { kind: 'metric', metric: '', filters: [], window: '' },
  op: '>',
  threshold: '',
};
const FIRST_DURATION = '2m';

const Scope = ({ subject, onChange }: { subject: SignalSubject; onChange: (subject: Subject) => void }) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const { scope: label, listedBy } = SIGNALS[subject.signal];
  const names = [...new Set(['', ...useLabelValues(label, listedBy), subject.scope])];
  return (
    <Choice
      label={t('builder.of')}
      value={subject.scope}
      options={names.map(
        (name) =>
          [name, (label === 'cluster' ? nameOf(label, name) : name) || t('builder.any', { label })] as const,
      )}
      onChange={(scope) => onChange({ ...subject, scope })}
    />
  );
};

/** The condition of an alert as a sentence. It follows the expression, and is hidden for one that it can't state. */
export const RuleBuilder = ({
  form,
  change,
}: {
  form: RuleForm;
  change: (part: Partial<RuleForm>) => void;
}) => {
  const t = useTranslations();
  const { clusters } = useSnapshot();
  // An unfinished filter isn't in the expression yet.
  const [typed, setTyped] = useState<Condition | null>(null);
  const condition = typed !== null && exprOf(typed) === form.expr ? typed : conditionOf(form.expr);
  const isEmpty = form.expr.trim() === '';
  if (condition === null && !isEmpty) return null;
  const { subject, op, threshold } = condition ?? ANY_METRIC;
  const set = (part: Partial<Condition>): void => {
    const next = { subject, op, threshold, ...part };
    setTyped(next);
    change({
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
    if (signal === undefined) return set(ANY_METRIC);
    const usual = SIGNALS[signal];
    set({
      subject: { kind: 'signal', signal, scope: scopeFor(signal) },
      op: usual.op,
      threshold: String(usual.threshold),
    });
  };
  const chosen = condition === null ? 'none' : subject.kind === 'signal' ? subject.signal : subject.kind;
  return (
    <div className="mb-3 grid grid-cols-2 gap-x-3 gap-y-2 *:min-w-0" data-testid="rule-builder">
      <Choice
        label={t('builder.when')}
        value={chosen}
        options={[...new Set([...SIGNAL_IDS, 'metric', chosen] as const)].map(
          (id) => [id, t(`builder.signal.${id}`)] as const,
        )}
        onChange={choose}
      />
      {subject.kind === 'signal' && <Scope subject={subject} onChange={(next) => set({ subject: next })} />}
      {chosen === 'metric' && subject.kind === 'metric' && (
        <MetricFields subject={subject} onChange={(next) => set({ subject: next })} />
      )}
      {condition !== null && (
        <div className="col-span-full grid grid-cols-subgrid">
          <Choice
            label={t('builder.is')}
            value={op}
            options={COMPARISONS.map((each) => [each, t('builder.op', { op: OP_WORDS[each] })] as const)}
            onChange={(next) => set({ op: next })}
          />
          <Field label={t('builder.threshold')}>
            <input
              className="field"
              type="number"
              step="any"
              aria-invalid={threshold === ''}
              value={threshold}
              onChange={({ target }) => set({ threshold: target.value })}
            />
          </Field>
        </div>
      )}
    </div>
  );
};
