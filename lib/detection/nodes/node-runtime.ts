import type { NodeStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { CheckFailure } from '#lib/model/clusters/check-failure.ts';
import type { SilenceLimits } from '#lib/model/clusters/silence-limits.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { NO_POD } from '#lib/model/targets/probe.ts';
import type { Text } from '#lib/model/text.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { Conditions } from '../conditions/conditions.ts';
import type { NodeDetail, ProbeRecord } from '../live.ts';
import type { DetectionConfig } from '../monitor-config.ts';
import type { NodePlan } from '../plan.ts';
import type { Detector } from '../suspicion/detector.ts';
import type { Pool } from '../suspicion/pools.ts';
import { createSuspicion } from '../suspicion/suspicion.ts';
import type { Suspicion } from '../suspicion/suspicion.ts';
import type { Sighting } from '../witnesses.ts';
import { createCrashEvidence } from './crash-evidence.ts';
import { confirmationOf, withFailedCheck } from './failed-checks.ts';
import type { FailedChecks, Sign } from './failed-checks.ts';
import { shiftedChecks } from './observation.ts';
import type { Observation } from './observation.ts';
import { ProbeLog } from './probe-log.ts';
import { isRare, WATCHED_MS } from './repeats.ts';
import { silenceLimit, unansweredLimitMs } from './silence-limit.ts';
import type { Confirmation, SilenceLimit } from './silence-limit.ts';
import type { Trace } from './trace.ts';
import { createVerdict } from '../suspicion/verdict.ts';
import type { Decision, Verdict } from '../suspicion/verdict.ts';

const SPARK = 60;
const CRASHED_PHI = 99;
/** Prefix of incarnations that are only known by the start time of the process. */
const BEGAN = 'began ';
/** Process start times are based on the machine's boot time in whole seconds: a clock correction may shift them. */
const SAME_START_MS = 1500;
/** Checks may fail for this long while a process starts or reloads. */
const GLITCH_MS = 5000;
/** The repeats of a check confirm its wrong answers: three in a row, even if the last is a little early. */
const CONFIRMED_MS = 1800;
/** Fewer wrong answers in a row raise no suspicion. */
const SUSPICIOUS_RUN = 3;
/** That may last for days, and each change of the probes' own errors would be an event. */
const SHUT_OUT: CheckFailure = { kind: 'unreached', error: 'no connection, although its pod is ready' };
const NO_HEARTBEAT: CheckFailure = { kind: 'unheard', error: '' };

export interface RuntimeOptions {
  readonly plan: NodePlan;
  readonly detection: DetectionConfig;
  readonly pool: Pool;
  /** The node's last status before our own restart or before its plan changed. */
  readonly restored: NodeStatus | null;
  /** How long a node last heard at `last` has been silent, excluding our own stalls. */
  readonly silence: (last: Ms, now: Ms, node: NodePlan) => Ms;
  /** The same, but including the start of each stall. */
  readonly waited: (last: Ms, now: Ms, node: NodePlan) => Ms;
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
  if (restored?.failure?.kind === 'delayed') return now.mono;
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
  readonly conditions: Conditions;
  /** Whether it is in maintenance, where outages and restarts are no instability. */
  isMaintained = false;
  /** Whether its peers confirm its present silence, so that our own delays don't excuse it. */
  isMissedByPeers = false;
  readonly #excused: RuntimeOptions['silence'];
  readonly #waited: RuntimeOptions['waited'];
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
  /** Whether its process is gone, but not yet for as long as `tolerate`. */
  #isCrashTolerated = false;
  #incarnation: Incarnation;
  /** Since when a first heartbeat has been expected. */
  #expectedSince: Ms;
  #failed: FailedChecks | null = null;
  /** When its check first succeeded after its last outage. */
  #returnedAt: Ms = -Infinity;
  /** Stands until the next probe or heartbeat. */
  #restoredFailure: CheckFailure | undefined;
  /** Why its check has stopped. It stands until the node is heard or down. */
  #pause: CheckFailure | undefined;
  /** What the observer that probes it instead of us has said last. */
  #adopted: Sighting | null = null;

  constructor({ plan, detection, pool, restored, silence, waited, history, now }: RuntimeOptions) {
    this.plan = plan;
    this.history = history;
    this.detection = detection;
    this.pool = pool;
    this.conditions = new Conditions(plan, restored?.conditions ?? [], now.mono);
    this.#excused = silence;
    this.#waited = waited;
    this.#suspicion = createSuspicion(plan, detection, pool.lateness);
    this.#detector = this.#suspicion.detector;
    const { suspectAt, tolerateMs } = detection;
    this.#verdict = createVerdict(
      { etaMs: plan.etaMs, suspectAt, downAt: this.#suspicion.downLimit, tolerateMs },
      restored ?? undefined,
    );
    this.#state = restored?.state ?? 'unknown';
    this.#lastHeard = lastHeardOf(restored, now);
    this.#isCrashed =
      this.#state === 'down' && restored?.certainty.kind === 'certain' && restored.failure?.kind !== 'answer';
    if (restored?.failure?.kind === 'paused') this.#pause = restored.failure;
    else this.#restoredFailure = restored?.failure;
    // Our restart gives no new grace period to a node that fails before and after it.
    this.#expectedSince =
      now.mono -
      (restored === null || this.#restoredFailure === undefined ? 0 : Math.max(0, now.wall - restored.since));
    this.#incarnation = restored?.incarnation ?? { id: null, startedAt: null };
  }

  /** Records a heartbeat. @returns whether the node has a new incarnation */
  heard(at: Ms, reported: Incarnation | null, learn: boolean): boolean {
    this.isMissedByPeers = false;
    const known = this.#incarnation.id;
    const restarted = reported !== null && reported.id !== null && known !== null && reported.id !== known;
    // Only a silence of a process that kept running is a gap. A wrong answer or a refusal isn't.
    const isGap = this.#failed === null || (this.#failed.isSilence && this.#state !== 'unknown');
    // Repeats come at other times than the interval.
    const isRepeat = isRare(this.plan) && at - this.#returnedAt < WATCHED_MS + this.plan.etaMs;
    if (learn && this.#hasLearned && isGap && !restarted && !isRepeat && !this.isMaintained) this.#learn(at);
    const isWrongCheck = (ms: Ms): boolean => this.plan.isCheck === true && this.#isWrongFor(ms);
    const wasAway = this.#state === 'down' || this.#isCrashTolerated;
    if (wasAway || isWrongCheck(CONFIRMED_MS)) this.#returnedAt = at;
    // A few wrong answers make a check down, but may also be the first of a share that fails.
    const isGlitch =
      this.#failed?.answeringSince != null && this.#awayMs(at) <= GLITCH_MS && !this.#isCrashed;
    const wasOutage = (wasAway && !isGlitch) || isWrongCheck(GLITCH_MS);
    const { errors, stability } = this.conditions;
    errors.succeeded(at, wasOutage || !this.#hasLearned, isRare(this.plan));
    if (this.#isCrashTolerated && !this.isMaintained) stability.returnedInTime(at);
    if (restarted && !this.isMaintained) stability.restarted(at);
    stability.heard(at);
    this.#isCrashTolerated = false;
    if (!(this.#lastHeard > at)) this.#lastHeard = at;
    this.#hasLearned = true;
    this.#failed = null;
    this.#restoredFailure = undefined;
    this.#pause = undefined;
    this.#isCrashed = false;
    if (reported !== null && (reported.id !== null || reported.startedAt !== null))
      this.#incarnation = reported;
    if (this.#isSteady && this.#state === 'up' && !restarted) return false;
    this.#isSteady = true;
    this.#evidence.outcome(at, 'ok', true);
    this.#verdict.heard(at, restarted);
    return restarted;
  }

  /** A probe wasn't sent. That is no silence, so the node is judged like a new one when its check goes on. */
  pause(at: Ms, error: string): void {
    if (this.#pause?.error !== error) this.#pause = { kind: 'paused', error };
    this.#lastHeard = Number.NaN;
    this.#expectedSince = at;
    this.#failed = null;
    this.#hasLearned = this.#isSteady = this.#isCrashed = this.#isCrashTolerated = false;
    this.#verdict.paused();
  }

  isPaused(): boolean {
    return this.#pause !== undefined;
  }

  /** Another endpoint reported when the process started. @returns whether the process was restarted */
  began(startedAt: Ms, at: Ms): boolean {
    const known = this.#incarnation;
    const isKnownOtherwise = known.id !== null && !known.id.startsWith(BEGAN);
    const isSame = Math.abs(startedAt - (known.startedAt ?? -Infinity)) <= SAME_START_MS;
    if (isKnownOtherwise || isSame) return false;
    this.#incarnation = { id: `${BEGAN}${Math.round(startedAt)}`, startedAt };
    if (known.id === null) return false;
    this.#verdict.restarted(at);
    if (!this.isMaintained) this.conditions.stability.restarted(at);
    return true;
  }

  record(record: ProbeRecord): void {
    this.#probes.add(record);
  }

  reset(): void {
    this.#isSteady = false;
    this.#evidence.reset();
  }

  observation(at: Ms): Observation {
    return {
      state: this.#state,
      isCrashed: this.#isCrashed || this.#isCrashTolerated,
      silentMs: this.silenceMs(at),
      failed: this.#failed,
    };
  }

  /**
   * Continues what an earlier runtime observed until `observedAt`. The time since then doesn't count as silence.
   * @param isWitnessed others may hear the node, so only the evidence is kept, and not the verdict
   */
  resume(
    { state, isCrashed, silentMs, failed }: Observation,
    observedAt: Ms,
    at: Ms,
    isWitnessed: boolean,
  ): void {
    // The connection that would have shown a crash in between was closed with the earlier runtime.
    if (isCrashed || (failed === null && state === 'up')) this.#evidence.reset();
    if (failed === null || this.#state === 'down') return;
    this.#failed = shiftedChecks(failed, at - observedAt);
    if (silentMs !== null) this.#lastHeard = at - silentMs;
    if (state !== 'down' || isWitnessed) return;
    this.#isCrashed = isCrashed;
    if (isCrashed) this.#verdict.crashed(at);
    else this.#verdict.missedElsewhere();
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
    this.#isCrashTolerated =
      this.#state !== 'down' && this.#awayMs(answer.monoAt) < this.detection.tolerateMs;
    if (this.#isCrashTolerated) return true;
    this.#isCrashed = true;
    this.#verdict.crashed(answer.monoAt);
    return true;
  }

  /** Whether its heartbeats are steady, even if it is shown as recovering because it flaps. */
  hasRecovered(): boolean {
    return this.#state === 'up';
  }

  /** How many probes have failed since its last heartbeat. */
  failures(): number {
    return this.#failed?.count ?? 0;
  }

  /** For how long its probes have failed; null: the last one didn't. */
  failingMs(at: Ms): Ms | null {
    return this.#failed === null ? null : this.#silence(this.#failed.since, at);
  }

  /** The same, but only since anything last came back. */
  unansweredMs(at: Ms): Ms | null {
    const failed = this.#failed;
    return failed === null ? null : this.#silence(Math.max(failed.since, failed.answeredAt), at);
  }

  /** For how long it has been back from its last outage. */
  backMs(at: Ms): Ms {
    return at - this.#returnedAt;
  }

  /** For a check with a long interval, how much of its silence passed before it first failed. Otherwise 0. */
  uncheckedMs(): Ms {
    if (!isRare(this.plan) || this.#failed === null || Number.isNaN(this.#lastHeard)) return 0;
    return Math.max(0, this.#failed.since - this.#lastHeard);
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
    return this.silenceMs(at) ?? this.#silence(this.#expectedSince, at);
  }

  evaluate(at: Ms, withheld: boolean, hold: boolean, isUnreadable = false, isShutOut = false): Decision {
    const phi = this.#isCrashTolerated ? CRASHED_PHI : (this.#silencePhi(at) ?? 0);
    const isFailing = this.#isFailing(at);
    if (this.#isCrashed || (isFailing && !hold)) this.#pause = undefined;
    const failure =
      this.#state === 'unknown' ? this.#failureOfUnknown(at, isUnreadable, isShutOut) : this.#failure(at);
    const decision = this.#verdict.evaluate({
      at,
      isOverdue: this.#isOverdue(at),
      phi,
      withheld,
      hold,
      isFailing,
      isUnreadable,
      isShutOut,
      failure,
    });
    if (decision.state !== 'down') this.#isCrashed = false;
    else if (this.#state !== 'down') {
      this.#isCrashTolerated = false;
      this.#pause = undefined;
      if (this.#hasLearned && !this.isMaintained) this.conditions.stability.wentDown(at);
    }
    this.#state = decision.state;
    return this.conditions.addTo(decision);
  }

  /** Null: never heard. */
  silenceMs(at: Ms): Ms | null {
    if (this.plan.via !== undefined) return this.#adopted?.silentMs ?? null;
    return Number.isNaN(this.#lastHeard) ? null : this.#silence(this.#lastHeard, at);
  }

  /** Null: never heard. */
  phi(at: Ms): number | null {
    if (this.plan.via !== undefined) return this.#adopted?.phi ?? null;
    return this.#isCrashed || this.#isCrashTolerated ? CRASHED_PHI : this.#silencePhi(at);
  }

  /** Whether its silence is long enough to make it suspect or down, unless its peers hear it. */
  isSilent(at: Ms): boolean {
    return (this.phi(at) ?? 0) >= this.detection.suspectAt || this.#isOverdue(at) || this.#isFailing(at);
  }

  /** When anything last came back, even a wrong answer; null: it was never heard. */
  lastAnswered(): Ms | null {
    const heardAt = this.lastHeard();
    return heardAt === null ? null : Math.max(heardAt, this.#failed?.answeredAt ?? -Infinity);
  }

  /** After how much silence it is no longer up. */
  suspectAfterMs(): Ms {
    return Math.min(this.#detector.timeToPhi(this.detection.suspectAt), this.#downAfter().silenceMs);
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
    return this.#frozenLimit().silenceMs;
  }

  /** The limits that a lasting silence will meet; undefined: an observer judges it, by its own. */
  silenceLimits(): SilenceLimits | undefined {
    if (this.plan.via !== undefined) return undefined;
    const { silenceMs, by } =
      confirmationOf(this.#failed) === 'none' ? this.#frozenLimit() : this.#downAfter();
    return {
      usualMs: Math.round(this.#detector.expectedMs()),
      suspectMs: Math.round(Math.min(this.suspectAfterMs(), silenceMs)),
      downMs: Math.round(silenceMs),
      downPhi: Math.floor(10 * Math.min(CRASHED_PHI, this.#detector.phi(silenceMs))) / 10,
      downBy: by,
    };
  }

  timeToDownMs(at: Ms): Ms | null {
    return this.#timeTo(at, this.#downAfter().silenceMs);
  }

  /** Until its silence makes it suspect or down; infinite if it has passed both limits, or there is none. */
  timeToLimitMs(at: Ms): Ms {
    const toSuspectMs = this.#state === 'up' ? this.#timeTo(at, this.suspectAfterMs()) : null;
    return toSuspectMs || this.timeToDownMs(at) || Infinity;
  }

  lastHeard(): Ms | null {
    return Number.isNaN(this.#lastHeard) ? null : this.#lastHeard;
  }

  last(): ProbeRecord | null {
    return this.#probes.last();
  }

  /** Whether its pod has no address, so that nothing was asked. */
  isGone(): boolean {
    return this.last()?.error === NO_POD;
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
      limits: this.silenceLimits(),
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

  #silence(since: Ms, at: Ms): Ms {
    const silenceMs = this.#excused(since, at, this.plan);
    return this.isMissedByPeers ? Math.max(silenceMs, this.#waited(since, at, this.plan)) : silenceMs;
  }

  /** For how long it is known to have been away. */
  #awayMs(at: Ms): Ms {
    return (isRare(this.plan) ? this.failingMs(at) : null) ?? this.unheardMs(at);
  }

  /** Whether it has given nothing but wrong answers for this long, and for more than its share of errors explains. */
  #isWrongFor(ms: Ms): boolean {
    const failed = this.#failed;
    if (failed?.answeringSince == null || this.conditions.errors.isRunLikely()) return false;
    return failed.last.monoAt - failed.answeringSince >= ms;
  }

  /** Learns the gap that ends now, also if it made the node down: that verdict was false. */
  #learn(at: Ms): void {
    const { etaMs } = this.plan;
    const gapMs = this.#silence(this.#lastHeard, at);
    // The interval before an extra probe is not a heartbeat period, nor is one of a cluster at the fast pace.
    if (gapMs < etaMs * (this.plan.peerSilenceMs === undefined ? 0.5 : 0.9)) return;
    // That was an outage, however short it is beside the interval.
    if (isRare(this.plan) && this.#state === 'down' && this.#awayMs(at) >= this.detection.maxSilenceMs)
      return;
    if (gapMs >= 2 * etaMs) {
      this.pool.gaps.add(gapMs);
      if (this.#state === 'down' && gapMs >= this.detection.maxSilenceMs) return;
      if (this.#failed?.wasHostLost === true) this.pool.unreachable.add(gapMs - etaMs);
    }
    this.#detector.learn(gapMs);
  }

  /** For how long nothing has come back, not even a wrong answer; null: it was never heard. */
  #quietMs(at: Ms): Ms | null {
    const silenceMs = this.silenceMs(at);
    const answeredAt = this.#failed?.answeredAt ?? -Infinity;
    return silenceMs === null || answeredAt === -Infinity ? silenceMs : this.#silence(answeredAt, at);
  }

  #silencePhi(at: Ms): number | null {
    const isGlitch =
      this.#state === 'up' && (this.failures() < SUSPICIOUS_RUN || this.conditions.errors.isRunLikely());
    const silenceMs = isGlitch ? this.#quietMs(at) : this.silenceMs(at);
    return silenceMs === null ? null : Math.min(CRASHED_PHI, this.#detector.phi(silenceMs));
  }

  #isOverdue(at: Ms): boolean {
    const silenceMs = this.silenceMs(at) ?? 0;
    if (isRare(this.plan) && this.#failed !== null && this.lastHeard() !== null)
      return this.#isUnanswered(at, this.#failed);
    if (silenceMs < 2 * this.plan.etaMs) return false;
    const limitMs = this.#downAfter().silenceMs;
    if (silenceMs >= Math.max(limitMs, this.detection.maxSilenceMs)) return true;
    return (this.#quietMs(at) ?? 0) >= limitMs;
  }

  /** Whether the repeats of a check with a long interval have failed for long enough, whatever came back. */
  #isUnanswered(at: Ms, failed: FailedChecks): boolean {
    const limitMs = this.#unansweredLimitMs(confirmationOf(failed));
    if (failed.count < 2) return this.#awayMs(at) >= Math.max(limitMs, this.plan.etaMs);
    const quietMs = this.unansweredMs(at) ?? 0;
    return quietMs >= limitMs || this.#awayMs(at) >= Math.max(limitMs, this.detection.maxSilenceMs);
  }

  #unansweredLimitMs(confirmation: Confirmation): Ms {
    return unansweredLimitMs(this.plan, this.detection, this.#suspicion, this.pool, confirmation);
  }

  /** Whether it keeps giving wrong answers, or its first heartbeat is overdue. */
  #isFailing(at: Ms): boolean {
    const { maxSilenceMs, tolerateMs } = this.detection;
    const { etaMs, liveness, address } = this.plan;
    const failed = this.#failed;
    const glitchMs = this.plan.isCheck === true ? CONFIRMED_MS : Math.max(GLITCH_MS, 2 * etaMs);
    if (this.#isWrongFor(Math.max(glitchMs, tolerateMs))) return true;
    // A member without an address can't be checked.
    if (this.lastHeard() !== null || address === null) return false;
    if (liveness === null) return this.unheardMs(at) >= Math.max(maxSilenceMs, tolerateMs, 2 * etaMs);
    return failed !== null && this.unheardMs(at) >= Math.max(maxSilenceMs, tolerateMs);
  }

  #failure(at: Ms): CheckFailure | undefined {
    if (this.#adopted !== null) return this.#adopted.decision.failure;
    if (this.#pause !== undefined) return this.#pause;
    if (this.#failed === null)
      return this.#restoredFailure ?? (this.#isFailing(at) ? NO_HEARTBEAT : undefined);
    const { failure, sign, last } = this.#failed;
    if (last.isHeldWorking === true) return failure;
    if (this.#isCrashed && (sign === 'refused' || failure.kind === 'unreached')) return undefined;
    if (failure.kind === 'unreached')
      return (this.lastHeard() === null || this.#state === 'unknown') &&
        (this.#restoredFailure !== undefined || this.unheardMs(at) >= GLITCH_MS)
        ? failure
        : undefined;
    return failure;
  }

  #failureOfUnknown(at: Ms, isUnreadable: boolean, isShutOut: boolean): CheckFailure | undefined {
    if (isShutOut) return SHUT_OUT;
    // A silence that no longer leaves its state open is no failed check.
    const isPlainSilence = !isUnreadable && this.#failed?.isSilence === true && this.lastHeard() !== null;
    return isPlainSilence ? undefined : this.#failure(at);
  }

  #timeTo(at: Ms, silentAtMs: Ms): Ms | null {
    const silent = this.silenceMs(at);
    return silent === null || this.#state === 'down' || (this.#state === 'unknown' && this.#failed !== null)
      ? null
      : Math.max(0, silentAtMs - silent);
  }

  #downAfter(confirmation = confirmationOf(this.#failed)): SilenceLimit {
    if (isRare(this.plan) && confirmation !== 'none') {
      const beforeMs = this.#failed === null ? this.plan.etaMs : this.uncheckedMs();
      return { silenceMs: beforeMs + this.#unansweredLimitMs(confirmation), by: 'confirmation' };
    }
    return silenceLimit(this.plan, this.detection, this.#suspicion, this.pool, confirmation);
  }

  #frozenLimit(): SilenceLimit {
    return this.#downAfter(this.plan.liveness === null ? 'none' : 'silent');
  }

  #explain(at: Ms, withheld: boolean): Text {
    const silentMs = this.silenceMs(at);
    const level = this.phi(at);
    const failure = this.#failure(at);
    if (failure !== undefined) return message('check.reason', { ...failure });
    if (this.#isCrashed || this.#isCrashTolerated)
      return message(this.isGone() ? 'suspicion.gone' : 'suspicion.crashed');
    if (silentMs === null || level === null) return message('suspicion.never');
    return withheld ? message('suspicion.withheld', { silentMs }) : this.#suspicion.explain(silentMs, level);
  }
}
