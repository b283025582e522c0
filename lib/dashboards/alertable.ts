import type { Panel } from './dashboard.ts';
import { refOf } from './panel-data.ts';
import type { PanelData } from './panel-data.ts';
import { ruleQueryOf } from './rule-query.ts';
import type { RuleScope } from './rule-query.ts';
import { unitIdOf } from './units.ts';

/** A query of a panel whose values a rule can compare. */
export interface Alertable {
  readonly ref: string;
  readonly expr: string;
  /** The one in which the panel shows them; empty: none. */
  readonly unit: string;
}

/** Leaves out queries whose values the panel doesn't show as they are: buckets, logs, and the inputs of a calculation. */
export const alertableIn = (panel: Panel, { answers, frames }: PanelData, scope: RuleScope): Alertable[] => {
  if (panel.kind === 'heat' || panel.queries.some(({ language }) => language === 'logql')) return [];
  const steps = new Set(panel.transformations?.map(({ id }) => id));
  return answers.flatMap(({ ref }) => {
    const query = panel.queries.find((each, i) => (each.ref ?? refOf(i)) === ref);
    const expr = query === undefined ? null : ruleQueryOf(panel, query, scope);
    if (expr === null) return [];
    const shown = frames.flat().find((field) => field.ref === ref && field.type === 'number');
    if (steps.has('groupBy') || (shown === undefined && steps.has('calculateField'))) return [];
    const { unit = '', suffix = '' } = shown?.style ?? { ...panel.style, unit: unitIdOf(panel) };
    return { ref, expr, unit: unit || (suffix.trim() && `suffix:${suffix.trim()}`) };
  });
};
