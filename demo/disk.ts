import type { Conditions } from '#demo/conditions.ts';
import type { Ms } from '#lib/model/time.ts';

/** A member's disk is simulated, so that the sample neither fills the user's nor warns about it. */
export const DISK_BYTES = 10e9;
const USUALLY_FREE_BYTES = 4e9;

/** @param at wall clock */
export const freeBytes = ({ diskFill }: Pick<Conditions, 'diskFill'>, at: Ms): number => {
  if (diskFill === null) return USUALLY_FREE_BYTES;
  const { from, to } = diskFill;
  return at >= to ? 0 : Math.ceil(USUALLY_FREE_BYTES * Math.min(1, (to - at) / (to - from)));
};
