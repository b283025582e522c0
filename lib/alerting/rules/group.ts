import {
  CRITICAL_THRESHOLD,
  MISSING_DATA,
  RESOLVE_WHEN,
  RESOLVED_REASON,
} from '#lib/model/alerts/rule-annotations.ts';
import { DEPLOY_MS } from '#lib/model/clusters/deploy.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { criticalLevelOf } from '#lib/model/rules/levels.ts';
import type { LimitEvidence } from '#lib/model/risks/limit.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import type { QueryResult, VectorSample } from '#lib/query/promql/value.ts';
import type { Task } from '#lib/model/task.ts';

import { endAlerts, evaluateAlerts } from './alerting.ts';
import type { AlertTransition, Damping, Doubt, Observed, Enrich, Templates } from './alerting.ts';
import { LIMIT_ALERTS, OF_OUTAGES, declarationOf } from './builtin-rules.ts';
import { conditionsOf } from './conditions.ts';
import type { Course } from './flapping.ts';
import { WARM_UP_MS } from './inheritance.ts';
import { withoutName } from './labelset.ts';
import { createLostCheck, isRemoved } from './lost-series.ts';
import type { Monitored } from './lost-series.ts';
import { SampleCheck } from './missing-samples.ts';
import type { Inheritance } from './missing-samples.ts';
import { evaluateVariants } from './overrides/variants.ts';
import type { Variants } from './overrides/variants.ts';
import type { IsRepeat } from './repeats.ts';
import { withReasons } from './resolved-reason.ts';
import type { EndFacts } from './resolved-reason.ts';
import { labelsWithin } from './rule.ts';
import type { Alert, Rule, RuleGroup } from './rule.ts';
import { alertSamples, endedSeries, recordSamples, seriesOf, vectorOf } from './series.ts';
import type { RuleSample, SeriesSet } from './series.ts';
import { createUnobservedCheck, isObserverAwaited } from './unobserved.ts';
import { createWorseCheck } from './worse-faults.ts';

/** Per rule, in groups without a limit: a rule that reads its own output can double it at each evaluation. */
const MAX_SERIES = 100_000;

/**
 * Evaluates an expression at a timestamp, as a cooperative task.
 * @throws Error whose message becomes the rule's error
 */
export type QueryFunc = (expr: string, at: Ms) => Task<Pick<QueryResult, 'value'>>;

/** The dependencies of a group evaluation. */
export interface GroupSurroundings {
  readonly query: QueryFunc;
  /**
   * Stores the result of a rule before the next rule of the group is evaluated, which may read it.
   * @param ended series that get a stale marker
   * @throws Error if a sample could not be stored; it becomes the rule's error, and the rule keeps its alerts
   */
  readonly write: (rule: Rule, samples: readonly RuleSample[], ended: readonly Labels[], at: Ms) => void;
  /** A monotonic clock for durations. */
  readonly mono: () => Ms;
  readonly templates: Templates;
  readonly enrich?: Enrich | undefined;
  /** Absent: no rule has overrides. */
  readonly variantsOf?: ((rule: Rule) => Variants | null) | undefined;
  /** Absent: no alert is left out. */
  readonly repeatsOf?: ((rule: Rule) => IsRepeat | null) | undefined;
  /** When Quorate started, or continued after a long pause; absent: long ago. */
  readonly runsSince?: Ms;
  /** Absent: it isn't known, as in unit tests of rules. */
  readonly monitored?: Monitored | undefined;
  /** Whether a maintenance explains an alert. Absent: none does. */
  readonly isPlanned?: ((alert: Alert) => boolean) | undefined;
  /** What shows the state of the limit that an alert is about. */
  readonly limitEvidence?: ((labels: Labels) => LimitEvidence) | undefined;
  /** Absent: Quorate has never been stopped, and there are no other replicas. */
  readonly inheritance?: Inheritance | undefined;
  /** Absent: alerts don't wait for observers, as in unit tests of rules. */
  readonly sourcesOf?: Inheritance['sourcesOf'];
}

/** The state of a rule between two evaluations. */
export interface RuleState {
  readonly health: 'ok' | 'err' | 'unknown';
  readonly error: string | null;
  readonly evaluatedAt: Ms | null;
  readonly evaluationMs: Ms | null;
  readonly alerts: ReadonlyMap<string, Alert>;
  /** For a built-in rule about outages: the recent ones, by alert id. */
  readonly courses?: ReadonlyMap<string, Course> | undefined;
  /** The series that it wrote last. */
  readonly series: SeriesSet;
  /** For a rule with `Conditions`: the series that had data, and what decided about the identity of its alerts. */
  readonly present?: { readonly identity: string; readonly series: SeriesSet } | undefined;
  /** What decides which alerts the rule has, and its first evaluation after an edit of that; null: there was none. */
  readonly definition?: { readonly text: string; readonly changedAt: Ms | null };
}

export const unevaluated: RuleState = {
  health: 'unknown',
  error: null,
  evaluatedAt: null,
  evaluationMs: null,
  alerts: new Map(),
  series: new Map(),
};

export interface GroupEvaluated {
  /** By rule id. */
  readonly rules: ReadonlyMap<string, RuleState>;
  readonly transitions: readonly AlertTransition[];
  /** Alerts that have no transition, but whose stored state changed. */
  readonly touched: readonly Alert[];
}

interface Made {
  readonly alerts: ReadonlyMap<string, Alert>;
  readonly transitions: readonly AlertTransition[];
  readonly touched: readonly Alert[];
  /** Null: the evaluation failed, and the series of the previous one stay as they are. */
  readonly samples: readonly RuleSample[] | null;
  readonly error: string | null;
  readonly present?: RuleState['present'];
  readonly courses?: RuleState['courses'];
}

/** Evaluates the `Conditions` of an alerting rule; null: it has none. */
function* observe(
  rule: Rule,
  before: RuleState,
  at: Ms,
  query: QueryFunc,
  isWarmingUp: boolean,
): Task<(Observed & { readonly next: RuleState['present'] }) | null> {
  const conditions = conditionsOf(rule.expr, rule.annotations);
  if (conditions === null) return null;
  const present = vectorOf(yield* query(conditions.present, at));
  const resolving = conditions.resolve === null ? null : vectorOf(yield* query(conditions.resolve, at));
  // Alerts that an edit of the rule leaves behind aren't missing.
  const identity = JSON.stringify([conditions.present, rule.labels]);
  const missingData =
    (before.present?.identity ?? identity) === identity ? conditions.missingData : 'resolve';
  const remembered = conditions.missingData === 'alert' ? present : [];
  const series = seriesOf(remembered.map(({ labels, value }) => ({ labels: withoutName(labels), value })));
  const vanished = endedSeries(before.present?.series ?? series, series);
  // Series that don't come back are missing when the warm-up ends.
  const awaited = isWarmingUp && before.present?.identity === identity ? before.present.series : [];
  const next = { identity, series: new Map([...awaited, ...series]) };
  return { missingData, present, resolving, vanished, isWarmingUp, next };
}

const doubtOf = (
  rule: Rule,
  at: Ms,
  { query, inheritance, sourcesOf, monitored, limitEvidence, runsSince = -Infinity }: GroupSurroundings,
): Doubt => {
  function* vectorAt(expr: string, when: Ms): Task<readonly VectorSample[]> {
    return vectorOf(yield* query(expr, when));
  }
  const isUnobserved = sourcesOf && createUnobservedCheck(rule, at, vectorAt, sourcesOf, inheritance);
  const check = inheritance && new SampleCheck(rule, at, vectorAt, inheritance);
  const isWorse = createWorseCheck(rule, at, vectorAt);
  const isLost = monitored && declarationOf(rule) && createLostCheck(at, vectorAt, monitored);
  const isOfLimit = LIMIT_ALERTS.has(declarationOf(rule)?.name ?? '');
  return function* doubt(alert) {
    const evidence = isOfLimit && alert.state === 'firing' ? limitEvidence?.(alert.labels) : undefined;
    if (evidence === 'other-hosts') return null;
    if (isObserverAwaited(alert, at - runsSince)) return 'unobserved';
    if (isUnobserved !== undefined && (yield* isUnobserved(alert))) return 'unobserved';
    if (isWorse !== null && (yield* isWorse(alert))) return 'worse';
    if (isLost !== undefined && (yield* isLost(alert))) return 'unobserved';
    if (evidence === 'none') return 'unknown';
    return check !== undefined && (yield* check.lacksSamples(alert)) ? 'unknown' : null;
  };
};

const definitionOf = (rule: Rule, { definition }: RuleState, at: Ms): Required<RuleState>['definition'] => {
  const settings = [RESOLVE_WHEN, MISSING_DATA, CRITICAL_THRESHOLD].map((name) => rule.annotations[name]);
  const text = JSON.stringify([rule.expr, rule.labels, settings, rule.overrides, rule.givenOverrides]);
  return definition?.text === text ? definition : { text, changedAt: definition === undefined ? null : at };
};

/** A critical alert about a cluster has usually been sent after this time. */
const TOLD_MS: Ms = 5000;

/** Null: the rule isn't a built-in one about outages. */
const dampingOf = (
  rule: Rule,
  before: RuleState,
  { isPlanned, monitored }: GroupSurroundings,
  isEdited: boolean,
): Damping | null => {
  const declared = declarationOf(rule);
  if (declared === undefined || !OF_OUTAGES.has(declared.name)) return null;
  const isOfNode = declared.isOfNodeState === true;
  return {
    courses: before.courses ?? new Map(),
    toldAfterMs: isOfNode ? DEPLOY_MS : TOLD_MS,
    summary: isOfNode
      ? '{{ $labels.node }} keeps going down.'
      : '{{ or $labels.node $labels.cluster $labels.instance $labels.service }} keeps failing.',
    isExcused: (alert) =>
      isEdited ||
      isPlanned?.(alert) === true ||
      // The labels of a scrape target may mean something else.
      (monitored !== undefined && !('instance' in alert.labels) && isRemoved(alert, monitored)),
  };
};

/** Evaluates a rule, or one level of an alerting rule. */
function* makeLevel(
  rule: Rule,
  group: RuleGroup,
  before: RuleState,
  at: Ms,
  around: GroupSurroundings,
): Task<Made> {
  const { query, templates, enrich, runsSince = -Infinity } = around;
  function* evaluate(expr: string): Task<readonly VectorSample[]> {
    return vectorOf(yield* query(expr, at - group.queryOffsetMs));
  }
  try {
    const variants = around.variantsOf?.(rule) ?? null;
    const vector = yield* variants === null ? evaluate(rule.expr) : evaluateVariants(variants, evaluate);
    const limit = group.limit === 0 ? MAX_SERIES : group.limit;
    if (rule.kind === 'record')
      return {
        alerts: new Map(),
        transitions: endAlerts(before.alerts, at), // in case it was an alerting rule before
        touched: [],
        samples: recordSamples(rule, vector, limit),
        error: null,
      };
    const observed = yield* observe(
      rule,
      before,
      at - group.queryOffsetMs,
      query,
      at - runsSince < WARM_UP_MS,
    );
    const isRepeat = around.repeatsOf?.(rule) ?? null;
    const made = yield* evaluateAlerts(
      {
        ...rule,
        variants,
        damping: dampingOf(rule, before, around, definitionOf(rule, before, at).changedAt === at),
      },
      isRepeat === null ? vector : vector.filter(({ labels }) => !isRepeat(labels)),
      before.alerts,
      at,
      templates,
      limit,
      observed,
      enrich,
      doubtOf(rule, at - group.queryOffsetMs, around),
    );
    return {
      ...made,
      present: observed?.next,
      samples: made.error === null ? alertSamples(made.alerts) : null,
    };
  } catch (cause) {
    const error = messageOf(cause);
    return { alerts: before.alerts, transitions: [], touched: [], samples: null, error };
  }
}

/** The levels of a rule have alerts of their own, so that a warning lasts while its critical alert comes and goes. */
function* make(
  rule: Rule,
  group: RuleGroup,
  before: RuleState,
  at: Ms,
  around: GroupSurroundings,
): Task<Made> {
  const critical = rule.kind === 'alert' ? criticalLevelOf(rule) : null;
  if (critical === null) return yield* makeLevel(rule, group, before, at, around);
  const alertsOf = (isCritical: boolean): RuleState['alerts'] =>
    new Map(
      before.alerts.entries().filter(([, { labels }]) => (labels.severity === 'critical') === isCritical),
    );
  const low = yield* makeLevel(rule, group, { ...before, alerts: alertsOf(false) }, at, around);
  const high = yield* makeLevel(critical, group, { ...unevaluated, alerts: alertsOf(true) }, at, around);
  return {
    ...low,
    alerts: new Map([...low.alerts, ...high.alerts]),
    transitions: [...high.transitions, ...low.transitions],
    touched: [...low.touched, ...high.touched],
    samples: low.samples && high.samples && [...low.samples, ...high.samples],
    error: low.error ?? high.error,
  };
}

/** Adds their reasons to the alerts that have just resolved. */
function* explained(rule: Rule, made: Made, facts: EndFacts): Task<Made> {
  const resolved = made.transitions.flatMap(({ alert, to }) =>
    to === 'resolved' && !(RESOLVED_REASON in alert.annotations) ? alert : [],
  );
  if (resolved.length === 0) return made;
  const byId = new Map((yield* withReasons(rule, resolved, facts)).map((alert) => [alert.id, alert]));
  return {
    ...made,
    alerts: new Map([...made.alerts, ...byId]),
    transitions: made.transitions.map((each) => ({ ...each, alert: byId.get(each.alert.id) ?? each.alert })),
  };
}

/** @returns the error message if storing failed */
const store = (
  rule: Rule,
  samples: readonly RuleSample[] | null,
  ended: readonly Labels[],
  at: Ms,
  group: RuleGroup,
  { write }: GroupSurroundings,
): string | null => {
  if (samples === null) return null;
  try {
    write(rule, samples, ended, at - group.queryOffsetMs);
    return null;
  } catch (cause) {
    return messageOf(cause);
  }
};

function* evaluateRule(
  own: Rule,
  group: RuleGroup,
  before: RuleState,
  at: Ms,
  around: GroupSurroundings,
): Task<Pick<Made, 'transitions' | 'touched'> & { readonly state: RuleState }> {
  const rule = { ...own, labels: labelsWithin(group, own) };
  const start = around.mono();
  const definition = definitionOf(rule, before, at);
  const made = yield* explained(rule, yield* make(rule, group, before, at, around), {
    *query(expr) {
      return vectorOf(yield* around.query(expr, at - group.queryOffsetMs));
    },
    templates: around.templates,
    monitored: around.monitored,
    isChanged: ({ id }) => definition.changedAt === (before.alerts.get(id)?.keptSince ?? at),
  });
  const series = made.samples === null ? before.series : seriesOf(made.samples);
  const error =
    made.error ?? store(rule, made.samples, endedSeries(before.series, series), at, group, around);
  const state = {
    health: error === null ? 'ok' : 'err',
    error,
    evaluatedAt: at,
    evaluationMs: around.mono() - start,
    alerts: made.alerts,
    series,
    present: made.samples === null ? before.present : made.present,
    definition,
    courses: made.courses ?? before.courses,
  } as const;
  return { state, transitions: made.transitions, touched: made.touched };
}

/** Retires a rule that is disabled, removed or replaced: its alerts end, and its series get stale markers. */
export const retireRule = (
  state: RuleState,
  at: Ms,
): { readonly transitions: readonly AlertTransition[]; readonly ended: readonly Labels[] } => ({
  transitions: endAlerts(state.alerts, at),
  ended: [...state.series.values()],
});

/**
 * Evaluates the rules of a group in order for one timestamp, as a cooperative task (Prometheus documentation,
 * "Recording rules": groups). The result of each rule is stored before the next one is evaluated. A failing rule
 * keeps its alerts, and the others are still evaluated. Disabled rules are retired.
 * @param before the state of each rule after the previous evaluation, by rule id
 */
export function* evaluateGroup(
  group: RuleGroup,
  at: Ms,
  before: ReadonlyMap<string, RuleState>,
  around: GroupSurroundings,
): Task<GroupEvaluated> {
  const rules = new Map<string, RuleState>();
  const transitions: AlertTransition[] = [];
  const touched: Alert[] = [];
  for (const rule of group.rules) {
    const known = before.get(rule.id) ?? unevaluated;
    if (rule.enabled) {
      const evaluated = yield* evaluateRule(rule, group, known, at, around);
      rules.set(rule.id, evaluated.state);
      transitions.push(...evaluated.transitions);
      touched.push(...evaluated.touched);
      continue;
    }
    const retired = retireRule(known, at);
    if (retired.ended.length > 0) around.write(rule, [], retired.ended, at - group.queryOffsetMs);
    transitions.push(...retired.transitions);
    rules.set(rule.id, unevaluated);
  }
  return { rules, transitions, touched };
}
