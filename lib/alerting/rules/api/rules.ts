import 'server-only';

import { z } from 'zod';

import { live } from '#lib/alerting/api/services.ts';
import type { AlertingServices } from '#lib/alerting/api/services.ts';
import { alertSnapshot } from '#lib/alerting/api/snapshot.ts';
import type { RuleGroupView, RuleView } from '#lib/alerting/service/services.ts';
import { iso, isoOrNull, textDto } from '#lib/http/dto.ts';
import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { TimeSchema } from '#lib/http/query.ts';
import { parsed } from '#lib/http/request.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { RuleOverride, WrittenOverride } from '#lib/model/alerts/rule-override.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { parsePromql, PromqlError } from '#lib/query/promql/promql.ts';

import { BUILTIN_RULES } from '../builtin-rules.ts';
import { conditionsOf } from '../conditions.ts';
import { overrideProblem, tuned } from '../overrides/overrides.ts';
import { readThreshold } from '../overrides/typed-threshold.ts';
import { groupKey } from '../rule.ts';
import type { GroupSettings, Rule, RuleDraft } from '../rule.ts';
import { unreachable } from '../unreachable.ts';
import { groupWith } from '../service/rule-groups.ts';
import { overridesToYaml, ruleToYaml, toYaml } from '../to-yaml.ts';
import { assertFolder } from './rule-changes.ts';
import { draftDto, ruleDto, storedDraft } from './rule-dto.ts';
import { settingsDto, settingsFor, versionsUntil } from './rule-groups.ts';
import { missingSeriesOf, unreachableIn } from './rule-warnings.ts';
import type {
  PreviewDto,
  PreviewRequestDto,
  RuleDraftDto,
  RuleDto,
  RulesDto,
  RuleVersionsDto,
} from './schema.ts';

export const readRules = async (past: Ms | null): Promise<RulesDto> => {
  const { at, groups, problems } = await alertSnapshot(live(), past).rules();
  return {
    at: iso(at),
    groups: groups.map((group) => ({
      ...settingsDto(group),
      folder: group.folder ?? '',
      name: group.name,
      source: group.source,
      file: group.file,
      version: group.version,
      evaluation: group.evaluation === null ? null : { ...group.evaluation, at: iso(group.evaluation.at) },
      rules: group.rules.map((view) => ruleDto(group, view)),
    })),
    problems: [...problems],
  };
};

const find = async (
  engine: AlertingServices,
  id: string,
  at: Ms | null = null,
): Promise<{ group: RuleGroupView; view: RuleView }> => {
  const { groups } = await alertSnapshot(engine, at).rules();
  for (const group of groups) {
    const view = group.rules.find(({ rule }) => rule.id === id);
    if (view !== undefined) return { group, view };
  }
  throw new Problem('not-found', `no rule has the id "${id}"${at === null ? '' : ` at ${iso(at)}`}`);
};

export const readRule = async (id: string, at: Ms | null = null): Promise<RuleDto> => {
  const { group, view } = await find(live(), id, at);
  return ruleDto(group, view);
};

/** Throws a problem with the position of the error if a PromQL expression can't be parsed. */
const assertExpr = (expr: string): void => {
  try {
    parsePromql(expr);
  } catch (cause) {
    if (cause instanceof PromqlError)
      throw new Problem('bad-request', `parse error: ${cause.message}`, 'expr', cause);
    throw cause;
  }
};

/** The same for the resolve condition and the policy for missing data of a valid expression. */
const assertConditions = ({ expr, annotations }: PreviewRequestDto): void => {
  try {
    const resolve = conditionsOf(expr, annotations)?.resolve ?? null;
    if (resolve !== null) parsePromql(resolve);
  } catch (cause) {
    const what = cause instanceof PromqlError ? 'could not parse the resolve condition: ' : '';
    throw new Problem('bad-request', what + messageOf(cause), 'annotations');
  }
};

/** Rejects a draft that can't be written to a rule file and a test file. */
const assertDraft = async (engine: AlertingServices, draft: RuleDraftDto): Promise<void> => {
  assertFolder(draft.folder);
  const problem = await engine.ruleSandbox.run((rules) => rules.check(draft));
  if (problem !== null) throw new Problem('bad-request', problem.message, problem.field, problem.place);
};

/** A rule as a rule file, even if it is disabled. */
const yamlOf = (rule: RuleDraft, settings: GroupSettings): string =>
  toYaml([groupWith([], settings, { ...rule, enabled: true }, null)]);

export const createRule = async (draft: RuleDraftDto): Promise<RuleDto> => {
  const engine = live();
  await assertDraft(engine, draft);
  const [id = ''] = await engine.rules.edit([
    { id: null, change: 'created', draft, expected: null, actor: actor() },
  ]);
  return readRule(id);
};

export const editRule = async (
  id: string,
  draft: RuleDraftDto,
  expected: number | null,
): Promise<RuleDto> => {
  const engine = live();
  await assertDraft(engine, draft);
  const { rule } = (await find(engine, id)).view;
  const staysInGroup = groupKey(rule.folder, rule.group) === groupKey(draft.folder, draft.group);
  const edited = staysInGroup ? { ...storedDraft(rule), ...draft } : draft;
  await engine.rules.edit([{ id, change: 'edited', draft: edited, expected, actor: actor() }]);
  return readRule(id);
};

export const deleteRule = async (id: string, expected: number | null): Promise<undefined> => {
  const engine = live();
  const { view } = await find(engine, id);
  const draft = storedDraft(view.rule);
  await engine.rules.edit([{ id, change: 'deleted', draft, expected, actor: actor() }]);
};

export const switchRule = async (id: string, enabled: boolean): Promise<RuleDto> => {
  const engine = live();
  const { view } = await find(engine, id);
  if (view.rule.enabled !== enabled)
    await engine.rules.edit([
      {
        id,
        change: enabled ? 'enabled' : 'disabled',
        draft: { ...storedDraft(view.rule), enabled },
        expected: view.rule.source === 'ui' ? view.rule.version : null,
        actor: actor(),
      },
    ]);
  return readRule(id);
};

/** A built-in rule as it would be with these overrides. @throws Problem if one of them couldn't act */
const withOverrides = async (id: string, overrides: readonly WrittenOverride[]): Promise<Rule> => {
  const {
    name,
    source,
    enabled,
    givenOverrides = [],
    overrides: stored = [],
  } = (await find(live(), id)).view.rule;
  const builtin = source === 'builtin' ? BUILTIN_RULES.get(name) : undefined;
  if (builtin === undefined)
    throw new Problem('bad-request', `${name} isn’t built in; edit the rule itself`, 'overrides');
  const read = overrides.map(({ threshold: written, ...others }, index): RuleOverride => {
    const problem = overrideProblem(name, written === undefined ? others : { ...others, threshold: 0 });
    if (problem !== null) throw new Problem('bad-request', `overrides.${index}: ${problem}`, 'overrides');
    if (written === undefined) return others;
    // Responses have 1 for 100%, so a number that a client only sends back keeps its meaning.
    const threshold =
      stored.find((each) => each.threshold === written)?.threshold ?? readThreshold(builtin, written);
    if (typeof threshold === 'number') return { ...others, threshold };
    throw new Problem('bad-request', `overrides.${index}.threshold: ${threshold.problem}`, 'overrides');
  });
  return tuned({ ...builtin, enabled }, givenOverrides, read);
};

export const overrideRule = async (
  id: string,
  overrides: readonly WrittenOverride[],
  expected: number | null,
): Promise<RuleDto> => {
  const draft = storedDraft(await withOverrides(id, overrides));
  await live().rules.edit([{ id, change: 'edited', draft, isOfOverrides: true, expected, actor: actor() }]);
  return readRule(id);
};

/** Returns all versions of a rule, up to a past time if given. */
export const readRuleVersions = async (id: string, until: Ms | null): Promise<RuleVersionsDto> => {
  const engine = live();
  const versions = await engine.rules.versions(id);
  if (versions.length === 0) await find(engine, id, until); // rules that were never edited here have no versions
  const show = (draft: RuleDraft) => ({
    rule: draftDto(draft),
    yaml: ruleToYaml(draft) + overridesToYaml(draft),
  });
  return { versions: versionsUntil(versions, until, show) };
};

/** Restores an earlier version as the newest one. This also works for deleted rules. */
export const restoreRule = async (id: string, version: number, expected: number | null): Promise<RuleDto> => {
  const engine = live();
  const versions = await engine.rules.versions(id);
  const wanted = versions.find((one) => one.version === version);
  if (wanted === undefined)
    throw new Problem('not-found', `rule "${id}" has no version ${version}`, 'version');
  await engine.rules.edit([{ id, change: 'restored', draft: wanted.draft, expected, actor: actor() }]);
  return readRule(id);
};

/** Returns a rule as a rule file that contains only this rule in its group. */
export const readRuleYaml = async (id: string, at: Ms | null): Promise<{ yaml: string }> => {
  const { group, view } = await find(live(), id, at);
  return { yaml: yamlOf(view.rule, group) };
};

/** Returns a draft as a rule file, with the current settings of its group. */
export const renderRule = async (draft: RuleDraftDto): Promise<{ yaml: string }> => {
  const engine = live();
  await assertDraft(engine, draft);
  return { yaml: yamlOf(draft, await settingsFor(engine, draft.folder, draft.group)) };
};

const SpanSchema = z.object({ from: TimeSchema, to: TimeSchema });

export const previewRule = async (
  request: PreviewRequestDto,
  signal: AbortSignal,
  lang: Lang,
): Promise<PreviewDto> => {
  assertExpr(request.expr);
  assertConditions(request);
  const engine = live();
  const { from, to, intervalMs, overrides, ...query } = request;
  const rule = overrides && (await withOverrides(BUILTIN_RULES.get(query.name)?.id ?? query.name, overrides));
  const view = await engine.rules
    .preview(
      {
        ...query,
        ...(rule && { expr: rule.expr, forMs: rule.forMs, tuned: rule }),
        ...(intervalMs === undefined ? {} : { intervalMs }),
        ...parsed(SpanSchema, { from, to }, 'body'),
      },
      signal,
    )
    .catch((cause: unknown) => {
      // The stored samples don't allow this expression. That is a user error, shown next to the expression.
      if (cause instanceof Error && cause.name === 'PromqlEvalError')
        throw new Problem('bad-request', cause.message, 'expr');
      throw cause;
    });
  const missing =
    view.now.length > 0 || rule !== undefined ? [] : await missingSeriesOf(query.expr, query.querySource);
  const never =
    rule === undefined ? unreachable({ ...query, source: 'ui' }, lang) : unreachableIn(rule, lang);
  return {
    unreachable: query.kind === 'alert' ? never.map((text) => textDto(text, lang)) : [],
    missing: missing.map((text) => textDto(text, lang)),
    at: iso(view.at),
    evaluatedEveryMs: view.evaluatedEveryMs,
    elapsedMs: view.elapsedMs,
    seriesRead: view.seriesRead,
    now: view.now.map((one) => ({
      state: one.state,
      labels: { ...one.labels },
      value: one.value,
      since: isoOrNull(one.since),
    })),
    series: view.series.map(({ labels, points }) => ({
      labels: { ...labels },
      points: points.map(([at, value]): [string, number | null] => [iso(at), value]),
    })),
    limit: view.limit,
    bands: view.bands.map(({ labels, segments }) => ({
      labels: { ...labels },
      segments: segments.map((segment) => ({
        from: iso(segment.from),
        to: iso(segment.to),
        state: segment.state,
      })),
    })),
    bandCount: view.bandCount,
    fired: view.fired,
    warnings: [...view.warnings],
  };
};
