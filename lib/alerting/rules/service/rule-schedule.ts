import type { Clock, Ms } from '#lib/model/time.ts';

import type { RuleGroup } from '../rule.ts';
import { groupIdOf, nextEvaluation } from './rule-groups.ts';

interface Scheduled {
  readonly group: RuleGroup;
  readonly nextAt: Ms;
}

/** A group that is later than this skips the evaluations it missed. */
const LATE_MS = 1000;
/** After a longer time between two turns, Quorate was suspended or its clock was set. */
const PAUSE_MS = 60_000;
const MAX_REST_MS = 1000;
/** A group that is being evaluated may already be due again. */
const BUSY_REST_MS = 50;
const EXTRA_GAP_MS = 100;
/** The share of the time that a group's extra evaluations may take, and how much of it they can save up (a token bucket). */
const EXTRA_SHARE = 0.1;
const EXTRA_BURST_MS = 1000;

/**
 * Starts the evaluation of each rule group at its own interval, and in between on request.
 * @param evaluate must not reject
 * @param mayStartEarly whether an extra evaluation may come before the first regular one
 */
export const createRuleSchedule = (
  clock: Clock,
  evaluate: (group: RuleGroup, at: Ms, signal: AbortSignal) => Promise<void>,
  mayStartEarly = false,
) => {
  let schedule = new Map<string, Scheduled>();
  /** Evaluations in progress, by group id. */
  const running = new Map<string, Promise<void>>();
  let turnedAt = clock.wall();
  let runsSince = turnedAt;
  /** When extra evaluations are wanted, by group id. */
  const requests = new Map<string, Ms>();
  /** By group id, monotonic: the earliest time for an extra evaluation, and when the earlier ones are paid for. */
  const limits = new Map<string, { readonly notBefore: Ms; readonly paidAt: Ms }>();

  const firstExtraAt = mayStartEarly ? -Infinity : Infinity;
  const untilExtraMs = (id: string, now: Ms): Ms =>
    Math.max(
      (requests.get(id) ?? Infinity) - now,
      (limits.get(id)?.notBefore ?? firstExtraAt) - clock.mono(),
    );
  const start = (id: string, group: RuleGroup, at: Ms, isExtra: boolean, signal: AbortSignal): void => {
    const began = clock.mono();
    if (isExtra) requests.delete(id);
    const end = (): void => {
      running.delete(id);
      if (!schedule.has(id)) return;
      const ended = clock.mono();
      const paidAt =
        Math.max(limits.get(id)?.paidAt ?? began, began) + (isExtra ? (ended - began) / EXTRA_SHARE : 0);
      const notBefore = Math.max(began + EXTRA_GAP_MS, paidAt - EXTRA_BURST_MS / EXTRA_SHARE);
      limits.set(id, { notBefore, paidAt });
    };
    running.set(id, evaluate(group, at, signal).finally(end));
  };

  return {
    /** When Quorate started, or last continued after a long pause. */
    runsSince: (): Ms => runsSince,
    has: (groupId: string): boolean => schedule.has(groupId),
    /**
     * Asks for an extra evaluation at a time or soon after it; the earliest request counts. Extra evaluations take at
     * most a tenth of the time. By default, none comes before the first regular one, since series may still be missing.
     */
    request: (groupId: string, at: Ms): void => {
      if (schedule.has(groupId)) requests.set(groupId, Math.min(at, requests.get(groupId) ?? at));
    },
    /**
     * Replaces the groups. Those with the same interval keep their times.
     * @returns the removed groups
     */
    follow: (groups: readonly RuleGroup[], now: Ms): RuleGroup[] => {
      const before = schedule;
      schedule = new Map(
        groups.map((group) => {
          const id = groupIdOf(group);
          const known = before.get(id);
          const isSame = known !== undefined && known.group.intervalMs === group.intervalMs;
          return [id, { group, nextAt: isSame ? known.nextAt : nextEvaluation(group, now) }];
        }),
      );
      const removed = [...before].filter(([id]) => !schedule.has(id));
      for (const [id] of removed) {
        requests.delete(id);
        limits.delete(id);
      }
      return removed.map(([, { group }]) => group);
    },
    /**
     * Starts evaluations that are due, for the time they were due at. A group that is still running skips its turn.
     */
    turn: (signal: AbortSignal): void => {
      const wall = clock.wall();
      if (Math.abs(wall - turnedAt) > PAUSE_MS) runsSince = wall;
      turnedAt = wall;
      for (const [id, { group, nextAt }] of schedule) {
        if (running.has(id)) continue;
        const now = clock.wall();
        const isEarly = nextAt > now;
        if (isEarly && nextAt - now <= group.intervalMs) {
          if (untilExtraMs(id, now) <= 0) start(id, group, now, true, signal);
          continue;
        }
        // After a long sleep, a long evaluation or a clock jump, only the latest evaluation time counts.
        const next = nextEvaluation(group, now);
        const at = !isEarly && now - nextAt <= LATE_MS ? nextAt : next - group.intervalMs;
        schedule.set(id, { group, nextAt: next });
        if (!isEarly) start(id, group, at, false, signal);
      }
    },
    /** How long nothing has to be started, at most a second, because the clock may be set and groups may be added. */
    restMs: (): Ms => {
      if (running.size > 0) return BUSY_REST_MS;
      const now = clock.wall();
      let rest = MAX_REST_MS;
      for (const { nextAt } of schedule.values()) rest = Math.min(rest, nextAt - now);
      // A pause of a whole second may be stretched by half, so it must not begin shortly before a request.
      for (const id of requests.keys()) rest = Math.min(rest, untilExtraMs(id, now), MAX_REST_MS / 2);
      return Math.max(1, rest);
    },
    /** Resolves when no evaluation is running. */
    idle: async (): Promise<void> => {
      await Promise.all(running.values());
    },
  };
};
