import { useTranslations } from '#components/translations.tsx';
import type { NodeCondition } from '#lib/model/clusters/node-condition.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';

/** Why a node is degraded or unstable, one line for each reason. */
export const Conditions = ({ node: { name: node, conditions = [] } }: { node: NodeRowDto }) => {
  const t = useTranslations();
  const textOf = (condition: NodeCondition): string => {
    if (condition.kind === 'errors') return t('condition.errors', { node, ...condition });
    if (condition.kind === 'unready') return t('condition.unready', { node });
    if (condition.kind !== 'slow') return t(`condition.${condition.kind}`, { node, ...condition });
    return t(condition.usualMs === null ? 'condition.late' : 'condition.slow', { node, ...condition });
  };
  return conditions.map((condition) => (
    <span key={condition.kind} className="block wrap-anywhere" data-condition={condition.kind}>
      {textOf(condition)}
    </span>
  ));
};
