import { DEPLOY_MS } from '#lib/model/clusters/deploy.ts';
import type { ConditionOf } from '#lib/model/clusters/node-condition.ts';
import type { Ms } from '#lib/model/time.ts';

/** A node that goes down again this soon after its return is flapping. */
const RELAPSE_MS: Ms = 60_000;
/** This many outages or restarts make a node unstable, if it never ran for `MAX_RUN_MS` in between. */
const MIN_COUNT = 3;
const MAX_RUN_MS: Ms = 300_000;
const MIN_STABLE_MS: Ms = 30_000;
/** Fewer failures in a row may be restarts by hand, which say nothing about the next minutes. */
export const CRASH_LOOP = 4;
/** More short outages of a check in a row are no deploys. */
const MAX_DEPLOYS = 4;
/** Another endpoint may report a restart this long after the heartbeats have returned. */
const SAME_RESTART_MS: Ms = 20_000;

type Instability = ConditionOf<'flapping' | 'restarts'>;

/**
 * Tells whether a node keeps going down or restarting. It is stable again once it has run twice as long as it did between
 * its last failures. Times are monotonic.
 */
export class Stability {
  /** Null: it is stable. */
  condition: Instability | null;
  readonly #etaMs: Ms;
  readonly #isCheck: boolean;
  /** Whether it is a check, and all of its last outages were as short as a deploy. */
  #mayBeDeploys: boolean;
  #downAt: Ms = -Infinity;
  #outages = 0;
  #restarts = 0;
  /** For how long it ran before each of its last failures. */
  #runsMs: readonly Ms[] = [];
  /** When it came back from its last failure; Infinity: it hasn't yet. */
  #backAt: Ms = -Infinity;
  #heardAt: Ms = -Infinity;
  /** Whether its return from an outage may still be reported as a restart. */
  #mayReportRestart = false;

  /** @param restored the condition before our restart, which lasts until the node has run for a while */
  constructor(etaMs: Ms, restored: Instability | null, isCheck = false) {
    // A check is repeated around its outages, so its interval doesn't blur them.
    this.#etaMs = isCheck ? 0 : etaMs;
    this.#isCheck = isCheck;
    this.#mayBeDeploys = isCheck && restored === null;
    this.condition = restored;
    if (restored === null) return;
    this.#backAt = Infinity;
    this.#runsMs = [RELAPSE_MS];
    if (restored.kind === 'flapping') this.#outages = restored.count;
    else this.#restarts = restored.count;
  }

  wentDown(at: Ms): void {
    const runMs = this.#endRun(at);
    this.#outages += 1;
    this.#backAt = Infinity;
    this.#downAt = at;
    this.#mayReportRestart = true;
    if (this.#areDeploys()) return;
    if (this.#outages >= 2 && (runMs < RELAPSE_MS || this.#outages + this.#restarts >= MIN_COUNT))
      this.condition = { kind: 'flapping', count: this.#outages };
  }

  /** It has a new process. Counts unless that is the end of an outage. */
  restarted(at: Ms): void {
    const isCounted = this.#mayReportRestart && at - this.#backAt < SAME_RESTART_MS;
    this.#mayReportRestart = false;
    if (isCounted) return;
    this.#endRun(at);
    this.#restarts += 1;
    this.#backAt = at;
    if (this.#restarts >= MIN_COUNT && !this.#areDeploys() && this.condition?.kind !== 'flapping')
      this.condition = { kind: 'restarts', count: this.#restarts };
  }

  /** It refused connections, but for less than `tolerate`. */
  returnedInTime(at: Ms): void {
    this.#mayReportRestart = false;
    this.restarted(at);
    this.#mayReportRestart = true;
  }

  heard(at: Ms): void {
    this.#heardAt = at;
    if (this.#backAt === Infinity && at - this.#downAt > DEPLOY_MS) this.#mayBeDeploys = false;
    this.#backAt = Math.min(this.#backAt, at);
    if (this.condition === null) return;
    if (at - this.#backAt >= Math.max(MIN_STABLE_MS, 2 * Math.max(this.#etaMs, ...this.#runsMs)))
      this.condition = null;
  }

  /** Whether it has failed often or right after its return, and hasn't been back for long enough to be of any use. */
  isLooping(): boolean {
    const isLoop = this.#outages >= CRASH_LOOP || (this.#runsMs.at(-1) ?? Infinity) < MIN_STABLE_MS;
    return this.condition?.kind === 'flapping' && isLoop && this.#heardAt - this.#backAt < MIN_STABLE_MS;
  }

  #areDeploys(): boolean {
    return this.#mayBeDeploys && this.#outages + this.#restarts <= MAX_DEPLOYS;
  }

  #endRun(at: Ms): Ms {
    const runMs = Math.max(0, at - this.#backAt);
    const maxMs = Math.max(MAX_RUN_MS, 10 * this.#etaMs);
    if (runMs < maxMs || this.condition !== null)
      this.#runsMs = [...this.#runsMs, Math.min(runMs, maxMs)].slice(-MIN_COUNT);
    else {
      this.#runsMs = [];
      this.#mayBeDeploys = this.#isCheck;
      this.#outages = 0;
      this.#restarts = 0;
    }
    return runMs;
  }
}
