import { matchesAll } from '#lib/model/strings/word-filter.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { QueryRunner } from '#lib/query/service/query-runner.ts';

import { failingProbesAt, probeJobsAt } from '../failing-probes.ts';
import type { FailingProbes } from '../failing-probes.ts';
import { callsOver, infrastructureAt, partOf } from '../infrastructure.ts';
import type { Infrastructure, InfrastructurePart, Selected } from '../infrastructure.ts';
import type { Samples } from '../sources.ts';
import type { Workload } from '../workloads.ts';

/** For how long at least all readers share the current state. */
const SHARED_MS = 2000;
/** A large mesh is read again after this many times the time that it took. */
const PAUSE = 20;
/** Shorter than the deadline for calls between threads. */
const BOUNDS = { timeoutMs: 6000, signal: new AbortController().signal, isForPage: true };

/** What the infrastructure looks like, now or at a past time. */
export const createInfrastructure = (samples: Samples, runner: QueryRunner, clock: Clock) => {
  const readAt = (at: Ms): Promise<Infrastructure> =>
    runner.run(BOUNDS, (memory) => infrastructureAt(samples, at, memory));

  let shared: { readonly all: Promise<Infrastructure>; until: Ms } | null = null;
  const readNow = (): Promise<Infrastructure> => {
    const began = clock.mono();
    if (shared !== null && began < shared.until) return shared.all;
    const all = readAt(clock.wall());
    const next = { all, until: Number.POSITIVE_INFINITY };
    all.then(
      () => {
        const end = clock.mono();
        next.until = end + Math.max(SHARED_MS, PAUSE * (end - began));
      },
      () => {
        next.until = 0;
      },
    );
    shared = next;
    return all;
  };

  return {
    /** @param at null: now */
    failingProbes: (at: Ms | null): Promise<FailingProbes[]> =>
      runner.run(BOUNDS, (memory) => failingProbesAt(samples, at ?? clock.wall(), memory)),
    probeJobs: async (at: Ms | null): Promise<string[]> => probeJobsAt(samples, at ?? clock.wall()),
    /** The workloads whose id contains all words. */
    find: async (at: Ms | null, words: string, limit: number): Promise<Workload[]> => {
      const { workloads } = await (at === null ? readNow() : readAt(at));
      return workloads.filter(({ id }) => matchesAll(words, [id])).slice(0, limit);
    },
    /**
     * @param at null: now
     * @param limit the most elements of each list
     * @param rangeMs what the numbers of calls cover; null: five minutes
     */
    read: async (
      at: Ms | null,
      selected: Selected,
      limit: number,
      rangeMs: Ms | null = null,
    ): Promise<InfrastructurePart> => {
      const all = await (at === null ? readNow() : readAt(at));
      const part = partOf(all, selected, limit);
      if (part.calls.length === 0) return part;
      const calls = await runner.run(BOUNDS, (memory) =>
        rangeMs === null
          ? all.withDurations(part.calls)
          : callsOver(samples, part.calls, all.at, rangeMs, memory),
      );
      return { ...part, calls };
    },
  };
};

export type InfrastructureService = ReturnType<typeof createInfrastructure>;
