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

/**
 * Starts the evaluation of each rule group at its own interval.
 * @param evaluate must not reject
 */
export const createRuleSchedule = (
  clock: Clock,
  evaluate: (group: RuleGroup, at: Ms, signal: AbortSignal) => Promise<void>,
) => {
  let schedule = new Map<string, Scheduled>();
  /** Evaluations in progress, by group id. */
  const running = new Map<string, Promise<void>>();
  let turnedAt = clock.wall();
  let runsSince = turnedAt;

  return {
    /** When Quorate started, or last continued after a long pause. */
    runsSince: (): Ms => runsSince,
    has: (groupId: string): boolean => schedule.has(groupId),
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
      return [...before].filter(([id]) => !schedule.has(id)).map(([, { group }]) => group);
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
        if (isEarly && nextAt - now <= group.intervalMs) continue;
        // After a long sleep, a long evaluation or a clock jump, only the latest evaluation time counts.
        const next = nextEvaluation(group, now);
        const at = !isEarly && now - nextAt <= LATE_MS ? nextAt : next - group.intervalMs;
        schedule.set(id, { group, nextAt: next });
        if (isEarly) continue;
        running.set(
          id,
          evaluate(group, at, signal).finally(() => running.delete(id)),
        );
      }
    },
    /** How long nothing has to be started, at most a second, because the clock may be set and groups may be added. */
    restMs: (): Ms => {
      if (running.size > 0) return BUSY_REST_MS;
      const now = clock.wall();
      let rest = MAX_REST_MS;
      for (const { nextAt } of schedule.values()) rest = Math.min(rest, nextAt - now);
      return Math.max(1, rest);
    },
    /** Resolves when no evaluation is running. */
    idle: async (): Promise<void> => {
      await Promise.all(running.values());
    },
  };
};
