import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createQueuedProber } from '#lib/systems/service/probers.ts';

/** Probes an endpoint of a member on a clock that jumps by seconds. @returns each body, or else the error */
export const probeEverySecond = async (target: ProbeTarget, seconds: number, before: (second: number) => unknown = () => undefined): Promise<string[]> => {
  let now = 0;
  const options = { clock: { wall: () => now, mono: () => now }, connector: createConnector(), onReset: () => undefined };
  const prober = createQueuedProber(target, { url: 'member', timeoutMs: 1000, queue: { address: 'member', slot: 'other' } }, options);
  const said: string[] = [];
  for (; now < seconds * 1000; now += 1000) {
    before(now / 1000);
    const { body, error } = await new Promise<ProbeAnswer>((resolve) => void prober.probe(false, resolve));
    said.push(body === null ? String(error) : Buffer.from(body).toString());
  }
  prober.close();
  return said;
};
