import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';
import type { Ms } from '#lib/model/time.ts';

import type { NodeRegistry } from './node-registry.ts';

/** Older readings are ignored. */
const RECENT_MS = 60_000;

/** What exporters last measured on the machines of the nodes. */
export const createMachineReadings = ({ onHost }: Pick<NodeRegistry, 'onHost'>) => {
  let readAt: Ms = 0;
  let byHost: ReadonlyMap<string, MachineReading> = new Map();
  /** A machine that is down keeps its name. */
  let nodenames: ReadonlyMap<string, string> = new Map();
  return {
    nodenames: (): ReadonlyMap<string, string> => nodenames,
    /** Replaces all previous readings, and tells each node when its machine booted. */
    take: (machines: readonly MachineReading[], at: Ms): void => {
      readAt = at;
      byHost = new Map(machines.map((machine) => [machine.host, machine]));
      const renamed = machines.flatMap(({ host, nodename }) =>
        nodename === undefined || nodename === nodenames.get(host) ? [] : [[host, nodename] as const],
      );
      if (renamed.length > 0)
        nodenames = new Map([
          ...[...nodenames].filter(([host]) => byHost.has(host) || [...onHost(host)].length > 0),
          ...renamed,
        ]);
      for (const { host, uptimeMs } of byHost.values())
        if (uptimeMs !== null) for (const { vitals } of onHost(host)) vitals.booted(at - uptimeMs);
    },
    /** The latest reading of a host; undefined: no recent one. */
    of: (host: string, at: Ms): MachineReading | undefined =>
      at - readAt <= RECENT_MS ? byHost.get(host) : undefined,
  };
};
