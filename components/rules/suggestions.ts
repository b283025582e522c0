import { alertExprFor, conditionOf, queryOf } from '#lib/model/rules/condition.ts';
import { listedHostsIn } from '#lib/model/rules/host-queries.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import { scopeIn } from '#lib/model/rules/scope.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';
import { alertNameFor } from '#lib/view/query/parts.ts';

import { EMPTY_FORM } from './draft.ts';
import type { RuleForm } from './draft.ts';
import { fromLines } from '#components/marks/label-text.ts';
import { STORE_GROUP } from './use-group.ts';

/** The label `cluster` lets routes and the editors of that cluster know the rule as theirs. */
const clusterLine = (cluster: string): string => (/^[\w.-]+$/.test(cluster) ? `cluster: ${cluster}` : '');

/** The value of a form's label `cluster`; empty: it has none. */
export const clusterIn = ({ labels }: RuleForm): string => fromLines(labels)?.cluster ?? '';

/** The cluster that the query of a chart is about. A list of hosts doesn't say, so the rule keeps its own. */
const clusterOfChart = (form: RuleForm, query: string): string =>
  listedHostsIn(query) === null ? (scopeIn(query)?.labels.cluster ?? '') : clusterIn(form);

const suggestionsFor = (form: RuleForm, expr: string): Pick<RuleForm, 'name' | 'labels'> => {
  const subject = conditionOf(expr)?.subject;
  if (subject?.kind !== 'signal')
    return {
      name: alertNameFor(expr),
      labels: subject && form.quantity !== '' ? clusterLine(clusterOfChart(form, queryOf(subject))) : '',
    };
  const { name, scope } = SIGNALS[subject.signal];
  return { name, labels: scope === 'cluster' ? clusterLine(subject.scope) : '' };
};

const MAX_TITLE = 100;

/** A new rule waits this long, so that one slow response pages nobody. */
export const FIRST_DURATION = '2m';

/** A form with another expression. Its cluster, and the name of a new alert, follow until the user sets them. */
export const withExpr = (form: RuleForm, expr: string, isNew: boolean): RuleForm => {
  if (form.kind !== 'alert') return { ...form, expr };
  const [was, is] = [form.expr, expr].map((each) => conditionOf(each)?.subject);
  const leavesChart =
    isNew &&
    form.quantity !== '' &&
    was !== undefined &&
    was.kind !== 'signal' &&
    (expr === '' || is?.kind === 'signal');
  const before = { ...suggestionsFor(form, form.expr), ...(leavesChart && { name: form.quantity }) };
  // Earlier versions stored the summary of each signal with its rule.
  const isOutdated =
    was?.kind === 'signal' &&
    (is?.kind === 'signal' ? is.signal !== was.signal : expr === '') &&
    /(?=.*\$labels).*\$value/.test(form.summary);
  const after = suggestionsFor(form, expr);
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
  const quantity = search.get('title')?.trim().slice(0, MAX_TITLE) ?? '';
  const form = withExpr(
    { ...EMPTY_FORM, quantity },
    query ? alertExprFor(query) : (search.get('expr') ?? ''),
    true,
  );
  const unit = search.get('unit');
  return {
    ...form,
    name: quantity || form.name,
    forText: query ? FIRST_DURATION : form.forText,
    // The rule shows plain numbers if its chart does.
    unit: unit === '' && quantityOf({ ...form, annotations: {} }).unit !== '' ? 'none' : (unit ?? ''),
    group: search.get('source') === 'remote' ? STORE_GROUP : form.group,
  };
};
