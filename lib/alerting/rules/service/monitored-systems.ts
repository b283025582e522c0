import type { Projection } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';

/** The systems of all monitored clusters, which may have rules of their own. */
export const monitoredSystems = ({ clusters }: Pick<Projection, 'clusters'>): ReadonlySet<string> =>
  new Set([...clusters.values()].map(({ system }) => system));

export interface SystemFollowerOptions {
  readonly projection: () => Pick<Projection, 'clusters'>;
  /** Loads the rules again. */
  readonly regroup: () => Promise<void>;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
}

const CHECK_MS = 1000;

/** Brings the rules of a system into effect when it is first monitored, and removes them with its last cluster. */
export const followSystems = async (
  { projection, regroup, pause }: SystemFollowerOptions,
  signal: AbortSignal,
): Promise<void> => {
  let known: ReadonlySet<string> = new Set();
  while (!signal.aborted) {
    const systems = monitoredSystems(projection());
    if (systems.symmetricDifference(known).size > 0) {
      known = systems;
      await regroup();
    }
    await pause(CHECK_MS, signal);
  }
};
