import { RESOURCES } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';

import { STEPS_MS } from './history.ts';
import { idOf } from './limit-risks.ts';
import type { Limit } from './limits.ts';

/** Without a trend, a chart shows the coarsest resolution that has this many steps. */
const ENOUGH_STEPS = 16;

/** The highest use in each step, at the finest resolution that reaches back to before the growth began. */
const pointsOf = ({ history, forecast, allowed, reading }: Limit, now: Ms): [Ms, number][] => {
  if (reading.source.has === 'expiry') return [];
  const all = STEPS_MS.map((stepMs) => history.buckets(stepMs));
  const whole = all.find((buckets) => buckets.length >= ENOUGH_STEPS) ?? all.at(-1) ?? [];
  const buckets = all.findLast(([first]) => (first?.at ?? now) < (forecast?.since ?? 0)) ?? whole;
  return buckets.map(({ at, high }) => [Math.min(at, now), Math.max(0, allowed + high)]);
};

/** A limit as plain data, which can leave its thread. */
export const shownLimit = (limit: Limit, now: Ms) => {
  const { reading, allowed, usedShare, forecast, nodes } = limit;
  const { resource, part = '' } = reading.labels;
  return {
    id: idOf(limit),
    resource,
    part,
    unit: RESOURCES[resource].unit,
    used: allowed - reading.free,
    allowed,
    usedShare,
    forecast,
    history: pointsOf(limit, now),
    nodes,
  };
};
export type ShownLimit = ReturnType<typeof shownLimit>;
