import type { Samples } from '#lib/metrics/service/samples.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

import type { SampleStorePeer } from '../storage/store-peer.ts';

/** Changes to stored samples. */
export interface AdminService {
  /** Deletes the samples in `[from, to]` of all series that match a selector. Later samples of these series are kept. */
  deleteSeries(selectors: readonly (readonly Matcher[])[], from: Ms, to: Ms): Promise<void>;
  /** Removes deleted samples from the disk. */
  cleanTombstones(signal: AbortSignal): Promise<void>;
  /** Copies the data folder. @returns the name of the copy in its folder `snapshots` */
  snapshot(skipHead: boolean, signal: AbortSignal): Promise<string>;
}

interface AdminOptions {
  readonly clock: Clock;
  readonly samples: Pick<Samples, 'memoryFrom'>;
  readonly store: () => Pick<SampleStorePeer, 'bury' | 'clean' | 'snapshot'>;
  /** Writes all samples to disk. */
  readonly commitSamples: () => Promise<void>;
}

export const createAdmin = ({ clock, samples, store, commitSamples }: AdminOptions): AdminService => ({
  deleteSeries: async (selectors, from, to) => {
    const until = Math.min(to, clock.wall());
    for (const matchers of selectors) await store().bury({ matchers, from, to: until });
  },
  cleanTombstones: async (signal) => {
    // What is written while this runs isn't cleaned, so its oldest time is read before.
    await store().clean(samples.memoryFrom ?? clock.wall(), signal);
  },
  snapshot: async (skipHead, signal) => {
    if (!skipHead) await commitSamples();
    return store().snapshot(skipHead, signal);
  },
});
