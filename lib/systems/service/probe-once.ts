import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { timerMs } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { createProber } from './probers.ts';
import type { ProberOptions } from './probers.ts';

/** Sends one probe over a connection of its own. Every failure is an outcome of the answer. */
export const probeOnce = async (
  target: ProbeTarget,
  timeoutMs: Ms,
  options: Omit<ProberOptions, 'onReset'>,
  create: typeof createProber = createProber,
): Promise<ProbeAnswer> => {
  const prober = create(target, { ...options, onReset: () => undefined });
  const { promise, resolve } = Promise.withResolvers<ProbeAnswer>();
  const flight = prober.probe(false, resolve);
  const timer = setTimeout(() => flight.expire(), timerMs(timeoutMs));
  const answer = await promise;
  clearTimeout(timer);
  prober.close();
  return answer;
};
