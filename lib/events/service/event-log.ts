import { emptyProjection } from '#lib/events/projection.ts';
import type { Projection } from '#lib/events/projection.ts';
import type { Event, NewEvent } from '#lib/model/event.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';
import type { StorePeer } from '#lib/storage/store-peer.ts';

import { announceEvents } from './announcements.ts';
import { createEventProjector } from './projector.ts';
import type { Projector } from './projector.ts';

/** The event log with its current projection, for the thread that writes it. */
export const createEventLog = (store: () => Pick<Remote<StorePeer>, 'putCheckpoint'>) => {
  let projector: Projector | null = null;
  return {
    /** Rebuilds the projection. Until then, nothing can be written. */
    recover: async (reader: StateReader): Promise<void> => {
      const recovered = createEventProjector(reader);
      await recovered.recover();
      projector = recovered;
    },
    isRecovered: (): boolean => projector !== null,
    /** Empty until recovery. */
    projection: (): Projection => projector?.projection() ?? emptyProjection,
    lastEventId: (): string => projector?.lastEventId() ?? '0',
    anticipate: (events: readonly NewEvent[], isStored: Promise<boolean>): void =>
      projector?.anticipate(events, isStored),
    /**
     * @param write stores a change, and returns its events as they are in the log
     * @throws only if the change isn't stored
     */
    commit: async (write: () => Promise<readonly Event[]>): Promise<void> => {
      if (projector === null)
        throw Object.assign(new Error('storage is still loading'), { code: 'not-ready' });
      const stored = await write();
      if (stored.length > 0) announceEvents();
      try {
        const { checkpoint } = await projector.follow(stored);
        if (checkpoint !== null) await store().putCheckpoint(checkpoint);
      } catch (cause) {
        // The next change reads the events that this one missed, and a later checkpoint replaces this one.
        taskFailed('processing stored events', cause, { everyMs: 60_000 });
      }
    },
  };
};
