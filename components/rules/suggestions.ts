import { alertExprFor, conditionOf } from '#lib/model/rules/condition.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';
import { alertNameFor } from '#lib/view/query/parts.ts';

import { EMPTY_FORM } from './draft.ts';
import type { RuleForm } from './draft.ts';
import { STORE_GROUP } from './use-group.ts';

/** The label `cluster` lets routes and the editors of that cluster know the rule as theirs. */
const clusterLine = (cluster: string): string => (/^[\w.-]+$/.test(cluster) ? `cluster: ${cluster}` : '');

const suggestionsFor = (expr: string): Pick<RuleForm, 'name' | 'labels'> => {
  const subject = conditionOf(expr)?.subject;
  if (subject?.kind !== 'signal') return { name: alertNameFor(expr), labels: '' };
  const { name, scope } = SIGNALS[subject.signal];
  return { name, labels: scope === 'cluster' ? clusterLine(subject.scope) : '' };
};

const MAX_TITLE = 100;

/** `Fullest disk` becomes `FullestDisk`. */
const nameFor = (title: string): string =>
  title.replaceAll(/(?:^|[^\p{L}\p{N}]+)(.?)/gu, (_all, first: string) =>
    first.replace(/[^\p{L}\p{N}]/u, '').toUpperCase(),
  );

/** A form with another expression. Its cluster, and the name of a new alert, follow until the user sets them. */
export const withExpr = (form: RuleForm, expr: string, isNew: boolean): RuleForm => {
  if (form.kind !== 'alert') return { ...form, expr };
  const [was, is] = [form.expr, expr].map((each) => conditionOf(each)?.subject);
  const leavesChart =
    isNew && form.quantity !== '' && was?.kind === 'query' && (expr === '' || is?.kind === 'signal');
  const before = leavesChart
    ? { name: nameFor(form.quantity), labels: /^cluster: .*/m.exec(form.labels)?.[0] ?? '' }
    : suggestionsFor(form.expr);
  // Earlier versions stored the summary of each signal with its rule.
  const isOutdated =
    was?.kind === 'signal' &&
    (is?.kind === 'signal' ? is.signal !== was.signal : expr === '') &&
    /(?=.*\$labels).*\$value/.test(form.summary);
  const after = suggestionsFor(expr);
  const others = form.labels.split('\n').filter((line) => line !== before.labels);
  const hasOwnCluster = others.some((line) => /^\s*cluster\s*:/.test(line));
  return {
    ...form,
    expr,
    ...(isNew && form.name === before.name && { name: after.name }),
    ...(isOutdated && { summary: '' }),
    ...(before.labels !== after.labels &&
      !hasOwnCluster && { labels: [after.labels, ...others].filter(Boolean).join('\n') }),
  };
};

/** The form of a new rule for the parameters of `/rules/new`: those of a chart (`Charted`), or an `expr`. */
export const formFor = (search: Pick<URLSearchParams, 'get'>): RuleForm => {
  const query = search.get('query')?.trim();
  const form = withExpr(EMPTY_FORM, query ? alertExprFor(query) : (search.get('expr') ?? ''), true);
  const quantity = search.get('title')?.trim().slice(0, MAX_TITLE) ?? '';
  const unit = search.get('unit');
  return {
    ...form,
    quantity,
    name: nameFor(quantity) || form.name,
    // The rule shows plain numbers if its chart does.
    unit: unit === '' && quantityOf({ ...form, annotations: {} }).unit !== '' ? 'none' : (unit ?? ''),
    labels: clusterLine(search.get('cluster') ?? '') || form.labels,
    group: search.get('source') === 'remote' ? STORE_GROUP : form.group,
  };
};
