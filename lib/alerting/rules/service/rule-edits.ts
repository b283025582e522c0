import { randomUUID } from 'node:crypto';

import type { GroupEdit, RuleEdit } from '#lib/alerting/service/services.ts';
import type { EventDraft } from '#lib/model/event.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { Version } from '#lib/storage/state/state-store.ts';
import type { VersionedRepository } from '#lib/storage/versioned-repository.ts';

import { groupKey } from '../rule.ts';
import type { GroupSettings, RuleDraft } from '../rule.ts';
import type { RuleManager } from './rule-manager.ts';

export interface RuleEditsOptions {
  readonly log: StateLog;
  readonly manager: Pick<RuleManager, 'ruleOf' | 'regroup'>;
  readonly rules: VersionedRepository<RuleDraft>;
  readonly groups: VersionedRepository<GroupSettings>;
}

/** Every read copies all rules. Files may contain more. */
const MAX_RULES = 5000;

const event = (code: string, name: string, detail: EventDraft['detail']): EventDraft => ({
  kind: 'rule.changed',
  severity: 'info',
  cluster: null,
  node: null,
  title: { code, params: { name } },
  detail: { name, ...detail },
});

/** Applies user edits of rules and group settings. A call applies all of its edits or none. */
export const createRuleEdits = ({ log, manager, rules, groups }: RuleEditsOptions) => {
  /** Rejects edits of unknown and read-only rules. */
  const assertEditable = ({ id, change, isOfOverrides = false }: RuleEdit): void => {
    if (id === null || change === 'restored') return;
    const rule = manager.ruleOf(id);
    if (rule === undefined) throw refusal('not-found', `no rule has the id "${id}"`);
    const isSwitch = change === 'enabled' || change === 'disabled';
    if (rule.source === 'file')
      throw refusal('read-only', `rule ${rule.name} stands in ${rule.file ?? 'a file'}; change it there`);
    if (rule.source === 'objective')
      throw refusal('read-only', `rule ${rule.name} belongs to the objective ${rule.group}; change that`);
    if (rule.source === 'builtin' && !isSwitch && !isOfOverrides)
      throw refusal(
        'read-only',
        `rule ${rule.name} is built in; it can be disabled, given overrides, or copied and edited`,
      );
  };

  const assertRoom = (edits: readonly RuleEdit[]): void => {
    const added = edits.filter(({ id }) => id === null || rules.get(id) === undefined).length;
    const total = rules.all().length + added;
    if (added > 0 && total > MAX_RULES)
      throw refusal(
        'too-large',
        `at most ${MAX_RULES} rules can be made here, and this would make it ${total}; put them into a file and name it in rule_files`,
      );
  };

  /** Settings that were never changed are at version 0, so an expected version of 0 means that none exist. */
  const writeGroup = (
    { folder, name, change, settings, expected, actor }: GroupEdit,
    at: Ms,
  ): Version<GroupSettings> => {
    const id = groupKey(folder, name);
    const isNew = groups.get(id) === undefined;
    const seen = isNew && expected === 0 ? null : expected;
    return groups.next(
      { id, change: isNew ? 'created' : change, draft: settings, expected: seen, actor },
      at,
    );
  };

  /** @returns the ids of the rules, in the order of their edits */
  return async (ruleEdits: readonly RuleEdit[], groupEdits: readonly GroupEdit[]): Promise<string[]> => {
    ruleEdits.forEach(assertEditable);
    assertRoom(ruleEdits);
    const ids = ruleEdits.map(({ id }) => id ?? `ui-${randomUUID().slice(0, 8)}`);
    await log.edit((at, make) => {
      const ruleGroups = groupEdits.map((edit) => writeGroup(edit, at));
      const versions = ruleEdits.map((edit, index) => rules.next({ ...edit, id: ids[index] ?? '' }, at));
      const events = [
        ...groupEdits.map(({ name, change, actor }) =>
          make(event(`rule.group-${change}`, name, { group: name, change }), actor),
        ),
        ...versions.map(({ id, change, draft, actor }) =>
          make(event(`rule.${change}`, draft.name, { id, change }), actor),
        ),
      ];
      return { change: { rules: versions, ruleGroups, events }, result: undefined };
    });
    await manager.regroup();
    return ids;
  };
};
