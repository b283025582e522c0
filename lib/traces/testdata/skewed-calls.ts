import { clockBounds, clockOffsets } from '../clock-offsets.ts';
import type { ClockBounds } from '../clock-offsets.ts';
import { traceTree } from '../trace-tree.ts';
import { hostOf, makeSpan, START_US } from './spans.ts';

/** A repeatable source of randomness (mulberry32). */
const randomFrom = (seed: number) => (): number => {
  seed = (seed + 0x6d2b79f5) | 0;
  let mixed = Math.imul(seed ^ (seed >>> 15), 1 | seed);
  mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
  return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
};

/** The delays of packets in a data center: 0.2 ms in the median, sometimes much more. */
const delayUs = (random: () => number): number =>
  200 * Math.exp(0.6 * Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random()));

/**
 * Calls within ten seconds between `a` and `b`, whose clock is ahead and drifts.
 * @param returnFactor how much longer responses take than requests
 */
export const callsBetween = (
  seed: number,
  calls: number,
  aheadUs: (atUs: number) => number,
  returnFactor = 1,
): ClockBounds[] => {
  const random = randomFrom(seed);
  return Array.from({ length: calls }, (_, i) => {
    const sent = (i * 10_000_000) / calls;
    const arrived = sent + delayUs(random);
    const answered = arrived + 5000 * random();
    const back = answered + returnFactor * delayUs(random);
    return traceTree([
      makeSpan({ id: 'c', service: 'web', node: 'a', kind: 'client', start: sent, duration: back - sent }),
      makeSpan({
        id: 's',
        parent: 'c',
        service: 'cart',
        node: 'b',
        kind: 'server',
        start: arrived + aheadUs(arrived),
        duration: answered - arrived,
      }),
    ]);
  }).flatMap((tree) => clockBounds(tree, hostOf));
};

/**
 * Estimates the offset of a clock that is 37 ms ahead and drifts by up to 50 ppm.
 * @returns how far the estimate is from the truth, and the bound that it states; without an estimate, Infinity and 0
 */
export const estimateOffset = (seed: number, calls: number, returnFactor = 1) => {
  const aheadUs = (atUs: number): number => 37_000 + atUs * 5e-5 * Math.sin(seed);
  const atUs = 5_000_000;
  const [found] = clockOffsets(callsBetween(seed, calls, aheadUs, returnFactor), (START_US + atUs) * 1000);
  return { errorNs: Math.abs((found?.offsetNs ?? Infinity) - aheadUs(atUs) * 1000), statedNs: found?.errorNs ?? 0 };
};
