import { createSamples } from '#lib/metrics/service/samples.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import { runSync } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

export interface PastEvent extends EventDraft {
  readonly at: Ms;
  readonly actor?: string;
}

/** What a monitor has stored in its data folder. */
export interface History {
  /** In the order in which they were committed. */
  readonly events: readonly PastEvent[];
  readonly samples?: readonly SeriesBatch[];
  readonly change?: StateChange;
}

/** Writes a history to a data folder that no engine uses yet. */
export const writeHistory = async (folder: string, { events, samples = [], change = {} }: History): Promise<void> => {
  const state = await openStateWriter(folder);
  await state.appendEvents(
    events.map((event, i) => ({ actor: null, ...event, key: `past-${i + 1}`, monitor: 'past' })),
  );
  await state.commit(change);
  await state.close();
  const writer = openSampleWriter(folder);
  const store = createSamples(() => samples.at(-1)?.at ?? 0);
  runSync(store.open(folder));
  const appender = store.appender();
  for (const batch of samples) appender.append(batch);
  await store.commit({
    journal: async (record) => writer.journal(record),
    seal: (block) => writer.seal(block),
    end: async (refs, at) => writer.end(refs, at),
  });
  store.close();
  writer.close();
};
