import 'server-only';

import { isDeepStrictEqual } from 'node:util';

import { stringify } from 'yaml';

import { recordChange } from '#lib/accounts/api/audit.ts';
import { live } from '#lib/alerting/api/services.ts';
import type { GroupEdit, RuleEdit, RuleGroupView } from '#lib/alerting/service/services.ts';
import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';

import { groupKey, RULE_SOURCES } from '../rule.ts';
import type { GroupSettings, Rule, RuleDraft, RuleGroup } from '../rule.ts';
import { draftDto, storedDraft } from './rule-dto.ts';
import { settingsDto, settingsFor } from './rule-groups.ts';

/** Changes of several rules at once, for imports, bulk actions and the ruler API. */

const plainGroup = (group: RuleGroupView): RuleGroup => ({
  ...group,
  rules: group.rules.map(({ rule }) => rule),
});

/** All groups, with their rules. */
export const currentGroups = async (): Promise<RuleGroup[]> =>
  (await live().rules.list()).groups.map(plainGroup);

/** Rejects a folder that is the namespace of read-only rules. */
export const assertFolder = (folder: string, groups: readonly RuleGroup[] = []): void => {
  if (RULE_SOURCES.some((source) => source === folder) || groups.some(({ file }) => file === folder))
    throw new Problem(
      'read-only',
      `"${folder}" is reserved for rules that can’t be changed here; choose another name`,
      'folder',
    );
};

/** The edit that gives a group these settings, unless it has them. */
export const settingsEdits = async (
  folder: string,
  name: string,
  given: GroupSettings,
): Promise<GroupEdit[]> => {
  const settings = settingsDto(given);
  return isDeepStrictEqual(settingsDto(await settingsFor(live(), folder, name)), settings)
    ? []
    : [{ folder, name, change: 'edited', settings, expected: null, actor: actor() }];
};

/** An edit of a rule that fails if somebody else changes it first. */
export const editOf = (
  rule: Rule,
  change: RuleEdit['change'],
  draft: RuleDraft = storedDraft(rule),
): RuleEdit => ({
  id: rule.id,
  change,
  draft,
  expected: rule.source === 'ui' ? rule.version : null,
  actor: actor(),
});

/** What a draft does to the rules of the UI. */
export interface Match {
  readonly draft: RuleDraft;
  /** The rule that it replaces; null: it is new. */
  readonly rule: Rule | null;
  /** Null: the rule is the same. */
  readonly edit: RuleEdit | null;
}

/**
 * Pairs drafts with the rules of the same folder, group, kind and name, which keep their history, tests and alerts.
 * Repeated names are paired in their order.
 */
export const matchDrafts = (drafts: readonly RuleDraft[], groups: readonly RuleGroup[]): Match[] => {
  const keyOf = ({ folder, group, kind, name }: RuleDraft): string =>
    JSON.stringify([groupKey(folder, group), kind, name]);
  const known = Map.groupBy(
    groups.flatMap(({ source, rules }) => (source === 'ui' ? rules : [])),
    keyOf,
  );
  const counts = new Map<string, number>();
  return drafts.map((given) => {
    const rule = known.get(keyOf(given))?.shift() ?? null;
    const group = groupKey(given.folder, given.group);
    const position = counts.get(group) ?? 0;
    counts.set(group, position + 1);
    const draft = { ...draftDto(given), tests: rule?.tests ?? '', position };
    if (rule === null)
      return { draft, rule, edit: { id: null, change: 'created', draft, expected: null, actor: actor() } };
    return {
      draft,
      rule,
      edit: isDeepStrictEqual(storedDraft(rule), draft) ? null : editOf(rule, 'edited', draft),
    };
  });
};

/** The groups that users can change, as the audit log shows them, by their title. */
const auditTexts = (groups: readonly RuleGroup[], keys: ReadonlySet<string>): ReadonlyMap<string, string> =>
  new Map(
    groups
      .filter(
        ({ source, folder, name }) =>
          (source === 'ui' || source === 'builtin') && keys.has(groupKey(folder, name)),
      )
      .map((group) => [
        `${group.source === 'ui' ? '' : `${group.source} / `}${groupKey(group.folder, group.name).replace('\n', ' / ')}`,
        stringify({ ...settingsDto(group), rules: group.rules.map(draftDto) }),
      ]),
  );

/**
 * Applies all edits or none, and records each changed group in the audit log.
 * @param before the groups that the edits were made for
 * @returns the ids of the rules, in the order of their edits
 */
export const applyEdits = async (
  before: readonly RuleGroup[],
  edits: readonly RuleEdit[],
  groupEdits: readonly GroupEdit[] = [],
): Promise<string[]> => {
  if (edits.length + groupEdits.length === 0) return [];
  const ids = await live().rules.edit(edits, groupEdits);
  const edited = new Set(ids);
  const keys = new Set([
    ...[
      ...edits.map(({ draft }) => draft),
      ...before.flatMap(({ rules }) => rules.filter(({ id }) => edited.has(id))),
    ].map(({ folder, group }) => groupKey(folder, group)),
    ...groupEdits.map(({ folder, name }) => groupKey(folder, name)),
  ]);
  const [was, is] = [auditTexts(before, keys), auditTexts(await currentGroups(), keys)];
  for (const subject of new Set([...was.keys(), ...is.keys()])) {
    const texts = { before: was.get(subject) ?? null, after: is.get(subject) ?? null };
    const action = texts.before === null ? 'created' : texts.after === null ? 'deleted' : 'changed';
    if (texts.before !== texts.after) recordChange({ action, kind: 'groups', subject, ...texts });
  }
  return ids;
};
