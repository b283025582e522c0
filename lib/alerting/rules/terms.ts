import type { Topology } from '#lib/alerting/node-clusters.ts';
import type { AlertStatus } from '#lib/events/projection.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { logUnitOf } from '#lib/systems/registry.ts';

import type { RuleDraft } from './rule.ts';

/** The threshold and the unit that apply to an alert of a rule. */
export type TermsOf = (
  rule: Pick<RuleDraft, 'expr' | 'annotations'>,
  labels: Labels,
) => Pick<AlertStatus, 'limit' | 'unit'>;

/** @param limitOf the threshold of an expression, as in `> 3` */
export const createTerms =
  (limitOf: (expr: string) => string | null, topology: () => Topology): TermsOf =>
  (rule, { cluster = '' }) => {
    const { subject, unit } = quantityOf(rule);
    // Each system counts its lag in its own way.
    const system =
      unit === '' && subject?.kind === 'signal' && subject.signal === 'lag'
        ? topology().clusters.get(cluster)?.system
        : undefined;
    const lagUnit = system && (logUnitOf(system) === 'byte' ? 'decbytes' : 'entries');
    return { limit: limitOf(rule.expr), unit: lagUnit ?? unit };
  };
