import type { Event, NewEvent } from '#lib/model/event.ts';
import { apply, liveProjection } from '#lib/events/reduce.ts';
import { projectionFromJson, projectionToJson } from '#lib/events/projection.ts';
import type { Projection } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';
import { latestPlausibleTime } from '#lib/runtime/trusted-time.ts';
import type { Checkpoint, StateReader } from '#lib/storage/state/state-store.ts';

const CHECKPOINT_EVENTS = 500;
const READ_EVENTS = 5000;
/** More than can be in flight at once. */
const MISSED_EVENTS = 100_000;

/** The current projection of the event log. */
export const createEventProjector = (reader: Pick<StateReader, 'checkpointBefore' | 'eventsAfter'>) => {
  let projection = liveProjection();
  let lastId = '0';
  let lastAt: Ms = 0;
  let sinceCheckpoint = 0;
  /** The keys of events that are applied, but not stored yet. */
  const anticipated = new Set<string>();

  return {
    /** Rebuilds the current projection from the store. */
    recover: async (): Promise<Projection> => {
      const checkpoint = await reader.checkpointBefore(Number.MAX_SAFE_INTEGER);
      projection =
        checkpoint === null ? liveProjection() : liveProjection(projectionFromJson(checkpoint.projection));
      lastId = checkpoint?.eventId ?? '0';
      lastAt = checkpoint?.at ?? 0;
      for (;;) {
        const events = await reader.eventsAfter(lastId, READ_EVENTS);
        for (const event of events) {
          apply(projection, event);
          lastAt = Math.max(lastAt, event.at);
        }
        lastId = events.at(-1)?.id ?? lastId;
        sinceCheckpoint += events.length;
        if (events.length < READ_EVENTS) return projection;
      }
    },
    projection: (): Projection => projection,
    lastEventId: (): string => lastId,
    /**
     * Applies events that wait for a failing disk, so that alerts and incidents stay current.
     * @param isStored resolves after `follow` had them, or with false if they will never be stored
     */
    anticipate: (events: readonly NewEvent[], isStored: Promise<boolean>): void => {
      const fresh = events.filter(({ key }) => !anticipated.has(key));
      for (const event of fresh) {
        anticipated.add(event.key);
        apply(projection, event);
      }
      void isStored.then((isSo) => {
        for (const { key } of fresh) anticipated.delete(key);
        if (!isSo) sinceCheckpoint = Number.POSITIVE_INFINITY; // only a checkpoint can keep their effect
      });
    },
    /**
     * Applies stored events. Events whose acknowledgment was lost or late are read from the log, so that the
     * projection in memory always matches it.
     * @returns the events that weren't applied before, in order, and a checkpoint if one is due
     */
    follow: async (
      stored: readonly Event[],
    ): Promise<{ readonly events: readonly Event[]; readonly checkpoint: Checkpoint | null }> => {
      const isNew = ({ id }: Event): boolean => BigInt(id) > BigInt(lastId);
      const first = stored.find(isNew);
      const hasGap = first !== undefined && BigInt(first.id) > BigInt(lastId) + 1n;
      const candidates = hasGap ? await reader.eventsAfter(lastId, MISSED_EVENTS) : stored;
      const events = candidates.filter(isNew);
      for (const event of events) {
        if (!anticipated.delete(event.key)) apply(projection, event);
        lastId = event.id;
        lastAt = Math.max(lastAt, event.at);
      }
      sinceCheckpoint += events.length;
      // A checkpoint has every node and alert. With very many, it would cost more than the events that it saves reading.
      if (
        anticipated.size > 0 ||
        sinceCheckpoint < Math.max(CHECKPOINT_EVENTS, projection.alerts.size / 5 + projection.nodes.size / 2)
      )
        return { events, checkpoint: null };
      sinceCheckpoint = 0;
      // Events are deleted up to a checkpoint, so one event with a wrong year would keep all later ones until then.
      lastAt = Math.min(lastAt, latestPlausibleTime(Date.now()));
      return {
        events,
        checkpoint: { eventId: lastId, at: lastAt, projection: projectionToJson(projection) },
      };
    },
  };
};

export type Projector = ReturnType<typeof createEventProjector>;
