import { createHash } from 'node:crypto';

import { z } from 'zod';

import type { RuleGroupView, RuleView } from '#lib/alerting/service/services.ts';
import { iso } from '#lib/http/dto.ts';
import { invalidParameter } from '#lib/http/prometheus/envelope.ts';
import { flag, optional, parseInteger, required } from '#lib/http/prometheus/params.ts';
import type { Parsed } from '#lib/http/query.ts';
import { compileMatchers } from '#lib/metrics/tsdb/matcher.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { NamedSelectorsSchema } from '#lib/query/api/selectors.ts';

import { labelsWithin, namespaceOf } from '../rule.ts';
import type { Alert } from '../rule.ts';

const NEVER = '0001-01-01T00:00:00Z';

/** Formats a value like Go's `strconv.FormatFloat(v, 'e', -1, 64)`, which Prometheus uses for alerts. */
const exponential = (value: number): string => {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
};

/** An alert in Prometheus's JSON format. */
export const alertJson = (alert: Alert) => ({
  labels: alert.labels,
  annotations: alert.annotations,
  state: alert.state,
  activeAt: iso(alert.activeAt),
  ...(alert.keptSince === null ? {} : { keepFiringSince: iso(alert.keptSince) }),
  value: exponential(alert.value),
});

const HEALTH = { ok: 'ok', err: 'err', unknown: 'unknown' } as const;

const ruleJson = (
  { rule, alerts, health, error, evaluatedAt, evaluationMs }: RuleView,
  withAlerts: boolean,
) => {
  const evaluated = {
    health: HEALTH[health],
    ...(error === null ? {} : { lastError: error }),
    evaluationTime: (evaluationMs ?? 0) / 1000,
    lastEvaluation: evaluatedAt === null ? NEVER : iso(evaluatedAt),
  };
  if (rule.kind === 'record')
    return {
      name: rule.name,
      query: rule.expr,
      labels: rule.labels,
      ...evaluated,
      type: 'recording',
    };
  const state = alerts.some((alert) => alert.state === 'firing')
    ? 'firing'
    : alerts.length > 0
      ? 'pending'
      : evaluatedAt === null
        ? 'unknown'
        : 'inactive';
  return {
    state,
    name: rule.name,
    query: rule.expr,
    duration: rule.forMs / 1000,
    keepFiringFor: rule.keepFiringForMs / 1000,
    labels: rule.labels,
    annotations: rule.annotations,
    alerts: withAlerts ? alerts.map(alertJson) : null,
    ...evaluated,
    type: 'alerting',
  };
};

/** Whether a rule's labels match any `match[]` selector. */
const isSelected = (labels: Labels, selectors: readonly (readonly Matcher[])[]): boolean =>
  selectors.length === 0 || selectors.some((matchers) => compileMatchers(matchers).acceptsLabels(labels));

const anyOf = (wanted: readonly string[], value: string): boolean =>
  wanted.length === 0 || wanted.includes(value);

/** Adds the group's labels to a rule. Prometheus lists all labels that a rule adds, wherever they are defined. */
const withGroupLabels = (group: RuleGroupView, view: RuleView): RuleView => ({
  ...view,
  rule: { ...view.rule, labels: labelsWithin(group, view.rule) },
});

/** Sorts groups by file, then by name, like Prometheus. */
const byFile = (a: RuleGroupView, b: RuleGroupView): number =>
  Buffer.compare(Buffer.from(namespaceOf(a)), Buffer.from(namespaceOf(b))) ||
  Buffer.compare(Buffer.from(a.name), Buffer.from(b.name));

/** The token that identifies the first group of the next page. */
const tokenOf = (group: RuleGroupView): string =>
  createHash('sha1')
    .update(`${namespaceOf(group)};${group.name}`)
    .digest('hex');

const MAX_GROUPS = 2 ** 31 - 1;
const only = (what: string) => z.array(z.string()).describe(`only of this ${what}; may come several times`);

/** The parameters of `/api/v1/rules`. */
export const RULE_FILTER = {
  type: required('alert or record', (value, reject) => {
    const type = value.toLowerCase();
    return type === '' || type === 'alert' || type === 'record'
      ? type
      : reject(`not supported value ${JSON.stringify(type)}`);
  }),
  'rule_name[]': only('name'),
  'rule_group[]': only('group'),
  'file[]': only('file'),
  'match[]': NamedSelectorsSchema.describe(
    'only with labels that this selector takes; may come several times',
  ),
  exclude_alerts: flag('exclude_alerts', 'true: without the alerts of each rule'),
  group_limit: optional(
    'at most so many groups; the answer names where the next page begins',
    (value, reject) => {
      const limit = parseInteger(value, MAX_GROUPS, (reason) =>
        reject(`group_limit needs to be a valid number: strconv.ParseInt: ${reason}`),
      );
      return limit <= 0 ? reject('group_limit needs to be greater than 0') : limit;
    },
  ),
  group_next_token: required('from this group on: groupNextToken of the page before', (value) => value),
};

/** The groups starting with the one that the token identifies. */
const from = (groups: readonly RuleGroupView[], token: string): readonly RuleGroupView[] => {
  if (token === '') return groups;
  const first = groups.findIndex((group) => tokenOf(group) === token);
  if (first !== -1) return groups.slice(first);
  const message = `invalid group_next_token '${token}'. were rule groups changed?`;
  throw invalidParameter('group_next_token', message);
};

/**
 * The data of `/api/v1/rules` (Prometheus documentation, "HTTP API": rules). Disabled rules are left out, because
 * Prometheus has none.
 * @throws ApiError for an invalid parameter
 */
export const listRules = (groups: readonly RuleGroupView[], filter: Parsed<typeof RULE_FILTER>): string => {
  const { type, group_limit: limit, group_next_token: token } = filter;
  if (limit === null && token !== '')
    throw invalidParameter(
      'group_next_token',
      'group_limit needs to be present in order to paginate over the groups',
    );
  const isWanted = ({ rule }: RuleView): boolean =>
    (type === '' || rule.kind === type) &&
    anyOf(filter['rule_name[]'], rule.name) &&
    isSelected(rule.labels, filter['match[]']);

  const listed = from(groups.toSorted(byFile), token).flatMap((group) => {
    if (!anyOf(filter['rule_group[]'], group.name)) return [];
    if (!anyOf(filter['file[]'], namespaceOf(group))) return [];
    const rules = group.rules.filter(({ rule }) => rule.enabled).map((view) => withGroupLabels(group, view));
    const wanted = rules.filter(isWanted);
    if (wanted.length === 0) return [];
    const { evaluation } = group;
    const json = {
      name: group.name,
      file: namespaceOf(group),
      rules: wanted.map((rule) => ruleJson(rule, !filter.exclude_alerts)),
      interval: group.intervalMs / 1000,
      limit: group.limit,
      evaluationTime: (evaluation?.durationMs ?? 0) / 1000,
      lastEvaluation: evaluation === null ? NEVER : iso(evaluation.at),
    };
    return [{ json, token: tokenOf(group) }];
  });
  const shown = limit === null ? listed : listed.slice(0, limit);
  const next = listed.at(shown.length);
  return JSON.stringify({
    groups: shown.map(({ json }) => json),
    ...(next === undefined ? {} : { groupNextToken: next.token }),
  });
};
