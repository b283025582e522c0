import 'server-only';

import { isDeepStrictEqual } from 'node:util';

import { live } from '#lib/alerting/api/services.ts';
import { textDto } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { parsed } from '#lib/http/request.ts';
import { NameSchema } from '#lib/http/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Text } from '#lib/model/text.ts';

import type { RulesRead } from '../file.ts';
import { groupKey } from '../rule.ts';
import type { GroupSettings, RuleDraft, RuleGroup } from '../rule.ts';
import { applyEdits, assertFolder, currentGroups, matchDrafts, settingsEdits } from './rule-changes.ts';
import { draftDto, ruleDto } from './rule-dto.ts';
import { settingsDto } from './rule-groups.ts';
import { GroupSettingsSchema } from './schema.ts';
import type { RuleImportDto, RuleImportPreviewDto, RulesImportedDto } from './schema.ts';

/** Rejects a rule whose names or group settings the UI wouldn't accept. */
const assertNames = ({ name, group }: RuleDraft, settings: GroupSettings): void => {
  parsed(NameSchema, name, `yaml: rule ${JSON.stringify(name)}`);
  parsed(NameSchema, group, `yaml: group ${JSON.stringify(group)}`);
  if (!GroupSettingsSchema.safeParse(settingsDto(settings)).success)
    throw new Problem('bad-request', `group ${group}: interval must be 1s to 1d`, 'yaml');
};

/** The groups of a text that was read. Throws a problem with all its errors if they can't become rules of the UI. */
export const acceptedGroups = (read: RulesRead): readonly RuleGroup[] => {
  if (!read.ok) {
    const lines = read.problems.map(({ line, column, message }) => `${line}:${column}: ${message}`);
    throw new Problem('bad-request', lines.join('\n'), 'yaml', read.problems[0]);
  }
  for (const group of read.groups) for (const rule of group.rules) assertNames(rule, group);
  return read.groups;
};

/** A rule of an imported text. */
interface Entry extends Pick<RuleDraft, 'group' | 'name'> {
  readonly folder: string;
  readonly settings: GroupSettings;
  /** Null: it can't be converted. */
  readonly draft: RuleDraft | null;
  readonly notes: readonly Text[];
}

const readEntries = async (
  { yaml, folder }: RuleImportDto,
  groups: readonly RuleGroup[],
): Promise<Entry[]> => {
  assertFolder(folder, groups);
  const read = await live().ruleSandbox.run((rules) => rules.readImport(yaml));
  if (!('converted' in read))
    return acceptedGroups(read).flatMap((settings) =>
      settings.rules.map((rule) => ({ ...rule, folder, settings, draft: { ...rule, folder }, notes: [] })),
    );
  return read.converted.map(({ intervalMs, draft, ...rule }): Entry => {
    const settings = { intervalMs, limit: 0, queryOffsetMs: 0, labels: {} };
    const entry = {
      ...rule,
      settings,
      folder: [folder, rule.folder].filter((part) => part !== '').join('/'),
    };
    if (draft === null) return { ...entry, draft };
    try {
      assertNames(draft, settings);
      if (entry.folder !== '') assertFolder(parsed(NameSchema, entry.folder, 'folder'), groups);
      return { ...entry, draft: { ...draft, folder: entry.folder } };
    } catch (cause) {
      return { ...entry, draft: null, notes: [message('rule-import.invalid', { error: messageOf(cause) })] };
    }
  });
};

/** What an import would do. */
const plan = async (request: RuleImportDto, lang: Lang) => {
  const groups = await currentGroups();
  const entries = await readEntries(request, groups);
  const usable = entries.flatMap((entry) => (entry.draft === null ? [] : [{ ...entry, draft: entry.draft }]));
  const matches = matchDrafts(
    usable.map(({ draft }) => draft),
    groups,
  );
  const byGroup = new Map(usable.map((entry) => [groupKey(entry.folder, entry.group), entry]));
  const groupEdits = (
    await Promise.all(
      [...byGroup.values()].map(({ folder, group, settings }) => settingsEdits(folder, group, settings)),
    )
  ).flat();
  const resettled = new Set(groupEdits.map(({ folder, name }) => groupKey(folder, name)));
  const texts = (notes: readonly Text[]) => notes.map((note) => textDto(note, lang));
  const preview: RuleImportPreviewDto = {
    rules: matches.map(({ draft, rule }, i) => {
      const isSame =
        rule !== null &&
        !resettled.has(groupKey(draft.folder, draft.group)) &&
        isDeepStrictEqual(draftDto(rule), draftDto(draft));
      const change = rule === null ? 'created' : isSame ? 'unchanged' : 'edited';
      return { rule: draftDto(draft), change, notes: texts(usable[i]?.notes ?? []) };
    }),
    skipped: entries.flatMap(({ folder, group, name, draft, notes }) =>
      draft === null ? [{ folder, group, name, notes: texts(notes) }] : [],
    ),
  };
  return { groups, matches, groupEdits, preview };
};

export const previewImport = async (request: RuleImportDto, lang: Lang): Promise<RuleImportPreviewDto> =>
  (await plan(request, lang)).preview;

/**
 * Imports a rule file or an export of Grafana. Rules that already exist with the same folder, group, kind and name are
 * edited, the others are created. The groups get the settings in the file.
 */
export const importRules = async (request: RuleImportDto, lang: Lang): Promise<RulesImportedDto> => {
  const { groups, matches, groupEdits, preview } = await plan(request, lang);
  const ids = await applyEdits(
    groups,
    matches.flatMap(({ edit }) => edit ?? []),
    groupEdits,
  );
  const now = await live().rules.list();
  const byId = new Map(
    now.groups.flatMap((group) => group.rules.map((view) => [view.rule.id, { group, view }] as const)),
  );
  const edited = ids.values();
  return {
    rules: matches.flatMap(({ rule, edit }) => {
      const found = byId.get((edit === null ? rule?.id : edited.next().value) ?? '');
      return found === undefined ? [] : [ruleDto(found.group, found.view)];
    }),
    skipped: preview.skipped,
  };
};
