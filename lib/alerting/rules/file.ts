import { hashText } from '#lib/model/alerts/fingerprint.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { RESOLVE_WHEN } from '#lib/model/alerts/rule-annotations.ts';
import type { Ms } from '#lib/model/time.ts';

import { conditionsOf } from './conditions.ts';
import { createProblems, MAX_PROBLEMS } from './problem.ts';
import type { RuleProblem } from './problem.ts';
import { ruleDocumentsIn } from './rule-documents.ts';
import type { RuleDocument } from './rule-documents.ts';
import { fileKeys, specKeys, shapeProblems } from './rule-keys.ts';
import type { GroupKeys, Report, RuleKeys } from './rule-keys.ts';
import { tooManyTexts } from './rule.ts';
import type { Rule, RuleGroup, RuleSource } from './rule.ts';
import { settingsProblem } from './settings-problem.ts';
import { checkTemplate } from './template/alert-template.ts';
import { readYaml, readYamlDocuments } from '#lib/model/yaml/place.ts';
import type { PlacedYaml, YamlPath } from '#lib/model/yaml/place.ts';

export type RulesRead =
  | { readonly ok: true; readonly groups: readonly RuleGroup[] }
  | { readonly ok: false; readonly problems: readonly RuleProblem[] };

/** Prometheus's error message with its position, and the offset in the text; null: the expression is valid. */
export type CheckExpr = (expr: string) => { readonly text: string; readonly offset: number } | null;

export interface ReadOptions {
  readonly source: RuleSource;
  /** The interval of groups that don't set one. */
  readonly intervalMs: Ms;
  /** The same for `query_offset`; absent: none. */
  readonly queryOffsetMs?: Ms;
  readonly checkExpr: CheckExpr;
  /** The text is a single group, as in the ruler API. */
  readonly isGroup?: boolean;
}

const checkNames = (path: YamlPath, texts: Labels, what: 'label' | 'annotation', report: Report): void => {
  const tooMany = tooManyTexts(texts);
  if (tooMany !== null) {
    report(path, `${what}s: ${tooMany}`);
    return;
  }
  for (const [name, value] of Object.entries(texts)) {
    if (name === '' || !name.isWellFormed() || (what === 'label' && name === '__name__'))
      report([...path, name], `invalid ${what} name: ${name}; rename it`);
    if (!value.isWellFormed()) report([...path, name], `invalid ${what} value: it is no valid UTF-8`);
  }
};

const checkTemplates = (
  path: YamlPath,
  texts: Labels,
  what: 'label' | 'annotation',
  alert: string,
  report: Report,
): void => {
  for (const [name, text] of Object.entries(texts)) {
    const error = checkTemplate(text, alert);
    if (error !== null) report([...path, name], `${what} "${name}": ${error}`);
  }
};

/** A metric name that every version of Prometheus accepts; newer versions accept any text. */
const METRIC_NAME = /^[a-zA-Z_:][a-zA-Z0-9_:]*$/;

const checkRecord = (path: YamlPath, rule: RuleKeys, source: RuleSource, report: Report): void => {
  if (Object.keys(rule.annotations).length > 0)
    report([...path, 'annotations'], "invalid field 'annotations' in recording rule; remove it");
  if (rule.for !== 0) report([...path, 'for'], "invalid field 'for' in recording rule; remove it");
  if (rule.keep_firing_for !== 0)
    report([...path, 'keep_firing_for'], "invalid field 'keep_firing_for' in recording rule; remove it");
  if (/[{}]/.test(rule.record))
    report([...path, 'record'], `invalid recording rule name: ${rule.record}; braces belong into labels`);
  else if (source === 'ui' ? !METRIC_NAME.test(rule.record) : !rule.record.isWellFormed())
    report(
      [...path, 'record'],
      `invalid recording rule name: ${rule.record}; write letters, digits, _ and :`,
    );
};

const checkAlert = (path: YamlPath, rule: RuleKeys, report: Report): void => {
  checkTemplates([...path, 'labels'], rule.labels, 'label', rule.alert, report);
  checkTemplates([...path, 'annotations'], rule.annotations, 'annotation', rule.alert, report);
};

/** Checks the annotations that are settings, of a rule whose expression is valid. */
const checkConditions = (path: YamlPath, rule: RuleKeys, checkExpr: CheckExpr, report: Report): void => {
  const setting = settingsProblem(rule);
  if (setting !== null) report([...path, 'annotations', setting[0]], setting.join(' '));
  try {
    const resolve = conditionsOf(rule.expr, rule.annotations)?.resolve ?? null;
    const wrong = resolve === null ? null : checkExpr(resolve);
    if (wrong !== null)
      report([...path, 'annotations', RESOLVE_WHEN], `could not parse the resolve condition: ${wrong.text}`);
  } catch (cause) {
    report([...path, 'annotations'], messageOf(cause));
  }
};

const checkRule = (
  path: YamlPath,
  rule: RuleKeys,
  { checkExpr, source }: ReadOptions,
  { report, reportInText }: ReturnType<typeof createProblems>,
): void => {
  if (rule.record !== '' && rule.alert !== '')
    report(path, "only one of 'record' and 'alert' must be set; remove one");
  else if (rule.record === '' && rule.alert === '') report(path, "one of 'record' or 'alert' must be set");
  if (rule.expr.trim() === '') report(path, "field 'expr' must be set in rule");
  else {
    const wrong = checkExpr(rule.expr);
    if (wrong !== null)
      reportInText([...path, 'expr'], wrong.offset, `could not parse expression: ${wrong.text}`);
    else checkConditions(path, rule, checkExpr, report);
  }
  if (rule.record !== '') checkRecord(path, rule, source, report);
  else checkAlert(path, rule, report);
  checkNames([...path, 'labels'], rule.labels, 'label', report);
  checkNames([...path, 'annotations'], rule.annotations, 'annotation', report);
};

/** Derives rule ids from file, group, kind and name. Duplicates within a group also get an index. */
const createIds = (file: string): ((group: string, kind: string, name: string) => string) => {
  const seen = new Map<string, number>();
  return (group, kind, name) => {
    const key = JSON.stringify([file, group, kind, name]);
    const nth = seen.get(key) ?? 0;
    seen.set(key, nth + 1);
    return hashText(nth === 0 ? key : `${key}${nth}`);
  };
};

const toGroups = (groups: readonly GroupKeys[], file: string, options: ReadOptions): RuleGroup[] => {
  const idOf = createIds(file);
  const { source } = options;
  const place = { source, file: source === 'file' ? file : null };
  return groups.map((group) => ({
    name: group.name,
    ...place,
    intervalMs: group.interval === undefined || group.interval === 0 ? options.intervalMs : group.interval,
    limit: group.limit,
    queryOffsetMs: group.query_offset ?? options.queryOffsetMs ?? 0,
    ...(group.query_source === 'remote' ? { querySource: group.query_source } : {}),
    labels: group.labels,
    rules: group.rules.map((rule): Rule => {
      const kind = rule.record === '' ? 'alert' : 'record';
      const name = rule.record === '' ? rule.alert : rule.record;
      return {
        id: idOf(group.name, kind, name),
        ...place,
        version: 1,
        group: group.name,
        kind,
        name,
        expr: rule.expr.trim(),
        forMs: rule.for,
        keepFiringForMs: rule.keep_firing_for,
        labels: rule.labels,
        annotations: rule.annotations,
        enabled: true,
      };
    }),
  }));
};

/** A single group as a file, whose errors are at their places in the group's text. */
const asFile = (group: PlacedYaml): PlacedYaml => ({
  value: { groups: [group.value] },
  errors: group.errors,
  placeOf: (path) => group.placeOf(path.slice(2)),
  placeInText: (path, offset) => group.placeInText(path.slice(2), offset),
});

const readDocument = (
  { yaml, object }: RuleDocument,
  file: string,
  options: ReadOptions,
): { readonly groups: readonly GroupKeys[]; readonly problems: readonly RuleProblem[] } => {
  const found = createProblems(file, yaml);
  const { problems, report } = found;
  if (yaml.value === undefined) report([], 'this PrometheusRule has no spec; put its groups under spec');
  if (problems.length > 0) return { groups: [], problems };
  const parsed = (object === null ? fileKeys : specKeys).safeParse(yaml.value || {});
  if (!parsed.success) {
    for (const issue of parsed.error.issues) shapeProblems(issue, report);
    return { groups: [], problems };
  }
  const names = new Set<string>();
  parsed.data.groups.forEach((group, index) => {
    const path = ['groups', index];
    if (group.name === '') report(path, 'Groupname must not be empty; give the group a name');
    else if (names.has(group.name))
      report([...path, 'name'], `groupname: "${group.name}" is repeated in the same file; rename one`);
    names.add(group.name);
    checkNames([...path, 'labels'], group.labels, 'label', report);
    group.rules.forEach((rule, at) => checkRule([...path, 'rules', at], rule, options, found));
  });
  return { groups: parsed.data.groups, problems };
};

/** A text in which nothing was found. */
export const withoutRules = (file: string): RulesRead => ({
  ok: false,
  problems: [
    { file, line: 1, column: 1, message: 'no rules found; expected groups with rules, or a PrometheusRule' },
  ],
});

/**
 * Reads a rule file as Prometheus does. Unknown keys, duplicate group names, and invalid expressions or templates
 * reject the whole file; each error has a line and a column (Prometheus documentation, "Recording rules", "Alerting
 * rules"). It may also have several documents, and PrometheusRule objects.
 * @param file its name in error messages, which is also part of the rule ids
 */
export const readRuleFile = (text: string, file: string, options: ReadOptions): RulesRead => {
  const all = options.isGroup === true ? [asFile(readYaml(text))] : readYamlDocuments(text);
  const documents = all.flatMap(ruleDocumentsIn);
  if (documents.length === 0) return withoutRules(file);
  const groups = new Map<string, GroupKeys>();
  const problems: RuleProblem[] = [];
  for (const [index, document] of documents.entries()) {
    const read = readDocument(document, file, options);
    problems.push(...read.problems);
    if (problems.length >= MAX_PROBLEMS) break;
    for (const group of read.groups) {
      // Names only have to be unique within a document.
      let { name } = group;
      while (groups.has(name)) name = `${name} (${document.object || index + 1})`;
      groups.set(name, { ...group, name });
    }
  }
  return problems.length > 0
    ? { ok: false, problems }
    : { ok: true, groups: toGroups([...groups.values()], file, options) };
};
