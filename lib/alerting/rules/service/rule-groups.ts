import { objectiveGroup } from '#lib/alerting/objectives/objective-rules.ts';
import type { Objective } from '#lib/alerting/objectives/objective.ts';
import { hashParts } from '#lib/model/alerts/fingerprint.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Version } from '#lib/storage/state/state-store.ts';

import { BUILTIN_IDS, BUILTIN_RULES } from '../builtin-rules.ts';
import { givenOverridesOf, tuned } from '../overrides/overrides.ts';
import type { FileOverride } from '../overrides/overrides.ts';
import { groupKey } from '../rule.ts';
import type { GroupSettings, Rule, RuleDraft, RuleGroup } from '../rule.ts';

/** The settings of a UI group until a user changes them. */
export const UI_SETTINGS: GroupSettings = { intervalMs: 5000, limit: 0, queryOffsetMs: 0, labels: {} };

export const groupIdOf = (group: RuleGroup): string =>
  JSON.stringify([group.source, group.file, groupKey(group.folder, group.name)]);

const positionOf = ({ position = Number.MAX_SAFE_INTEGER }: Rule): number => position;

/** The evaluation order of the rules in a UI group. */
const inOrder = (a: Rule, b: Rule): number =>
  positionOf(a) - positionOf(b) || a.name.localeCompare(b.name) || a.id.localeCompare(b.id);

/** The rules from the UI in their groups, sorted by name. */
const uiGroups = (
  versions: readonly Version<RuleDraft>[],
  settings: readonly Version<GroupSettings>[],
): RuleGroup[] => {
  const settingsOf = new Map(settings.map(({ id, draft }) => [id, draft]));
  const rules = versions.map(({ id, version, draft }): Rule => ({
    ...draft,
    id,
    source: 'ui',
    file: null,
    version,
  }));
  return [...Map.groupBy(rules, ({ folder, group }) => groupKey(folder, group))]
    .toSorted(([a], [b]) => a.localeCompare(b))
    .map(([key, within]) => ({
      ...(settingsOf.get(key) ?? UI_SETTINGS),
      folder: within[0]?.folder ?? '',
      name: within[0]?.group ?? key,
      source: 'ui',
      file: null,
      rules: within.toSorted(inOrder),
    }));
};

/**
 * A UI group as it would be after a draft is saved.
 * @param rules the current rules of the group
 * @param id the rule that the draft replaces; null: it is new
 */
export const groupWith = (
  rules: readonly Rule[],
  settings: GroupSettings,
  draft: RuleDraft,
  id: string | null,
): RuleGroup => {
  const others = rules.filter((rule) => rule.id !== id);
  const own: Rule = {
    ...rules.find((rule) => rule.id === id),
    ...draft,
    id: id ?? '',
    source: 'ui',
    file: null,
    version: 1,
  };
  return {
    ...settings,
    name: draft.group,
    source: 'ui',
    file: null,
    rules: [...others, own].toSorted(inOrder),
  };
};

/** Built-in groups with their overrides, and with the rules that users enabled or disabled. */
const tunedGroups = (
  builtin: readonly RuleGroup[],
  edited: ReadonlyMap<string, Version<RuleDraft>>,
  file: readonly FileOverride[],
): RuleGroup[] => {
  const overridesOf = (name: string) => edited.get(BUILTIN_RULES.get(name)?.id ?? '')?.draft.overrides ?? [];
  return builtin.map((group) => ({
    ...group,
    rules: group.rules.map((rule) => {
      const known = edited.get(rule.id);
      const switched =
        known === undefined ? rule : { ...rule, enabled: known.draft.enabled, version: known.version };
      return tuned(switched, givenOverridesOf(rule, file, overridesOf), overridesOf(rule.name));
    }),
  }));
};

/** The sources of all rules at some point in time. */
export interface RuleParts {
  readonly builtin: readonly RuleGroup[];
  readonly files: readonly RuleGroup[];
  /** Rules from the UI, and built-in rules that users changed. */
  readonly edited: readonly Version<RuleDraft>[];
  /** The settings of UI groups, by `groupKey`. */
  readonly settings: readonly Version<GroupSettings>[];
  readonly objectives?: readonly Version<Objective>[];
  readonly overrides?: readonly FileOverride[];
}

/** All rule groups: built-in ones, those from files, from the UI, and of objectives. */
export const allGroups = ({
  builtin,
  files,
  edited,
  settings,
  objectives = [],
  overrides = [],
}: RuleParts): RuleGroup[] => {
  const byId = new Map(edited.map((version) => [version.id, version]));
  const own = edited.filter(({ id }) => !BUILTIN_IDS.has(id));
  return [
    ...tunedGroups(builtin, byId, overrides),
    ...files,
    ...uiGroups(own, settings),
    ...objectives.map(({ draft }) => objectiveGroup(draft)),
  ];
};

/**
 * The next evaluation time of a group after `now`. Evaluation times are multiples of the interval plus an offset
 * that depends on the group's name, so that groups don't all run at once (as in Prometheus).
 */
export const nextEvaluation = (group: RuleGroup, now: Ms): Ms => {
  const hash = Number.parseInt(hashParts([group.file ?? '', group.name]).slice(0, 8), 16);
  const offset = hash % group.intervalMs;
  return Math.floor((now - offset) / group.intervalMs) * group.intervalMs + offset + group.intervalMs;
};
