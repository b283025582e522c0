import 'server-only';

import { live } from '#lib/alerting/api/services.ts';
import type { AlertingServices } from '#lib/alerting/api/services.ts';
import { iso } from '#lib/http/dto.ts';
import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { parsed } from '#lib/http/request.ts';
import { NameSchema } from '#lib/http/schema.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Version } from '#lib/storage/state/state-store.ts';

import { groupKey } from '../rule.ts';
import type { GroupSettings } from '../rule.ts';
import { toYaml } from '../to-yaml.ts';
import type { GroupSettingsDto, RuleGroupDto, RuleGroupVersionsDto } from './schema.ts';

export const settingsDto = ({
  intervalMs,
  limit,
  queryOffsetMs,
  querySource,
  labels,
}: GroupSettings): GroupSettingsDto => ({
  intervalMs,
  limit,
  queryOffsetMs,
  ...(querySource === 'remote' ? { querySource } : {}),
  labels: { ...labels },
});

/** The versions of a rule or a group, up to a past time if given. */
export const versionsUntil = <Draft, Shown>(
  versions: readonly Version<Draft>[],
  until: Ms | null,
  show: (draft: Draft) => Shown,
) =>
  versions
    .filter((version) => until === null || version.at <= until)
    .map(({ version, at, actor, change, draft }) => ({
      version,
      at: iso(at),
      actor,
      change,
      ...show(draft),
    }));

/** The settings of a draft's group. */
export const settingsFor = async (
  engine: AlertingServices,
  folder: string | undefined,
  group: string,
): Promise<GroupSettings> => (await engine.rules.group(groupKey(folder, group))).settings;

const groupDto = async (engine: AlertingServices, folder: string, name: string): Promise<RuleGroupDto> => {
  const { version, settings } = await engine.rules.group(groupKey(folder, name));
  return { ...settingsDto(settings), folder, name, version };
};

export const readRuleGroup = async (folder: string, name: string): Promise<RuleGroupDto> =>
  groupDto(live(), folder, name);

/** A group's settings as a rule file without rules. */
const settingsYaml = (name: string, settings: GroupSettings): string =>
  toYaml([{ ...settings, name, source: 'ui', file: null, rules: [] }]);

/** Changes the settings of a group created in the UI. */
export const editRuleGroup = async (
  folder: string,
  name: string,
  settings: GroupSettingsDto,
  expected: number | null,
): Promise<RuleGroupDto> => {
  parsed(NameSchema, name, 'group');
  if (folder !== '') parsed(NameSchema, folder, 'folder');
  const engine = live();
  const read = await engine.ruleSandbox.run((rules) => rules.read(settingsYaml(name, settings), null));
  const problem = read.ok ? undefined : read.problems[0];
  if (problem !== undefined) throw new Problem('bad-request', problem.message, 'labels');
  await engine.rules.edit([], [{ folder, name, change: 'edited', settings, expected, actor: actor() }]);
  return groupDto(engine, folder, name);
};

/** Returns all versions of a group's settings, up to a past time if given. */
export const readRuleGroupVersions = async (
  folder: string,
  name: string,
  until: Ms | null,
): Promise<RuleGroupVersionsDto> => {
  const show = (draft: GroupSettings) => ({
    settings: settingsDto(draft),
    yaml: settingsYaml(name, draft),
  });
  return { versions: versionsUntil(await live().rules.groupVersions(groupKey(folder, name)), until, show) };
};

/** Restores an earlier version of a group's settings as the newest one. */
export const restoreRuleGroup = async (
  folder: string,
  name: string,
  version: number,
  expected: number | null,
): Promise<RuleGroupDto> => {
  const engine = live();
  const versions = await engine.rules.groupVersions(groupKey(folder, name));
  const wanted = versions.find((one) => one.version === version);
  if (wanted === undefined)
    throw new Problem('not-found', `group "${name}" has no version ${version}`, 'version');
  const edit = {
    folder,
    name,
    change: 'restored',
    settings: wanted.draft,
    expected,
    actor: actor(),
  } as const;
  await engine.rules.edit([], [edit]);
  return groupDto(engine, folder, name);
};
