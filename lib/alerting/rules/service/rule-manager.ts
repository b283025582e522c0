import type { Duty } from '#lib/alerting/duty.ts';
import { TooManySeries } from '#lib/metrics/tsdb/appender.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { levelOf } from '#lib/model/rules/levels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { logQuery } from '#lib/query/service/query-stats.ts';
import type { QueryLogEntry } from '#lib/query/service/query-stats.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';
import { createWakeable } from '#lib/runtime/wakeable.ts';

import { restoreAlert } from '../alerting.ts';
import type { AlertTransition, Enrich, Templates } from '../alerting.ts';
import { limitRules } from '../builtin-rules.ts';
import { evaluateGroup, retireRule, unevaluated } from '../group.ts';
import type { GroupSurroundings, QueryFunc, RuleState } from '../group.ts';
import { advanceBy } from '../holding.ts';
import { createInheritance } from '../inheritance.ts';
import type { Monitored } from '../lost-series.ts';
import { sourcesIn } from '../rule.ts';
import type { Alert, Rule, RuleGroup } from '../rule.ts';
import { alertSamples, endedSeries, seriesOf } from '../series.ts';
import type { RuleSample } from '../series.ts';
import { evaluationSamples, evaluationSeries } from './group-evaluations.ts';
import type { GroupEvaluation } from './group-evaluations.ts';
import { allGroups, groupIdOf } from './rule-groups.ts';
import type { RuleParts } from './rule-groups.ts';
import { healthEvents, reportFailedRules } from './rule-health.ts';
import { createRuleSchedule } from './rule-schedule.ts';
import { createTransitionStore } from './transition-store.ts';
import type { TransitionStoreOptions } from './transition-store.ts';

export interface RuleManagerOptions extends TransitionStoreOptions {
  readonly clock: Clock;
  readonly parts: () => RuleParts;
  readonly query: (expr: string, at: Ms, group?: RuleGroup) => ReturnType<QueryFunc>;
  /** The file that gets a line for each query; absent or null: none. */
  readonly queryLogFile?: () => string | null;
  readonly scheduler: Scheduler;
  readonly templates: () => Templates;
  readonly enrich?: Enrich;
  readonly variantsOf?: GroupSurroundings['variantsOf'];
  readonly repeatsOf?: GroupSurroundings['repeatsOf'];
  readonly monitored?: () => Monitored;
  readonly isPlanned?: GroupSurroundings['isPlanned'];
  readonly limitEvidence?: GroupSurroundings['limitEvidence'];
  /** Absent: there are no other replicas. */
  readonly duty?: Duty | undefined;
  /** Runs after each evaluation of a group, in the same way. */
  readonly afterEvaluation?: (group: RuleGroup, at: Ms) => Task<void> | null;
  /** Stores the samples of a rule, and stale markers for series that ended. */
  readonly write: (samples: readonly RuleSample[], ended: readonly Labels[], at: Ms) => void;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
}

/** Prometheus's default for `--query.timeout`. */
const QUERY_MS = 120_000;
const QUIET_MS = 100;
/** A longer time between two turns may leave a short range without samples. */
const GAP_MS = 10_000;
/** The timestamps of a change may be slightly ahead of the clock. */
const AFTER_CHANGE_MS = 5;

/** Appends the queries of a group to the log. */
const logged = (
  { query, queryLogFile }: Pick<RuleManagerOptions, 'query' | 'queryLogFile'>,
  group: RuleGroup,
): QueryFunc =>
  function* run(expr, at) {
    const entry: QueryLogEntry = { ruleGroup: { name: group.name, file: group.file ?? '' } };
    try {
      return yield* query(expr, at, group);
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
      yield value;
    }
  };

const fateOf = (alert: Alert, downMs: Ms): 'known' | 'forgotten' =>
  restoreAlert(alert, downMs) === null ? 'forgotten' : 'known';

/** Evaluates every rule group at its own interval, concurrently, and keeps the state of rules and alerts. */
export class RuleManager {
  readonly #options: RuleManagerOptions;
  readonly #store: ReturnType<typeof createTransitionStore>;
  readonly #schedule: ReturnType<typeof createRuleSchedule>;
  readonly #rest: ReturnType<typeof createWakeable>;
  readonly #states = new Map<string, RuleState>();
  readonly #rules = new Map<string, Rule>();
  /** Group ids by rule id. */
  readonly #groupOf = new Map<string, string>();
  readonly #evaluations = new Map<string, GroupEvaluation>();
  readonly #inheritance: ReturnType<typeof createInheritance>;
  /** On a replica, the samples before this time may be those of a standby, or from before a freeze. */
  #actsSince: Ms = Number.NEGATIVE_INFINITY;
  #groups: readonly RuleGroup[] = [];

  constructor(options: RuleManagerOptions) {
    this.#options = options;
    this.#inheritance = createInheritance(
      options.clock.wall(),
      () => this.#rules.values(),
      options.duty !== undefined,
    );
    this.#rest = createWakeable(options.pause);
    this.#store = createTransitionStore(options);
    this.#schedule = createRuleSchedule(
      options.clock,
      (group, at, signal) =>
        this.#evaluate(group, Math.max(at, this.#actsSince), signal)
          .catch((cause: unknown) => (signal.aborted ? undefined : this.#fail(group, at, cause)))
          .catch(() => undefined), // rejects only during shutdown
      // A new leader pages at once. It keeps the alerts whose series are still missing.
      options.duty !== undefined,
    );
  }

  /**
   * Continues with stored alerts.
   * @param downMs how long no rules were evaluated
   */
  async restore(alerts: readonly Alert[], downMs: Ms): Promise<void> {
    const active = alerts.filter((alert) => alert.state !== 'resolved');
    const { known = [], forgotten = [] } = Object.groupBy(active, (alert) => fateOf(alert, downMs));
    this.adopt(known);
    await this.#store(
      forgotten.map((alert) => ({ alert, from: alert.state, to: 'inactive' })),
      () => null,
    ).catch(() => undefined); // they are gone all the same
  }

  /** Continues with alerts that weren't evaluated here. */
  adopt(alerts: readonly Alert[]): void {
    this.#inheritance.add(alerts);
    for (const [id, list] of Map.groupBy(alerts, (alert) => alert.ruleId)) {
      const state = this.stateOf(id);
      const byId = new Map([...state.alerts, ...list.map((alert) => [alert.id, alert] as const)]);
      this.#states.set(id, { ...state, alerts: byId, series: seriesOf(alertSamples(byId)) });
    }
  }

  /** Reloads the rules from all sources: files, the UI, and built-in rules that users enabled or disabled. */
  async regroup(): Promise<void> {
    const before = new Map(this.#rules);
    this.#groups = allGroups(this.#options.parts());
    if (this.#options.duty?.isStandby === true)
      this.#groups = this.#groups.map((group) => ({
        ...group,
        rules: group.rules.filter(({ kind }) => kind === 'record'),
      }));
    this.#rules.clear();
    this.#groupOf.clear();
    for (const group of this.#groups)
      for (const rule of group.rules) {
        this.#rules.set(rule.id, rule);
        this.#groupOf.set(rule.id, groupIdOf(group));
      }
    const now = this.#options.clock.wall();
    for (const removed of this.#schedule.follow(this.#groups, now))
      if (this.#evaluations.delete(groupIdOf(removed)))
        this.#options.write([], evaluationSeries(removed), now);
    await this.#retireGone(before);
  }

  /** Tells a replica whether another one has loaded other files. Call it regularly: it ends the alerts that were kept for that. */
  async compared(doFilesDiffer: boolean): Promise<void> {
    this.#inheritance.compared(doFilesDiffer);
    await this.#retireGone(new Map());
  }

  /** Those of all rules, also of rules that only another replica has. */
  alerts(): Alert[] {
    return [...this.#states.values()].flatMap(({ alerts }) => [...alerts.values()]);
  }

  groups(): readonly RuleGroup[] {
    return this.#groups;
  }

  ruleOf(id: string): Rule | undefined {
    return this.#rules.get(id);
  }

  /** A rule as it acts on one of its alerts. */
  variantOf(id: string, labels: Labels): Rule | null {
    const rule = this.#rules.get(id);
    return rule === undefined
      ? null
      : (this.#options.variantsOf?.(rule)?.of(labels) ?? levelOf(rule, labels));
  }

  stateOf(id: string): RuleState {
    return this.#states.get(id) ?? unevaluated;
  }

  /** Null: not evaluated yet. */
  evaluationOf(group: RuleGroup): GroupEvaluation | null {
    return this.#evaluations.get(groupIdOf(group)) ?? null;
  }

  alert(id: string): Alert | null {
    return this.#states.get(id.slice(0, id.lastIndexOf('/')))?.alerts.get(id) ?? null;
  }

  /** Evaluates the built-in rules soon, because the series of a node or cluster have changed. Those of limits haven't. */
  stateChanged(): void {
    const at = this.#options.clock.wall() + AFTER_CHANGE_MS;
    for (const group of this.#groups)
      if (group.source === 'builtin' && group.name !== limitRules.name)
        this.#schedule.request(groupIdOf(group), at);
    this.#rest.wake();
  }

  /** Resolves when no evaluation is running. Running ones end at their next time slice. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, duty } = this.#options;
    let wasQuiet = duty !== undefined;
    let turnedAt = clock.wall();
    while (!signal.aborted) {
      const isQuiet = duty?.isStandby === false && duty.standing() === 'quiet';
      const now = clock.wall();
      // A replica always doubts missing samples, and begins a new term after a long pause.
      if (duty === undefined && now - turnedAt > GAP_MS) this.#inheritance.resume(now, this.alerts());
      turnedAt = now;
      if (wasQuiet) this.#actsSince = now;
      wasQuiet = isQuiet;
      if (!isQuiet) this.#schedule.turn(signal);
      await this.#rest.pause(isQuiet ? QUIET_MS : this.#schedule.restMs(), signal);
    }
    await this.#schedule.idle();
  }

  /** Retires rules that no longer exist: their alerts and series end, unless another replica may still have the rule. */
  async #retireGone(before: ReadonlyMap<string, Rule>): Promise<void> {
    const at = this.#options.clock.wall();
    const transitions: AlertTransition[] = [];
    const touched: Alert[] = [];
    for (const [id, state] of this.#states) {
      if (this.#rules.has(id)) continue;
      const kept = new Map<string, Alert>();
      // Rules from the UI are the same on all replicas.
      for (const alert of before.get(id)?.source === 'ui' ? [] : state.alerts.values()) {
        if (!this.#inheritance.isForeign(alert)) continue;
        const next = {
          ...alert,
          ...advanceBy(alert, 'unknown', at, { forMs: 0, keepFiringForMs: 0 }, 'keep'),
        };
        if (next.state !== 'firing') continue;
        kept.set(alert.id, next);
        if (alert.held?.by !== next.held?.by) touched.push(next);
      }
      if (kept.size === 0) this.#states.delete(id);
      else this.#states.set(id, { ...unevaluated, alerts: kept });
      const alerts = new Map(state.alerts.entries().filter(([each]) => !kept.has(each)));
      const retired = retireRule({ ...state, alerts }, at);
      transitions.push(...retired.transitions);
      if (retired.ended.length > 0) this.#options.write([], retired.ended, at);
    }
    // The alerts have ended even if the store refuses to record it.
    await this.#store(transitions, (id) => before.get(id) ?? null, touched).catch(() => undefined);
  }

  #noteEvaluation(group: RuleGroup, evaluation: GroupEvaluation): void {
    const id = groupIdOf(group);
    if (!this.#schedule.has(id)) return; // it was removed in the meantime
    this.#evaluations.set(id, evaluation);
    try {
      this.#options.write(evaluationSamples(group, evaluation), [], evaluation.at);
    } catch (cause) {
      if (!(cause instanceof TooManySeries)) throw cause; // alerts work without series about their evaluation
    }
  }

  async #evaluate(group: RuleGroup, at: Ms, signal: AbortSignal): Promise<void> {
    const { clock, scheduler, write } = this.#options;
    const began = clock.mono();
    const before = new Map(group.rules.map(({ id }) => [id, this.#states.get(id)]));
    const made = await scheduler.run(
      'rules',
      evaluateGroup(group, at, this.#states, {
        query: bounded(logged(this.#options, group), clock, () => !this.#schedule.has(groupIdOf(group))),
        write: (_rule, samples, ended, when) => write(samples, ended, when),
        mono: () => clock.mono(),
        templates: this.#options.templates(),
        enrich: this.#options.enrich,
        variantsOf: this.#options.variantsOf,
        repeatsOf: this.#options.repeatsOf,
        inheritance: this.#inheritance,
        monitored: this.#options.monitored?.(),
        isPlanned: this.#options.isPlanned,
        limitEvidence: this.#options.limitEvidence,
        sourcesOf: (metric) => sourcesIn(this.#rules.values(), metric),
        runsSince: this.#schedule.runsSince(),
      }),
      () => signal.throwIfAborted(),
    );
    // A rule that was removed in the meantime has already ended, even if it was added again. A rule that moved to
    // another group continues there.
    const ours = new Set(
      [...before]
        .filter(([id, state]) => this.#groupOf.get(id) === groupIdOf(group) && this.#states.get(id) === state)
        .map(([id]) => id),
    );
    const extraEvents = healthEvents(
      group.rules.filter(({ id }) => ours.has(id)),
      this.#states,
      made.rules,
    );
    for (const [id, { health, alerts }] of made.rules)
      if (ours.has(id) && health === 'ok') this.#inheritance.evaluated(alerts.values());
    const failed = [...made.rules.values()].filter(({ health }) => health === 'err').length;
    this.#noteEvaluation(group, { at, durationMs: clock.mono() - began, failed });
    reportFailedRules({ ...group, rules: group.rules.filter(({ id }) => ours.has(id)) }, made.rules);
    const end = Math.max(clock.wall(), at + 1); // a stale marker with the timestamp of a sample would end nothing
    for (const [id, state] of made.rules)
      if (ours.has(id)) this.#states.set(id, state);
      else write([], endedSeries(state.series, this.#states.get(id)?.series ?? new Map()), end);
    await this.#store(
      made.transitions.filter(({ alert }) => ours.has(alert.ruleId)),
      (id, labels) => this.variantOf(id, labels),
      made.touched.filter(({ ruleId }) => ours.has(ruleId)),
      extraEvents,
    ).catch((cause: unknown) => {
      // The store refused the transitions, so the next evaluation decides about them again.
      for (const [id, state] of made.rules)
        if (this.#states.get(id) === state)
          this.#states.set(id, { ...state, alerts: (before.get(id) ?? unevaluated).alerts });
      throw cause;
    });
    if (group.source === 'builtin') this.#requestAtEndOfWaits(group, at);
    const next = this.#options.afterEvaluation?.(group, at) ?? null;
    if (next !== null) await scheduler.run('rules', next, () => signal.throwIfAborted());
  }

  /** Lets `for` and `keep_firing_for` end on time instead of at the next interval. */
  #requestAtEndOfWaits(group: RuleGroup, at: Ms): void {
    const groupId = groupIdOf(group);
    for (const { id, keepFiringForMs } of group.rules)
      for (const { state, activeAt, keptSince, labels } of this.stateOf(id).alerts.values()) {
        const end =
          state === 'pending'
            ? activeAt + (this.variantOf(id, labels)?.forMs ?? 0)
            : (keptSince ?? -Infinity) + keepFiringForMs;
        if (end > at && end < at + group.intervalMs) this.#schedule.request(groupId, end);
      }
  }

  /** Marks the rules of a group as failed after an unexpected error. The next evaluation runs as scheduled. */
  async #fail(group: RuleGroup, at: Ms, cause: unknown): Promise<void> {
    const error = messageOf(cause);
    const before = new Map(this.#states);
    const ours = group.rules.filter(({ id }) => this.#groupOf.get(id) === groupIdOf(group));
    for (const { id } of ours)
      this.#states.set(id, {
        ...(this.#states.get(id) ?? unevaluated),
        health: 'err',
        error,
        evaluatedAt: at,
      });
    await this.#store([], () => null, [], healthEvents(ours, before, this.#states));
    this.#noteEvaluation(group, { at, durationMs: 0, failed: ours.length });
  }
}
