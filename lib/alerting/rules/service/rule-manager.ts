import { TooManySeries } from '#lib/metrics/tsdb/appender.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Task } from '#lib/model/task.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { logQuery } from '#lib/query/service/query-stats.ts';
import type { QueryLogEntry } from '#lib/query/service/query-stats.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';

import { restoreAlert } from '../alerting.ts';
import type { AlertTransition, Enrich, Templates } from '../alerting.ts';
import { evaluateGroup, retireRule, unevaluated } from '../group.ts';
import type { QueryFunc, RuleState } from '../group.ts';
import type { Alert, Rule, RuleGroup } from '../rule.ts';
import { alertSamples, endedSeries, seriesOf } from '../series.ts';
import type { RuleSample } from '../series.ts';
import { evaluationSamples, evaluationSeries } from './group-evaluations.ts';
import type { GroupEvaluation } from './group-evaluations.ts';
import { allGroups, groupIdOf } from './rule-groups.ts';
import type { RuleParts } from './rule-groups.ts';
import { healthEvents } from './rule-health.ts';
import { createRuleSchedule } from './rule-schedule.ts';
import { createTransitionStore } from './transition-store.ts';
import type { TransitionStoreOptions } from './transition-store.ts';

/** Evaluates every rule group at its own interval, concurrently, and keeps the state of rules and alerts. */
export interface RuleManager {
  /**
   * Continues with stored alerts.
   * @param downMs how long no rules were evaluated
   */
  restore(alerts: readonly Alert[], downMs: Ms): Promise<void>;
  /** Reloads the rules from all sources: files, the UI, and built-in rules that users enabled or disabled. */
  regroup(): Promise<void>;
  groups(): readonly RuleGroup[];
  ruleOf(id: string): Rule | undefined;
  stateOf(id: string): RuleState;
  /** Null: not evaluated yet. */
  evaluationOf(group: RuleGroup): GroupEvaluation | null;
  alert(id: string): Alert | null;
  /** Resolves when no evaluation is running. Running ones end at their next time slice. */
  run(signal: AbortSignal): Promise<void>;
}

export interface RuleManagerOptions extends TransitionStoreOptions {
  readonly clock: Clock;
  readonly parts: () => RuleParts;
  readonly query: QueryFunc;
  /** The file that gets a line for each query; absent or null: none. */
  readonly queryLogFile?: () => string | null;
  readonly scheduler: Scheduler;
  readonly templates: () => Templates;
  readonly enrich?: Enrich;
  /** Runs after each evaluation of a group, in the same way. */
  readonly afterEvaluation?: (group: RuleGroup, at: Ms) => Task<void> | null;
  /** Stores the samples of a rule, and stale markers for series that ended. */
  readonly write: (samples: readonly RuleSample[], ended: readonly Labels[], at: Ms) => void;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
}

/** Prometheus's default for `--query.timeout`. */
const QUERY_MS = 120_000;

/** Appends the queries of a group to the log. */
const logged = (
  { query, queryLogFile }: Pick<RuleManagerOptions, 'query' | 'queryLogFile'>,
  { name, file }: RuleGroup,
): QueryFunc =>
  function* run(expr, at) {
    const entry: QueryLogEntry = { ruleGroup: { name, file: file ?? '' } };
    try {
      return yield* query(expr, at);
    } catch (cause) {
      entry.error = messageOf(cause);
      throw cause;
    } finally {
      logQuery(queryLogFile?.() ?? null, expr, { from: at, to: at, stepMs: 0 }, entry);
    }
  };

/** Ends queries of removed groups, and those that take too long. The other rules of a group are still evaluated. */
const bounded = (query: QueryFunc, clock: Pick<Clock, 'mono'>, isRemoved: () => boolean): QueryFunc =>
  function* run(expr, at) {
    const until = clock.mono() + QUERY_MS;
    const work = query(expr, at);
    for (;;) {
      const { done, value } = work.next();
      if (done === true) return value;
      // Thrown inside the query, so that it closes its files.
      if (isRemoved()) work.throw(new Error('the rule was removed'));
      if (clock.mono() >= until) work.throw(new Error('query timed out in expression evaluation'));
      yield;
    }
  };

const fateOf = (alert: Alert, downMs: Ms): 'known' | 'forgotten' =>
  restoreAlert(alert, downMs) === null ? 'forgotten' : 'known';

export const createRuleManager = (options: RuleManagerOptions): RuleManager => {
  const { clock, scheduler, write, enrich } = options;
  const states = new Map<string, RuleState>();
  const rules = new Map<string, Rule>();
  /** Group ids by rule id. */
  const groupOf = new Map<string, string>();
  const evaluations = new Map<string, GroupEvaluation>();
  let groups: readonly RuleGroup[] = [];

  const store = createTransitionStore(options);

  /** Retires rules that no longer exist: their alerts and series end. */
  const retireGone = async (before: ReadonlyMap<string, Rule>): Promise<void> => {
    const at = clock.wall();
    const transitions: AlertTransition[] = [];
    for (const [id, state] of states) {
      if (rules.has(id)) continue;
      states.delete(id);
      const retired = retireRule(state, at);
      transitions.push(...retired.transitions);
      if (retired.ended.length > 0) write([], retired.ended, at);
    }
    // The alerts have ended even if the store refuses to record it.
    await store(transitions, (id) => before.get(id) ?? null).catch(() => undefined);
  };

  const regroup = async (): Promise<void> => {
    const before = new Map(rules);
    groups = allGroups(options.parts());
    rules.clear();
    groupOf.clear();
    for (const group of groups)
      for (const rule of group.rules) {
        rules.set(rule.id, rule);
        groupOf.set(rule.id, groupIdOf(group));
      }
    const now = clock.wall();
    for (const removed of schedule.follow(groups, now))
      if (evaluations.delete(groupIdOf(removed))) write([], evaluationSeries(removed), now);
    await retireGone(before);
  };

  const noteEvaluation = (group: RuleGroup, evaluation: GroupEvaluation): void => {
    const id = groupIdOf(group);
    if (!schedule.has(id)) return; // it was removed in the meantime
    evaluations.set(id, evaluation);
    try {
      write(evaluationSamples(group, evaluation), [], evaluation.at);
    } catch (cause) {
      if (!(cause instanceof TooManySeries)) throw cause; // alerts work without series about their evaluation
    }
  };

  const evaluate = async (group: RuleGroup, at: Ms, signal: AbortSignal): Promise<void> => {
    const began = clock.mono();
    const before = new Map(group.rules.map(({ id }) => [id, states.get(id)]));
    const made = await scheduler.run(
      'rules',
      evaluateGroup(group, at, states, {
        query: bounded(logged(options, group), clock, () => !schedule.has(groupIdOf(group))),
        write: (_rule, samples, ended, when) => write(samples, ended, when),
        mono: () => clock.mono(),
        templates: options.templates(),
        enrich,
        runsSince: schedule.runsSince(),
      }),
      () => signal.throwIfAborted(),
    );
    // A rule that was removed in the meantime has already ended, even if it was added again. A rule that moved to
    // another group continues there.
    const ours = new Set(
      [...before]
        .filter(([id, state]) => groupOf.get(id) === groupIdOf(group) && states.get(id) === state)
        .map(([id]) => id),
    );
    const extraEvents = healthEvents(
      group.rules.filter(({ id }) => ours.has(id)),
      states,
      made.rules,
    );
    const failed = [...made.rules.values()].filter(({ health }) => health === 'err').length;
    noteEvaluation(group, { at, durationMs: clock.mono() - began, failed });
    const end = Math.max(clock.wall(), at + 1); // a stale marker with the timestamp of a sample would end nothing
    for (const [id, state] of made.rules)
      if (ours.has(id)) states.set(id, state);
      else write([], endedSeries(state.series, states.get(id)?.series ?? new Map()), end);
    await store(
      made.transitions.filter(({ alert }) => ours.has(alert.ruleId)),
      (id) => rules.get(id) ?? null,
      made.touched.filter(({ ruleId }) => ours.has(ruleId)),
      extraEvents,
    ).catch((cause: unknown) => {
      // The store refused the transitions, so the next evaluation decides about them again.
      for (const [id, state] of made.rules)
        if (states.get(id) === state)
          states.set(id, { ...state, alerts: (before.get(id) ?? unevaluated).alerts });
      throw cause;
    });
    const next = options.afterEvaluation?.(group, at) ?? null;
    if (next !== null) await scheduler.run('rules', next, () => signal.throwIfAborted());
  };

  /** Marks the rules of a group as failed after an unexpected error. The next evaluation runs as scheduled. */
  const fail = async (group: RuleGroup, at: Ms, cause: unknown): Promise<void> => {
    const error = messageOf(cause);
    const before = new Map(states);
    const ours = group.rules.filter(({ id }) => groupOf.get(id) === groupIdOf(group));
    for (const { id } of ours)
      states.set(id, { ...(states.get(id) ?? unevaluated), health: 'err', error, evaluatedAt: at });
    await store([], () => null, [], healthEvents(ours, before, states));
    noteEvaluation(group, { at, durationMs: 0, failed: ours.length });
  };

  const schedule = createRuleSchedule(
    clock,
    (group, at, signal) =>
      evaluate(group, at, signal)
        .catch((cause: unknown) => (signal.aborted ? undefined : fail(group, at, cause)))
        .catch(() => undefined), // rejects only during shutdown
  );

  return {
    restore: async (alerts, downMs) => {
      const active = alerts.filter((alert) => alert.state !== 'resolved');
      const { known = [], forgotten = [] } = Object.groupBy(active, (alert) => fateOf(alert, downMs));
      const byRule = Map.groupBy(known, (alert) => alert.ruleId);
      for (const [id, list] of byRule) {
        const byId = new Map(list.map((alert) => [alert.id, alert]));
        states.set(id, { ...unevaluated, alerts: byId, series: seriesOf(alertSamples(byId)) });
      }
      await store(
        forgotten.map((alert) => ({ alert, from: alert.state, to: 'inactive' })),
        () => null,
      ).catch(() => undefined); // they are gone all the same
    },
    regroup,
    groups: () => groups,
    ruleOf: (id) => rules.get(id),
    evaluationOf: (group) => evaluations.get(groupIdOf(group)) ?? null,
    stateOf: (id) => states.get(id) ?? unevaluated,
    alert: (id) => states.get(id.slice(0, id.lastIndexOf('/')))?.alerts.get(id) ?? null,
    run: async (signal) => {
      while (!signal.aborted) {
        schedule.turn(signal);
        await options.pause(schedule.restMs(), signal);
      }
      await schedule.idle();
    },
  };
};
