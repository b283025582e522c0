import type { MonitorState } from '#lib/detection/state.ts';
import { placeOf } from '#lib/detection/witnesses.ts';

/** Identifies a probe across monitors. */
type ProbePlace = Readonly<Record<'pool' | 'address' | 'endpoint', string>>;

/** Prepares to look up the keys that some probes have in this monitor. */
export const probeKeys = (
  state: MonitorState,
  wanted: readonly ProbePlace[],
): ((probe: ProbePlace) => string | undefined) => {
  const pools = new Set(wanted.map(({ pool }) => pool));
  const keys = new Map<string, string>();
  for (const { key, job, node, endpoint } of pools.size === 0 ? [] : state.probes().values()) {
    const plan = pools.has(job) ? state.nodes.get(node)?.runtime.plan : undefined;
    if (plan?.pool === job) keys.set(`${placeOf(plan)} ${endpoint}`, key);
  }
  return (probe) => keys.get(`${placeOf(probe)} ${probe.endpoint}`);
};
