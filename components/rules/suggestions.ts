import { alertNameFor } from '#lib/view/query/parts.ts';
import { conditionOf } from '#lib/view/rule-builder/condition.ts';
import { SIGNALS } from '#lib/view/rule-builder/signals.ts';

import type { RuleForm } from './draft.ts';

/** The label `cluster` lets routes and the editors of that cluster know the rule as theirs. */
const suggestionsFor = (expr: string): Pick<RuleForm, 'name' | 'summary' | 'labels'> => {
  const subject = conditionOf(expr)?.subject;
  if (subject?.kind !== 'signal') return { name: alertNameFor(expr), summary: '', labels: '' };
  const { name, summary, scope } = SIGNALS[subject.signal];
  return {
    name,
    summary,
    labels: scope === 'cluster' && /^[\w.-]+$/.test(subject.scope) ? `cluster: ${subject.scope}` : '',
  };
};

/** A form with another expression. Its summary and cluster, and the name of a new alert, follow until the user sets them. */
export const withExpr = (form: RuleForm, expr: string, isNew: boolean): RuleForm => {
  if (form.kind !== 'alert') return { ...form, expr };
  const before = suggestionsFor(form.expr);
  const after = suggestionsFor(expr);
  const others = form.labels.split('\n').filter((line) => line !== before.labels);
  const hasOwnCluster = others.some((line) => /^\s*cluster\s*:/.test(line));
  return {
    ...form,
    expr,
    ...(isNew && form.name === before.name && { name: after.name }),
    ...(form.summary === before.summary && { summary: after.summary }),
    ...(before.labels !== after.labels &&
      !hasOwnCluster && { labels: [after.labels, ...others].filter(Boolean).join('\n') }),
  };
};
