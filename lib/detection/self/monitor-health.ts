import type { Ms } from '#lib/model/time.ts';

/** Input of one self-check. */
export interface HealthTick {
  readonly mono: Ms;
  readonly wall: Ms;
  /** How far the counters of other threads advanced since the previous tick; the largest of them. */
  readonly othersAdvanced: number;
  /** How long after the previous tick this one was due, and the interval of those counters; absent: as usual. */
  readonly idleMs?: Ms | undefined;
  /** How long those counters may stand still anyway, because the threads were idle until a moment ago. */
  readonly othersMayRestMs?: Ms;
}

export interface HealthFinding {
  /** The span in which this thread did not run, on the monotonic clock. */
  readonly stall: { readonly from: Ms; readonly to: Ms; readonly kind: 'stall' | 'suspended' } | null;
  /** How far the wall clock jumped relative to the monotonic one. */
  readonly clockJumpMs: Ms | null;
}

const LATE_MS = 50;
const DEGRADED_MS = 250;
const JUMP_MS = 250;
const CLEAN_MS = 10_000;
const MAX = 7;
const FREEZE_MS = 2000;

/**
 * Detects stalls, suspension and clock jumps of this monitor. Keeps a health multiplier from 0 to 7, like
 * Lifeguard's local health (Dadgar et al., DSN 2018).
 * @param tickMs how often `tick` is called
 * @param heartbeatMs how often the counters of other threads advance
 */
export const createMonitorHealth = (tickMs: Ms, heartbeatMs: Ms) => {
  let last: { readonly mono: Ms; readonly wall: Ms } | null = null;
  let multiplier = 0;
  let cleanSince = 0;
  let hold = Number.NEGATIVE_INFINITY;
  let stalledMs = 0;
  let silenceCountedAt = Number.NEGATIVE_INFINITY;
  const worse = (at: Ms): void => {
    multiplier = Math.min(MAX, multiplier + 1);
    cleanSince = at;
  };
  return {
    tick: ({ mono, wall, othersAdvanced, idleMs, othersMayRestMs = 0 }: HealthTick): HealthFinding => {
      if (last === null) {
        last = { mono, wall };
        cleanSince = mono;
        return { stall: null, clockJumpMs: null };
      }
      const from = last.mono + (idleMs ?? tickMs);
      const lateMs = mono - from;
      const jump = wall - last.wall - (mono - last.mono);
      last = { mono, wall };
      if (lateMs > DEGRADED_MS) worse(mono);
      else if (mono - cleanSince >= CLEAN_MS) {
        multiplier = Math.max(0, multiplier - 1);
        cleanSince = mono;
      }
      if (lateMs <= LATE_MS) return { stall: null, clockJumpMs: Math.abs(jump) > JUMP_MS ? jump : null };
      stalledMs += lateMs;
      // If the other threads stood still too, the process or the machine was suspended.
      const suspended =
        lateMs >= 1000 && othersAdvanced * (idleMs ?? heartbeatMs) < (lateMs - othersMayRestMs) / 2;
      hold = Math.max(
        hold,
        mono + (suspended || lateMs > 1000 ? FREEZE_MS : Math.min(FREEZE_MS, 2 * lateMs)),
      );
      return {
        stall: { from, to: mono, kind: suspended ? 'suspended' : 'stall' },
        clockJumpMs: Math.abs(jump) > JUMP_MS ? jump : null,
      };
    },
    /** At least 30% of the targets, in two or more zones, fell silent within two periods. */
    correlatedSilence: (at: Ms): void => {
      if (at - silenceCountedAt < CLEAN_MS) return;
      silenceCountedAt = at;
      worse(at);
      hold = Math.max(hold, at + FREEZE_MS / 2);
    },
    /** 0 is healthy; from 3 on, verdicts based on silence are delayed. */
    multiplier: (): number => multiplier,
    /** Until when verdicts based on silence are delayed, monotonic. */
    holdUntil: (): Ms => hold,
    /** Total seconds stalled since the start. */
    stallSeconds: (): number => stalledMs / 1000,
  };
};
