import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Pace } from '../clusters/schedule.ts';
import { MIN_SLOWER_MS } from '../conditions/slowness.ts';
import type { Running } from './running.ts';

/** A status that takes longer doesn't stand in for the heartbeat, which may well be quicker. */
export const QUICK_MS: Ms = MIN_SLOWER_MS;
/** How often the heartbeat is requested although the status stands in for it. It may fail on its own. */
export const OWN_HEARTBEAT_MS: Ms = 5000;

/** Connects the endpoints that can save each other a request. */
export const link = (entries: readonly Running[]): void => {
  const jobs = [...Map.groupBy(entries, ({ spec }) => spec.job).values()];
  for (const [offset, ofJob] of jobs.entries()) {
    const heartbeats = new Map(
      ofJob.flatMap((each) => (each.spec.endpoint === 'liveness' ? [[each.spec.node, each]] : [])),
    );
    const places = new Map(heartbeats.keys().map((node, i) => [node, i]));
    for (const entry of ofJob) {
      const { node, queue } = entry.spec;
      // Statuses are compared with each other. Of anything else, some member should tell us soon.
      entry.offset =
        offset + (queue?.slot === 'status' || queue?.slot === 'heartbeat' ? 0 : (places.get(node) ?? 0));
      entry.liveness = entry.spec.endpoint === 'liveness' ? undefined : heartbeats.get(entry.spec.node);
    }
  }
  const shared = entries.filter(({ spec }) => spec.isShared === true);
  for (const alike of Map.groupBy(shared, ({ spec }) => `${spec.job}/${spec.endpoint}`).values()) {
    const sharing = { entries: alike, rotations: alike[0]?.sharing?.rotations ?? 0 };
    for (const entry of alike) entry.sharing = sharing;
  }
};

const works = ({ isFailing, liveness, isRemoved }: Running): boolean =>
  !isFailing && liveness?.isFailing !== true && !isRemoved;

const intervalOf = (entry: Running, pace: Pace, now: Ms): Ms => {
  const { intervalMs, calmMs = intervalMs, endpoint } = entry.spec;
  // A whole zone may be down, and each of its heartbeats needs a new connection.
  if (endpoint === 'liveness' && entry.isFailing) return calmMs;
  const isStoodIn =
    pace === 'delayed' ? entry.stoodInAt > -Infinity : now - entry.stoodInAt <= intervalMs + QUICK_MS;
  if (isStoodIn) return OWN_HEARTBEAT_MS;
  return pace === 'fast' ? intervalMs : calmMs;
};

const isDue = (entry: Running, pace: Pace, now: Ms): boolean => {
  const { intervalMs } = entry.spec;
  const ticks = intervalOf(entry, pace, now) / intervalMs;
  // Clusters choose different ticks, or a fleet would get all its rare requests at once.
  if (ticks > 1 && (Math.floor(now / intervalMs) + entry.offset) % ticks === 0) return true;
  if (ticks === 1 && entry.sharing === null) return true;
  return now - entry.scheduledAt >= (ticks - 0.5) * intervalMs;
};

/**
 * Decides what to probe at a tick of a member's endpoint. Times are monotonic.
 * @returns the endpoint itself, the same one of the next member, or null
 */
export const dueAt = (entry: Running, pace: Pace, now: Ms): Running | null => {
  if (!isDue(entry, pace, now)) return null;
  const { sharing } = entry;
  const isFirst = entry.scheduledAt === -Infinity;
  entry.scheduledAt = now;
  if (sharing === null || pace !== 'healthy' || isFirst || !works(entry)) return entry;
  const working = sharing.entries.filter(works);
  for (const each of working) each.scheduledAt = now;
  const asked = working[(sharing.rotations += 1) % working.length] ?? entry;
  asked.isForAll = true;
  return asked;
};

/**
 * Passes a response on to the other endpoints that it answers.
 * @param paceOf is only needed for a slow one
 */
export const passOn = (
  entry: Running,
  answer: ProbeAnswer,
  deliver: (to: Running, answer: ProbeAnswer) => void,
  paceOf: (cluster: string, at: Ms) => Pace,
): void => {
  const { liveness, sharing, isForAll } = entry;
  entry.isForAll = false;
  if (isForAll)
    for (const other of sharing?.entries ?? []) {
      if (other === entry || !works(other)) continue;
      if (answer.outcome !== 'ok') other.scheduledAt = -Infinity;
      // The date is that of another machine's clock.
      else deliver(other, { ...answer, date: undefined, isCopy: true });
    }
  if (liveness === undefined || entry.spec.isHeartbeatToo !== true) return;
  const isQuick = (answer.rttMs ?? 0) <= QUICK_MS || paceOf(entry.spec.job, answer.monoAt) === 'delayed';
  const standsIn = answer.outcome === 'ok' && isQuick && works(liveness);
  liveness.stoodInAt = standsIn ? answer.monoAt : -Infinity;
  if (standsIn) deliver(liveness, { ...answer, body: null, isCopy: true });
};
