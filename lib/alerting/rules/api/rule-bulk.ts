import 'server-only';

import { live } from '#lib/alerting/api/services.ts';
import type { RuleEdit } from '#lib/alerting/service/services.ts';
import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';

import { groupKey, namespaceOf } from '../rule.ts';
import type { Rule, RuleGroup } from '../rule.ts';
import { toYaml } from '../to-yaml.ts';
import { applyEdits, assertFolder, currentGroups, editOf, settingsEdits } from './rule-changes.ts';
import { draftDto, storedDraft } from './rule-dto.ts';
import type { RuleBulkDto } from './schema.ts';

/** The groups that contain the rules, with only these. */
const selectIn = (groups: readonly RuleGroup[], ids: readonly string[]): RuleGroup[] => {
  const wanted = new Set(ids);
  const selected = groups
    .map((group) => ({ ...group, rules: group.rules.filter(({ id }) => wanted.delete(id)) }))
    .filter(({ rules }) => rules.length > 0);
  const [unknown] = wanted;
  if (unknown !== undefined) throw new Problem('not-found', `no rule has the id "${unknown}"`, 'ids');
  return selected;
};

const undeleteEdit = async (id: string): Promise<RuleEdit[]> => {
  const [newest] = await live().rules.versions(id);
  if (newest === undefined) throw new Problem('not-found', `no rule has the id "${id}"`, 'ids');
  const { change, draft, version } = newest;
  return change === 'deleted' ? [{ id, change: 'restored', draft, expected: version, actor: actor() }] : [];
};

/** A group that doesn't exist yet gets the settings of the first group that rules come from. */
const move = async (
  groups: readonly RuleGroup[],
  ids: readonly string[],
  folder: string,
  name: string | null,
) => {
  assertFolder(folder, groups);
  const existing = new Set(
    groups.flatMap((group) => (group.source === 'ui' ? [groupKey(group.folder, group.name)] : [])),
  );
  const selected = selectIn(groups, ids).filter(
    (group) =>
      group.source !== 'ui' || groupKey(group.folder, group.name) !== groupKey(folder, name ?? group.name),
  );
  const created = new Map(selected.toReversed().map((group) => [name ?? group.name, group]));
  const groupEdits = await Promise.all(
    [...created]
      .filter(([to]) => !existing.has(groupKey(folder, to)))
      .map(([to, from]) => settingsEdits(folder, to, from)),
  );
  const moved = (rule: Rule): RuleEdit =>
    editOf(
      rule,
      'edited',
      name === null ? { ...storedDraft(rule), folder } : { ...draftDto(rule), folder, group: name },
    );
  return applyEdits(
    groups,
    selected.flatMap(({ rules }) => rules.map(moved)),
    groupEdits.flat(),
  );
};

/**
 * Changes all of the rules or none.
 * @returns the ids of those that changed
 */
export const changeRules = async ({ action, ids, folder, group }: RuleBulkDto): Promise<string[]> => {
  const groups = await currentGroups();
  if (action === 'move') return move(groups, ids, folder, group);
  if (action === 'undelete') {
    const edits: RuleEdit[] = [];
    for (const id of new Set(ids)) edits.push(...(await undeleteEdit(id)));
    return applyEdits(groups, edits);
  }
  const rules = selectIn(groups, ids).flatMap((selected) => selected.rules);
  if (action === 'delete')
    return applyEdits(
      groups,
      rules.map((rule) => editOf(rule, 'deleted')),
    );
  const enabled = action === 'enable';
  return applyEdits(
    groups,
    rules
      .filter((rule) => rule.enabled !== enabled)
      .map((rule) => editOf(rule, `${action}d`, { ...storedDraft(rule), enabled })),
  );
};

/** The rules as one rule file. Groups of the same name get their namespace as a prefix. */
export const exportRules = async (ids: readonly string[]): Promise<{ yaml: string; omitted: string[] }> => {
  const selected = selectIn(await currentGroups(), ids);
  const groups = selected.filter(({ rules }) => rules.some(({ enabled }) => enabled));
  const byName = Map.groupBy(groups, ({ name }) => name);
  const named = groups.map((group) =>
    byName.get(group.name)?.length === 1 ? group : { ...group, name: `${namespaceOf(group)}/${group.name}` },
  );
  const omitted = selected.flatMap(({ rules }) =>
    rules.filter(({ enabled }) => !enabled).map(({ id }) => id),
  );
  return { yaml: toYaml(named), omitted };
};
