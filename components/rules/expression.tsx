import dynamic from 'next/dynamic';

import { useTranslations } from '#components/translations.tsx';
import { conditionOf } from '#lib/model/rules/condition.ts';

import type { RuleForm } from './draft.ts';
import { Fold } from './fold.tsx';
import type { ExprFault } from '#components/promql/promql-field.tsx';

const PromqlField = dynamic(() => import('#components/promql/promql-field.tsx'), {
  ssr: false,
  loading: () => <div className="skeleton h-28" />,
});

/** Whether the fields of the builder say all that the expression does. */
const isBuilt = ({ kind, expr, quantity }: RuleForm): boolean => {
  const subject = conditionOf(expr)?.subject;
  return (
    kind === 'alert' &&
    (expr.trim() === '' || (subject !== undefined && (subject.kind !== 'query' || quantity !== '')))
  );
};

/** The rule's expression, with its error below. It is folded away while the builder states it. */
export const Expression = ({
  form,
  rewrites,
  fault,
  readOnly,
  change,
}: {
  form: RuleForm;
  /** How often the expression was replaced. The editor keeps its own text, so each time it is created again. */
  rewrites: number;
  fault: ExprFault | null;
  readOnly: boolean;
  change: (part: Partial<RuleForm>) => void;
}) => {
  const t = useTranslations();
  return (
    <Fold title="PromQL" isNeeded={readOnly || fault !== null || !isBuilt(form)}>
      <PromqlField
        key={rewrites}
        initial={form.expr}
        onChange={(expr) => change({ expr })}
        fault={fault}
        label={t('ui.rules.expr')}
        hint={
          form.kind === 'alert'
            ? 'quorate_node_state{state="down"} == 1'
            : 'sum by (cluster) (quorate_node_state{state="up"})'
        }
        readOnly={readOnly}
      />
      {fault !== null && (
        <p role="alert" className="text-down-ink" data-testid="expr-error">
          {t('ui.rules.at', { line: fault.line, column: fault.column })}:{' '}
          <span className="font-mono text-12">{fault.message}</span>
        </p>
      )}
    </Fold>
  );
};
