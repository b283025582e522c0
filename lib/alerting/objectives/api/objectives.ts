import 'server-only';

import { live } from '#lib/alerting/api/services.ts';
import { alertSnapshot } from '#lib/alerting/api/snapshot.ts';
import type { RulesView } from '#lib/alerting/service/services.ts';
import { visibleOrNull } from '#lib/http/dto.ts';
import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Version } from '#lib/storage/state/state-store.ts';

import { eventsOf } from '../objective.ts';
import type { StoredObjective } from '../objective.ts';
import type { ObjectiveDraftDto, ObjectiveDto, ObjectivePreviewDto } from './schema.ts';

const QUERY_MS = 8000;

const objectiveDto = async (
  { draft, version }: Version<StoredObjective>,
  { at, groups }: RulesView,
  signal: AbortSignal,
): Promise<ObjectiveDto> => {
  const rules = groups.find(({ source, name }) => source === 'objective' && name === draft.name)?.rules ?? [];
  return {
    ...draft,
    ...(await live().rules.attainment(draft, at, signal)),
    version,
    firing: rules
      .filter(({ alerts }) => alerts.some(({ state }) => state === 'firing'))
      .map(({ rule: { id, name } }) => ({ id, name })),
    error: visibleOrNull(rules.find(({ error }) => error !== null)?.error ?? null),
  };
};

/** @param only the name of an objective; null: all */
export const readObjectives = async (
  at: Ms | null,
  signal: AbortSignal,
  only: string | null = null,
): Promise<ObjectiveDto[]> => {
  const engine = live();
  const [versions, rules] = await Promise.all([
    engine.rules.objectives(at),
    alertSnapshot(engine, at).rules(),
  ]);
  const objectives: ObjectiveDto[] = [];
  // One at a time, so that they don't fill the queue of queries.
  for (const version of versions.toSorted((a, b) => a.id.localeCompare(b.id)))
    if ((only ?? version.id) === version.id) objectives.push(await objectiveDto(version, rules, signal));
  return objectives;
};

export const readObjective = async (
  name: string,
  at: Ms | null,
  signal: AbortSignal,
): Promise<ObjectiveDto> => {
  const [objective] = await readObjectives(at, signal, name);
  if (objective === undefined) throw new Problem('not-found', `no objective is called "${name}"`);
  return objective;
};

/** The rules of a draft as a rule file. Throws a problem if they are invalid. */
const yamlOf = async (draft: ObjectiveDraftDto): Promise<string> => {
  const rendered = await live().ruleSandbox.run((rules) => rules.renderObjective(draft));
  if (typeof rendered !== 'string') throw new Problem('bad-request', rendered.message, rendered.field);
  return rendered;
};

/** @param edited the objective that it replaces, and the version that the user saw; null: it is new */
export const saveObjective = async (
  objective: ObjectiveDraftDto,
  edited: { readonly name: string; readonly version: number | null } | null,
  signal: AbortSignal,
): Promise<ObjectiveDto> => {
  if (edited !== null && edited.name !== objective.name)
    throw new Problem(
      'bad-request',
      'name: an objective can’t be renamed, because its series have this name',
      'name',
    );
  await yamlOf(objective);
  const change = edited === null ? 'created' : 'edited';
  await live().rules.editObjective({ change, objective, expected: edited?.version ?? null, actor: actor() });
  return readObjective(objective.name, null, signal);
};

export const deleteObjective = (name: string, expected: number | null): Promise<void> =>
  live().rules.editObjective({ change: 'deleted', name, expected, actor: actor() });

export const previewObjective = async (
  draft: ObjectiveDraftDto,
  signal: AbortSignal,
): Promise<ObjectivePreviewDto> => {
  const yaml = await yamlOf(draft);
  const at = Date.now();
  const valueOf = async (text: string): Promise<number | null> => {
    const request = { text, lookbackMs: null, timeoutMs: QUERY_MS, from: at, to: at, stepMs: 1000 };
    const answer = await live().queries.chart(request, 1, signal);
    if (!answer.ok) throw new Problem('bad-request', answer.message, 'indicator');
    const value = answer.series[0]?.points[0]?.value ?? Number.NaN;
    return Number.isFinite(value) ? value : null;
  };
  const events = eventsOf(draft.indicator);
  const [good, total] = await Promise.all([valueOf(events.good), valueOf(events.total)]);
  return { good: total === null ? null : (good ?? 0), total, yaml };
};
