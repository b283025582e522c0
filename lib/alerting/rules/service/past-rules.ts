import type { RuleGroupView, RulesView, RuleView } from '#lib/alerting/service/services.ts';
import type { AlertStatus, Projection } from '#lib/events/projection.ts';
import type { SelectSeries } from '#lib/metrics/service/samples.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Drafts, StateReader, Version, VersionedKind } from '#lib/storage/state/state-store.ts';

import { builtinGroups } from '../builtin-rules.ts';
import { groupKey } from '../rule.ts';
import type { Alert, RuleGroup } from '../rule.ts';
import { evaluationsAt, groupLabel } from './group-evaluations.ts';
import type { GroupEvaluation } from './group-evaluations.ts';
import { monitoredSystems } from './monitored-systems.ts';
import { allGroups } from './rule-groups.ts';

/** A group for display, with its version, its last evaluation and its rules. */
export const groupView = (
  { rules, ...group }: RuleGroup,
  version: number,
  evaluation: GroupEvaluation | null,
  viewOf: (rule: RuleGroup['rules'][number]) => RuleGroupView['rules'][number],
): RuleGroupView => ({ ...group, version, evaluation, rules: rules.map(viewOf) });

const alertOf = (status: AlertStatus): Alert => ({
  id: status.id,
  ruleId: status.ruleId,
  labels: status.labels,
  annotations: status.annotations,
  state: status.state === 'pending' ? 'pending' : 'firing',
  activeAt: status.since,
  firedAt: status.firedAt,
  resolvedAt: null,
  keptSince: status.keptSince ?? null,
  value: status.value ?? Number.NaN,
});

const MAX_EVENTS = 5000;

/** The errors of all rules whose last health event up to a timestamp is a failure, by rule id. */
const failuresAt = async (
  reader: Pick<StateReader, 'readEvents'>,
  at: Ms,
): Promise<ReadonlyMap<string, string>> => {
  const filter = { from: null, to: at, kinds: ['rule.failed', 'rule.recovered'], cluster: null, node: null };
  const { events } = await reader.readEvents(filter, MAX_EVENTS, null);
  const newest = new Map(events.toReversed().map((event) => [String(event.detail.id), event]));
  return new Map(
    [...newest]
      .filter(([, { kind }]) => kind === 'rule.failed')
      .map(([id, { detail }]) => [id, String(detail.error)]),
  );
};

/**
 * The result of a rule's evaluation at a past time. The series of its group contain when it was evaluated and
 * whether any rule failed, and the event log which rule failed and why. The duration of a single rule isn't stored.
 */
const healthAt = (
  isEnabled: boolean,
  evaluation: GroupEvaluation | null,
  error: string | null,
): Pick<RuleView, 'health' | 'error' | 'evaluatedAt' | 'evaluationMs'> => {
  if (!isEnabled || evaluation === null)
    return { health: 'unknown', error: null, evaluatedAt: null, evaluationMs: null };
  const failed = evaluation.failed > 0 ? error : null;
  return {
    health: failed === null ? 'ok' : 'err',
    error: failed,
    evaluatedAt: evaluation.at,
    evaluationMs: null,
  };
};

/**
 * The rules in effect at a past time, from the history of their versions, with the alerts and evaluation results of
 * that time.
 */
export const rulesAt = async (
  at: Ms,
  reader: Pick<StateReader, 'latest' | 'readEvents'>,
  select: SelectSeries,
  projection: Projection,
): Promise<RulesView> => {
  const existingAt = async <Kind extends VersionedKind>(kind: Kind): Promise<Version<Drafts[Kind]>[]> =>
    (await reader.latest(kind, at)).filter(({ change }) => change !== 'deleted');
  const [edited, settings, files, objectives, failures] = await Promise.all([
    existingAt('rules'),
    existingAt('ruleGroups'),
    existingAt('ruleFiles'),
    existingAt('objectives'),
    failuresAt(reader, at),
  ]);
  const versionOf = new Map(edited.map((version) => [version.id, version]));
  const groupVersion = new Map(settings.map(({ id, version }) => [id, version]));
  const alerts = Map.groupBy(projection.alerts.values(), ({ ruleId }) => ruleId);
  const groups = allGroups({
    builtin: builtinGroups(monitoredSystems(projection)),
    files: files.flatMap(({ draft }) => draft.groups),
    edited,
    settings,
    objectives,
  });
  const evaluations = await evaluationsAt(select, groups, at);
  return {
    at,
    groups: groups.map((group) => {
      const version = group.source === 'ui' ? (groupVersion.get(groupKey(group.folder, group.name)) ?? 0) : 1;
      const evaluation = evaluations.get(groupLabel(group)) ?? null;
      return groupView(group, version, evaluation, (rule) => ({
        rule,
        ...healthAt(rule.enabled, evaluation, failures.get(rule.id) ?? null),
        alerts: (alerts.get(rule.id) ?? []).map(alertOf),
        changedAt: versionOf.get(rule.id)?.at ?? null,
        actor: versionOf.get(rule.id)?.actor ?? null,
      }));
    }),
    problems: [],
  };
};
