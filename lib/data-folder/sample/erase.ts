import path from 'node:path';

import { createHistoryReads } from '#lib/events/service/history.ts';
import { eraseStreams } from '#lib/logs/service/erase.ts';
import type { Event } from '#lib/model/event.ts';
import { SAMPLE_NAMESPACE } from '#lib/model/sample-cluster.ts';
import type { SampleRun } from '#lib/model/sample-cluster.ts';
import type { Ms } from '#lib/model/time.ts';
import { readerAt } from '#lib/storage/state/moving-reader.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';
import { eraseSpans } from '#lib/traces/service/erase.ts';
import { isOfSampleCluster } from '#lib/traces/span.ts';

import type { Databases } from '../databases.ts';
import { SampleHistory } from './history.ts';
import { SampleOwnership } from './ownership.ts';

const PAGE_EVENTS = 5000;
/** The sample sends spans before it is monitored, and its clocks can be set wrong. */
const SKEW_MS: Ms = 600_000;

async function* eventsSince(reader: StateReader, from: Ms): AsyncGenerator<Event> {
  const filter = { from, to: null, kinds: [], cluster: null, node: null };
  let cursor: string | null = null;
  do {
    const { events, next } = await reader.readEvents(filter, PAGE_EVENTS, cursor, 'oldest');
    yield* events;
    cursor = next;
  } while (cursor !== null);
}

/**
 * Removes the sample's events, incidents, alerts and series. It can be repeated after a failure.
 * @returns the names whose history stays, because the user's nodes or clusters had them at the same time
 */
export const eraseHistory = async (
  { places, state, samples }: Databases,
  runs: readonly SampleRun[],
  now: Ms,
): Promise<string[]> => {
  const reader = await readerAt(places.state);
  try {
    const from = Math.min(...runs.map((run) => run.from));
    const ownership = new SampleOwnership(runs, await createHistoryReads(reader).projectionAt(from - 1));
    for await (const event of eventsSince(reader, from)) ownership.follow(event);
    const history = new SampleHistory(ownership);
    for await (const event of eventsSince(reader, from)) history.follow(event);
    // Series first, since only the events tell which they are.
    for (const tomb of [...ownership.series(), ...history.alertSeries()])
      samples.bury({ ...tomb, to: Math.min(tomb.to, now) }, now);
    const { firing = [], pending = [] } = Object.groupBy(
      (await reader.alerts()).filter(({ id }) => history.hasAlert(id)),
      (alert) => alert.state,
    );
    await state.erase({
      eventIds: history.eventIds(),
      from,
      rewrite: (projection, at) => ({
        ...ownership.without(projection, at),
        incidents: (projection.incidents ?? []).filter(({ id }) => !history.hasIncident(id)),
      }),
      change: {
        alerts: {
          // Whoever was paged must still hear of the end.
          put: firing.map((alert) => ({ ...alert, state: 'resolved', resolvedAt: now })),
          remove: pending.map(({ id }) => id),
        },
      },
    });
    return ownership.shared();
  } finally {
    await reader.close();
  }
};

/** Removes the sample's spans and log lines from a data folder. */
export const eraseTelemetry = async (folder: string, runs: readonly SampleRun[]): Promise<void> => {
  await eraseSpans(path.join(folder, 'traces'), {
    overlaps: (from, to) => runs.some((run) => from <= run.to + SKEW_MS && to >= run.from - SKEW_MS),
    includes: isOfSampleCluster,
  });
  await eraseStreams(path.join(folder, 'logs'), (labels) => labels.service_namespace === SAMPLE_NAMESPACE);
};
