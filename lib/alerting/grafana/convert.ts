import { z } from 'zod';

import type { RuleDraft } from '#lib/alerting/rules/rule.ts';
import { checkTemplate } from '#lib/alerting/rules/template/alert-template.ts';
import { message } from '#lib/messages/message.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { MISSING_DATA, RESOLVE_WHEN } from '#lib/model/alerts/rule-annotations.ts';
import type { MissingDataPolicy } from '#lib/model/alerts/rule-annotations.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import { grafanaExport, grafanaRule } from './export.ts';
import type { GrafanaRule } from './export.ts';
import { createSteps, Unconvertible } from './steps.ts';

/** A rule of Grafana as one of ours, or why it can't be one. */
export interface Converted {
  readonly folder: string;
  readonly group: string;
  readonly intervalMs: Ms;
  readonly name: string;
  /** Null: it can't be converted. */
  readonly draft: RuleDraft | null;
  /** How it behaves differently here, or why it can't be converted. */
  readonly notes: readonly Text[];
}

/** Grafana's default is `NoData`. */
const POLICIES: ReadonlyMap<string, MissingDataPolicy> = new Map([
  ['OK', 'resolve'],
  ['KeepLast', 'keep'],
]);

/** Provisioning files escape `$` in names and labels, where it would begin an environment variable. */
const unescaped = (text: string): string => text.replaceAll('$$', '$');

/** Rewrites a template for the variables of Prometheus; null: it uses something that only Grafana has. */
const templateOf = (text: string, valueStep: string | null): string | null => {
  const rewritten = text.replaceAll(
    /\$values\.(\w+)(\.Labels|\.Value)?/g,
    (variable, step: string, field?: string) =>
      step !== valueStep ? variable : field === '.Labels' ? '$labels' : '$value',
  );
  return checkTemplate(rewritten, '') === null && !rewritten.includes('.Values') ? rewritten : null;
};

const labelsOf = (labels: Labels, valueStep: string | null): Labels =>
  Object.fromEntries(
    Object.entries(labels).map(([name, text]) => {
      const template = templateOf(unescaped(text), valueStep);
      // Without a label, the alerts could go to other receivers.
      if (template === null) throw new Unconvertible(message('rule-import.label', { name }));
      return [unescaped(name), template];
    }),
  );

type Note = (text: Text) => void;

const alertOf = (rule: GrafanaRule, note: Note) => {
  const { expr, resolve, valueStep } = createSteps(rule.data, note).condition(rule.condition);
  const missingData = POLICIES.get(rule.noDataState) ?? 'alert';
  if (missingData !== 'resolve') note(message('rule-import.no-data', { policy: missingData }));
  if (rule.execErrState !== 'KeepLast') note(message('rule-import.error-state'));
  if (rule.notification_settings !== undefined) note(message('rule-import.contact-point'));
  const annotations = Object.fromEntries([
    ...Object.entries(rule.annotations).flatMap(([name, text]) => {
      const template = templateOf(text, valueStep);
      if (template === null) note(message('rule-import.annotation', { name }));
      return template === null ? [] : [[name, template] as const];
    }),
    ...(resolve === null ? [] : [[RESOLVE_WHEN, resolve] as const]),
    ...(missingData === 'resolve' ? [] : [[MISSING_DATA, missingData] as const]),
  ]);
  parsePromql(expr); // throws if the condition is only about numbers
  return {
    kind: 'alert',
    name: unescaped(rule.title),
    expr,
    forMs: rule.for,
    keepFiringForMs: rule.keepFiringFor,
    labels: labelsOf(rule.labels, valueStep),
    annotations,
  } as const;
};

const draftOf = (rule: GrafanaRule, note: Note): Omit<RuleDraft, 'group'> => ({
  enabled: rule.isPaused !== 'true',
  ...(rule.record === undefined
    ? alertOf(rule, note)
    : {
        kind: 'record',
        name: rule.record.metric,
        expr: createSteps(rule.data, note).value(rule.record.from),
        forMs: 0,
        keepFiringForMs: 0,
        labels: labelsOf(rule.labels, null),
        annotations: {},
      }),
});

const titled = z.object({ title: z.string() });

const convertRule = (
  given: unknown,
  place: Pick<Converted, 'folder' | 'group' | 'intervalMs'>,
): Converted => {
  const name = unescaped(titled.safeParse(given).data?.title ?? '');
  const notes = new Map<string, Text>();
  try {
    const rule = draftOf(grafanaRule.parse(given), (text) => notes.set(JSON.stringify(text), text));
    const draft = { ...rule, folder: place.folder, group: place.group };
    return { ...place, name: draft.name, draft, notes: [...notes.values()] };
  } catch (cause) {
    const error = cause instanceof z.ZodError ? z.prettifyError(cause) : messageOf(cause);
    const reason = cause instanceof Unconvertible ? cause.reason : message('rule-import.invalid', { error });
    return { ...place, name, draft: null, notes: [reason] };
  }
};

/**
 * Converts the alert rules that Grafana exports.
 * @param value YAML or JSON, read with the failsafe schema
 * @returns null if it isn't such an export
 */
export const convertGrafanaRules = (value: unknown): Converted[] | null =>
  grafanaExport
    .safeParse(value)
    .data?.groups.flatMap(({ name, folder, interval, rules }) =>
      rules.map((rule) =>
        convertRule(rule, { folder: unescaped(folder), group: unescaped(name), intervalMs: interval }),
      ),
    ) ?? null;
