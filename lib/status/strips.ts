import 'server-only';

import type { State } from '#lib/detection/api/state.ts';
import type { Lane } from '#lib/events/lane.ts';
import { promptOr } from '#lib/http/prompt.ts';
import type { Ms } from '#lib/model/time.ts';
import { LEVELS } from '#lib/model/clusters/node.ts';
import type { Level } from '#lib/model/clusters/node.ts';

import { NO_STRIPS } from './dto.ts';
import type { Strips, StripSegment } from './dto.ts';
import type { StatusServices } from './services.ts';

type History = { readonly history: Pick<StatusServices['history'], 'timeline' | 'recentLevels'> };

const SIX_HOURS_MS = 6 * 3_600_000;
const KEPT_MS = 30_000;

const isLevel = (value: string): value is Level => LEVELS.some((level) => level === value);

const stripsOf = (lanes: readonly Lane[]): Strips =>
  new Map(
    lanes.map((lane) => [
      lane.subject,
      lane.segments.flatMap(({ from, to, value }) => (isLevel(value) ? [{ from, to, level: value }] : [])),
    ]),
  );

/** The level of each cluster over the six hours before `at`. */
export const pastStrips = ({ history }: History, at: Ms): Promise<Strips> =>
  promptOr(
    history
      .timeline({ from: at - SIX_HOURS_MS, to: at, cluster: null, node: null, kinds: ['level'] })
      .then(({ lanes }) => stripsOf(lanes)),
    NO_STRIPS,
  );

const lastRead = new WeakMap<History, { readonly at: Ms; readonly strips: Strips }>();

/** The strips until now. Pages ask every second, so the last ones are extended while no level changes. */
export const liveStrips = async (
  engine: History,
  { at, clusters }: Pick<State, 'at' | 'clusters'>,
): Promise<Strips> => {
  const last = lastRead.get(engine);
  const isCurrent =
    last !== undefined &&
    at >= last.at &&
    at - last.at < KEPT_MS &&
    clusters.values().every(({ status }) => {
      const end = last.strips.get(status.id)?.at(-1);
      return end?.to === last.at && end.level === status.level && status.since <= last.at;
    });
  const start = at - SIX_HOURS_MS;
  if (!isCurrent) {
    // A result that comes too late for this call still serves the next ones.
    const read = engine.history.recentLevels(start, at).then((lanes) => {
      const strips = stripsOf(lanes);
      lastRead.set(engine, { at, strips });
      return strips;
    });
    return promptOr(read, NO_STRIPS);
  }
  const moved = ({ from, to, level }: StripSegment): StripSegment => ({
    from: Math.max(from, start),
    to: to === last.at ? at : to,
    level,
  });
  return {
    get: (id) =>
      last.strips
        .get(id)
        ?.filter(({ to }) => to > start)
        .map(moved),
  };
};
