import type { CheckFailure } from '#lib/model/clusters/check-failure.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { DetectionConfig } from '../monitor-config.ts';
import { createCrashEvidence } from './crash-evidence.ts';
import type { Detector } from '../suspicion/detector.ts';
import { withFailedCheck } from './failed-checks.ts';
import type { FailedChecks, Sign } from './failed-checks.ts';
import type { Pool } from '../suspicion/pools.ts';
import type { NodeDetail, ProbeRecord } from '../live.ts';
import type { NodePlan } from '../plan.ts';
import { ProbeLog } from './probe-log.ts';
import { createSuspicion } from '../suspicion/suspicion.ts';
import type { Suspicion } from '../suspicion/suspicion.ts';
import type { Sighting } from '../witnesses.ts';
import type { Trace } from './trace.ts';
import { createVerdict } from './verdict.ts';
import type { Decision, Verdict } from './verdict.ts';

const SPARK = 60;
const CRASHED_PHI = 99;
/** Prefix of incarnations that are only known by the start time of the process. */
const BEGAN = 'began ';
/** Process start times are based on the machine's boot time in whole seconds: a clock correction may shift them. */
const SAME_START_MS = 1500;
/** Checks may fail for this long while a process starts or reloads. */
const GLITCH_MS = 5000;
const NO_HEARTBEAT: CheckFailure = { kind: 'unheard', error: '' };

export interface RuntimeOptions {
  readonly plan: NodePlan;
  readonly detection: DetectionConfig;
  readonly pool: Pool;
  /** The node's last status before our own restart or before its plan changed. */
  readonly restored: NodeStatus | null;
  /** How long a node last heard at `last` has been silent, excluding our own stalls. */
  readonly silence: (last: Ms, now: Ms, node: NodePlan) => Ms;
  /** Its φ over time. */
  readonly history: Trace;
  readonly now: Instant;
}

export interface Incarnation {
  readonly id: string | null;
  readonly startedAt: Ms | null;
}

/**
 * When a node counts as last heard after our restart, monotonic; NaN: never. We weren't listening, so that time is no
 * silence of the nodes, except of those that were down already.
 */
const lastHeardOf = (restored: NodeStatus | null, now: Instant): Ms => {
  if (restored === null || restored.state === 'unknown' || restored.failure?.kind === 'unreached')
    return Number.NaN;
  if (restored.state !== 'down') return now.mono;
  const { since, lastHeardAt = since } = restored;
  return lastHeardAt === null ? Number.NaN : now.mono - Math.max(0, now.wall - lastHeardAt);
};

/** State of one node: its heartbeats, suspicion and verdict. Times are monotonic unless they end in `Wall`. */
export class NodeRuntime {
  readonly plan: NodePlan;
  readonly history: Trace;
  readonly detection: DetectionConfig;
  readonly pool: Pool;
  readonly #silence: RuntimeOptions['silence'];
  readonly #suspicion: Suspicion;
  readonly #detector: Detector;
  readonly #verdict: Verdict;
  readonly #evidence = createCrashEvidence();
  readonly #probes = new ProbeLog();
  #state: NodeStatus['state'];
  /** NaN: never. A field that is always a number is changed in place. */
  #lastHeard: Ms = Number.NaN;
  #hasLearned = false;
  /** Whether nothing but heartbeats has happened since the last one. */
  #isSteady = false;
  #isCrashed: boolean;
  #incarnation: Incarnation;
  /** Since when a first heartbeat has been expected. */
  readonly #expectedSince: Ms;
  #failed: FailedChecks | null = null;
  /** Stands until the next probe or heartbeat. */
  #restoredFailure: CheckFailure | undefined;
  /** What the observer that probes it instead of us has said last. */
  #adopted: Sighting | null = null;

  constructor({ plan, detection, pool, restored, silence, history, now }: RuntimeOptions) {
    this.plan = plan;
    this.history = history;
    this.detection = detection;
    this.pool = pool;
    this.#silence = silence;
    this.#suspicion = createSuspicion(plan, detection, pool.lateness);
    this.#detector = this.#suspicion.detector;
    const { suspectAt, maxSilenceMs, tolerateMs } = detection;
    this.#verdict = createVerdict(
      { etaMs: plan.etaMs, suspectAt, downAt: this.#suspicion.downLimit, maxSilenceMs, tolerateMs },
      restored ?? undefined,
    );
    this.#state = restored?.state ?? 'unknown';
    this.#lastHeard = lastHeardOf(restored, now);
    this.#isCrashed =
      this.#state === 'down' && restored?.certainty.kind === 'certain' && restored.failure?.kind !== 'answer';
    this.#restoredFailure = restored?.failure;
    // Our restart gives no new grace period to a node that fails before and after it.
    this.#expectedSince =
      now.mono - (restored?.failure === undefined ? 0 : Math.max(0, now.wall - restored.since));
    this.#incarnation = restored?.incarnation ?? { id: null, startedAt: null };
  }

  /** Records a heartbeat. @returns whether the node has a new incarnation */
  heard(at: Ms, reported: Incarnation | null, learn: boolean): boolean {
    const known = this.#incarnation.id;
    const restarted = reported !== null && reported.id !== null && known !== null && reported.id !== known;
    const wasUnreadable = this.#state === 'unknown' && this.#failed !== null;
    if (
      learn &&
      this.#hasLearned &&
      !restarted &&
      !wasUnreadable &&
      this.#state !== 'down' &&
      this.#state !== 'recovering'
    ) {
      const interval = this.#silence(this.#lastHeard, at, this.plan);
      // The interval before an extra probe is not a heartbeat period.
      if (interval >= this.plan.etaMs / 2) this.#detector.learn(interval);
      if (interval >= 2 * this.plan.etaMs) this.pool.gaps.add(interval);
    }
    if (!(this.#lastHeard > at)) this.#lastHeard = at;
    this.#hasLearned = true;
    this.#failed = null;
    this.#restoredFailure = undefined;
    this.#isCrashed = false;
    if (reported !== null && (reported.id !== null || reported.startedAt !== null))
      this.#incarnation = reported;
    if (this.#isSteady && this.#state === 'up' && !restarted) return false;
    this.#isSteady = true;
    this.#evidence.outcome(at, 'ok', true);
    this.#verdict.heard(at, restarted);
    return restarted;
  }

  /** Another endpoint reported when the process started. @returns whether the process was restarted */
  began(startedAt: Ms, at: Ms): boolean {
    const known = this.#incarnation;
    const isKnownOtherwise = known.id !== null && !known.id.startsWith(BEGAN);
    const isSame = Math.abs(startedAt - (known.startedAt ?? -Infinity)) <= SAME_START_MS;
    if (isKnownOtherwise || isSame) return false;
    this.#incarnation = { id: `${BEGAN}${Math.round(startedAt)}`, startedAt };
    if (known.id !== null) this.#verdict.restarted(at);
    return known.id !== null;
  }

  record(record: ProbeRecord): void {
    this.#probes.add(record);
  }

  reset(): void {
    this.#isSteady = false;
    this.#evidence.reset();
  }

  /** An observer calls it down while we have no network. */
  missedElsewhere(): void {
    this.#verdict.missedElsewhere();
  }

  /** Takes the verdict of the observer that probes it instead of us. */
  adopt(sighting: Sighting): Decision {
    this.#adopted = sighting;
    this.#state = sighting.decision.state;
    return sighting.decision;
  }

  /**
   * @param isWitnessed an observer may still hear it: a firewall resets and refuses connections, too
   * @returns whether the outcome proves that the process is gone
   */
  failed(answer: ProbeAnswer, hostAnswers: boolean, isWitnessed = false): boolean {
    this.#isSteady = false;
    this.#failed = withFailedCheck(this.#failed, answer);
    if (!this.#evidence.outcome(answer.monoAt, answer.outcome, hostAnswers) || isWitnessed) return false;
    this.#isCrashed = true;
    this.#verdict.crashed(answer.monoAt);
    return true;
  }

  /** What its last probe shows; null: it didn't fail. */
  sign(): Sign | null {
    return this.#failed?.sign ?? null;
  }

  /** Whether anything has come back from a failed probe within `max_silence`. */
  hasAnsweredLately(at: Ms): boolean {
    return at - (this.#failed?.answeredAt ?? -Infinity) < this.detection.maxSilenceMs;
  }

  /** For how long there has been no heartbeat, even if there never was one. */
  unheardMs(at: Ms): Ms {
    return this.silenceMs(at) ?? this.#silence(this.#expectedSince, at, this.plan);
  }

  evaluate(at: Ms, withheld: boolean, hold: boolean, isUnreadable = false): Decision {
    const silenceMs = this.silenceMs(at);
    const phi = silenceMs === null ? 0 : this.#detector.phi(silenceMs);
    const isFailing = this.#isFailing(at);
    const failure = this.#failure(at);
    const decision = this.#verdict.evaluate({
      at,
      silenceMs,
      phi,
      withheld,
      hold,
      isFailing,
      isUnreadable,
      failure,
    });
    this.#state = decision.state;
    if (decision.state !== 'down') this.#isCrashed = false;
    return decision;
  }

  /** Null: never heard. */
  silenceMs(at: Ms): Ms | null {
    if (this.plan.via !== undefined) return this.#adopted?.silentMs ?? null;
    return Number.isNaN(this.#lastHeard) ? null : this.#silence(this.#lastHeard, at, this.plan);
  }

  /** Null: never heard. */
  phi(at: Ms): number | null {
    if (this.plan.via !== undefined) return this.#adopted?.phi ?? null;
    if (this.#isCrashed) return CRASHED_PHI;
    const silent = this.silenceMs(at);
    return silent === null ? null : Math.min(CRASHED_PHI, this.#detector.phi(silent));
  }

  /** Whether its silence is long enough to make it suspect or down, unless its peers hear it. */
  isSilent(at: Ms): boolean {
    const { suspectAt, maxSilenceMs } = this.detection;
    return (
      (this.phi(at) ?? 0) >= suspectAt || (this.silenceMs(at) ?? 0) >= maxSilenceMs || this.#isFailing(at)
    );
  }

  /** Up to this silence, φ is 0. */
  unsuspectedMs(): Ms {
    return this.#detector.unsuspectedMs();
  }

  downLimit(): number {
    return this.#suspicion.downLimit;
  }

  /** After how much silence it would be down if its process froze. */
  frozenDownAfterMs(): Ms {
    return this.#downAfter().silenceMs;
  }

  timeToDownMs(at: Ms): Ms | null {
    return this.#timeTo(at, this.#downAfter().silenceMs);
  }

  lastHeard(): Ms | null {
    return Number.isNaN(this.#lastHeard) ? null : this.#lastHeard;
  }

  last(): ProbeRecord | null {
    return this.#probes.last();
  }

  /** The last probes, oldest first. */
  recent(): readonly ProbeRecord[] {
    return this.#probes.all();
  }

  incarnation(): Incarnation {
    return this.#incarnation;
  }

  /** The last five minutes in 60 steps, each with its largest φ. */
  spark(): readonly (number | null)[] {
    return this.history.peaks(SPARK);
  }

  detail(at: Ms, atWall: Ms, withheld: boolean): NodeDetail {
    const { suspectAt, maxSilenceMs, preset } = this.detection;
    const down = this.#downAfter();
    const phi = this.phi(at);
    return {
      ...this.#suspicion.detail(Math.max(down.silenceMs, maxSilenceMs)),
      at: atWall,
      phi,
      suspectLimit: suspectAt,
      downLimit: this.downLimit(),
      silentMs: this.silenceMs(at),
      timeToSuspectMs: this.#timeTo(at, this.#detector.timeToPhi(suspectAt)),
      timeToDownMs: this.#timeTo(at, down.silenceMs),
      downBy: down.by,
      maxSilenceMs,
      detector: preset,
      explain: this.#explain(at, withheld),
      recent: this.recent(),
      phiHistory: [
        ...this.history.points().map((point) => ({ at: point.at, phi: point.value })),
        { at: atWall, phi },
      ],
    };
  }

  /** Whether it keeps giving wrong answers, or its first heartbeat is overdue. */
  #isFailing(at: Ms): boolean {
    const { maxSilenceMs, tolerateMs } = this.detection;
    const { etaMs, liveness, address } = this.plan;
    const failed = this.#failed;
    const wrongMs = failed?.answeringSince == null ? 0 : failed.last.monoAt - failed.answeringSince;
    if (wrongMs >= Math.max(GLITCH_MS, 2 * etaMs, tolerateMs)) return true;
    // A member without an address can't be checked.
    if (this.lastHeard() !== null || address === null) return false;
    if (liveness === null) return this.unheardMs(at) >= Math.max(maxSilenceMs, tolerateMs, 2 * etaMs);
    return failed !== null && this.unheardMs(at) >= Math.max(maxSilenceMs, tolerateMs);
  }

  #failure(at: Ms): CheckFailure | undefined {
    if (this.#adopted !== null) return this.#adopted.decision.failure;
    if (this.#failed === null)
      return this.#restoredFailure ?? (this.#isFailing(at) ? NO_HEARTBEAT : undefined);
    const { failure, sign } = this.#failed;
    if (this.#isCrashed && (sign === 'refused' || failure.kind === 'unreached')) return undefined;
    if (failure.kind === 'unreached')
      return (this.lastHeard() === null || this.#state === 'unknown') &&
        (this.#restoredFailure !== undefined || this.unheardMs(at) >= GLITCH_MS)
        ? failure
        : undefined;
    return failure;
  }

  #timeTo(at: Ms, silentAtMs: Ms): Ms | null {
    const silent = this.silenceMs(at);
    return silent === null || this.#state === 'down' || (this.#state === 'unknown' && this.#failed !== null)
      ? null
      : Math.max(0, silentAtMs - silent);
  }

  #downAfter(): ReturnType<Verdict['downAfter']> {
    return this.#verdict.downAfter(this.#detector.timeToPhi(this.downLimit()));
  }

  #explain(at: Ms, withheld: boolean): Text {
    const silentMs = this.silenceMs(at);
    const level = this.phi(at);
    const failure = this.#failure(at);
    if (failure !== undefined) return message('check.reason', { ...failure });
    if (this.#isCrashed) return message('suspicion.crashed');
    if (silentMs === null || level === null) return message('suspicion.never');
    return withheld ? message('suspicion.withheld', { silentMs }) : this.#suspicion.explain(silentMs, level);
  }
}
