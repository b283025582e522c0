import 'server-only';

import { eventDto } from '#lib/events/api/dto.ts';
import { onNewEvents } from '#lib/events/service/announcements.ts';
import { openEventStream } from '#lib/http/event-stream.ts';
import type { EventStream } from '#lib/http/event-stream.ts';
import { principal } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Ms } from '#lib/model/time.ts';
import { pause } from '#lib/runtime/clock.ts';

import { createFrames, parseScope } from './frames.ts';
import type { StatusServices } from './services.ts';

const FRAME_MS: Ms = 250;
/** Without events only numbers change, and those are published once a second. */
const CALM_FRAME_MS: Ms = 1000;
const AFTER_EVENT_MS: Ms = 5000;
/** A new client gets its snapshot at once, unless frames would then take more than a third of the time. */
const REST_PER_FRAME = 2;
const PING_MS: Ms = 15_000;
const REPLAY_LIMIT = 1000;

/** A client of a feed. */
interface Subscriber {
  readonly stream: Pick<EventStream, 'send'>;
  /** The ID of the last event it received; null: the newest, once the store is open. */
  lastEventId: string | null;
  hasSnapshot: boolean;
}

const encoder = new TextEncoder();

/** The frames of one scope in one language, created once for all subscribers. */
const createFeed = (engine: StatusServices, scope: string, lang: Lang, onEnd: () => void) => {
  const subscribers = new Set<Subscriber>();
  const parsed = parseScope(scope);
  const nextFrames = createFrames(engine, parsed, lang);
  let joined = Promise.withResolvers<void>();
  const send = (to: Iterable<Subscriber>, text: string): void => {
    const bytes = encoder.encode(text);
    for (const { stream } of to) stream.send(bytes);
  };

  /** Subscribers with the same last event share each read. Resuming subscribers catch up with the others. */
  const sendEvents = async (ready: readonly Subscriber[]): Promise<void> => {
    for (const [lastEventId, group] of Map.groupBy(ready, (subscriber) => subscriber.lastEventId)) {
      if (lastEventId === null) {
        const newest = await engine.history.lastEventId();
        for (const subscriber of group) subscriber.lastEventId = newest;
        send(group, `id: ${newest}\n\n`);
        continue;
      }
      const events = await engine.history.eventsAfter(lastEventId, REPLAY_LIMIT);
      const last = events.at(-1);
      if (last === undefined) continue;
      const data = JSON.stringify(events.map((event) => eventDto(event, lang)));
      send(group, `id: ${last.id}\nevent: events\ndata: ${data}\n\n`);
      for (const subscriber of group) subscriber.lastEventId = last.id;
    }
  };

  const sendFrames = async (ready: readonly Subscriber[]): Promise<void> => {
    const joining = [...subscribers].filter(({ hasSnapshot }) => !hasSnapshot);
    const { delta, snapshot } = await nextFrames(joining.length > 0);
    if (delta !== null && ready.length > 0) send(ready, `event: delta\ndata: ${JSON.stringify(delta)}\n\n`);
    if (snapshot === null) return;
    const data = JSON.stringify(snapshot);
    send(joining, `event: snapshot\ndata: ${data}\n\n`);
    for (const subscriber of joining) {
      if (subscriber.lastEventId !== null) send([subscriber], `id: ${subscriber.lastEventId}\n\n`);
      subscriber.hasSnapshot = true;
    }
  };

  return {
    add: (subscriber: Subscriber): void => {
      subscribers.add(subscriber);
      joined.resolve();
    },
    remove: (subscriber: Subscriber): void => void subscribers.delete(subscriber),
    /** Resolves when the last client has unsubscribed or the process starts to shut down. */
    run: async (): Promise<void> => {
      let pingAt = performance.now() + PING_MS;
      let eventAt = performance.now();
      let frameAt = -Infinity;
      const stopListening = onNewEvents(() => (eventAt = performance.now()));
      while (subscribers.size > 0 && !engine.stopping.aborted) {
        joined = Promise.withResolvers();
        const ready = [...subscribers].filter(({ hasSnapshot }) => hasSnapshot);
        const now = performance.now();
        const isUrgent = ready.length < subscribers.size || now - eventAt < AFTER_EVENT_MS;
        if (isUrgent || now - frameAt >= (parsed.node === null ? CALM_FRAME_MS : 0)) {
          frameAt = now;
          // A thread that is restarting responds again soon. The status frame reports its state.
          await sendEvents(ready).catch(() => undefined);
          await sendFrames(ready).catch(() => undefined);
        }
        if (performance.now() >= pingAt) {
          pingAt = performance.now() + PING_MS;
          send(subscribers, ': still here\n\n');
        }
        const restMs = Math.min(FRAME_MS, REST_PER_FRAME * (performance.now() - now));
        const rested = pause(restMs, engine.stopping).then(() => joined.promise);
        await Promise.race([pause(FRAME_MS, engine.stopping), rested]);
      }
      stopListening();
      onEnd();
    },
  };
};

type Feed = ReturnType<typeof createFeed>;

const feeds = new Map<string, Feed>();

/** @returns a function that unsubscribes the client */
const subscribe = (
  engine: StatusServices,
  scope: string,
  lang: Lang,
  subscriber: Subscriber,
): (() => void) => {
  const key = `${lang} ${scope}`;
  const running = feeds.get(key);
  const feed = running ?? createFeed(engine, scope, lang, () => feeds.delete(key));
  feed.add(subscriber);
  if (running === undefined) {
    feeds.set(key, feed);
    void feed.run();
  }
  return () => feed.remove(subscriber);
};

/** Roughly the number of concurrent users, because a browser shares one stream between its tabs. */
const MAX_STREAMS = 200;
/** The rest is kept for people who are logged in. */
const MAX_FOR_ANONYMOUS = 150;
let openStreams = 0;

/** The newest event; null while the store is loading. */
const newestEventId = async (engine: StatusServices): Promise<string | null> => {
  try {
    const { ready, lastEventId } = await engine.data.status();
    return ready ? lastEventId : null;
  } catch {
    return null;
  }
};

/**
 * The live stream: a `snapshot`, the committed events after `lastEventId`, then deltas at most four times a second
 * and when another client joins, with a comment every 15 s. Ends when the client disconnects or the process starts to shut down, so that it never
 * delays a shutdown.
 * @param left aborted when the client disconnects
 * @throws Problem `too-many-streams` or `too-many-requests`
 */
export const liveStream = async (
  engine: StatusServices,
  scope: string,
  lang: Lang,
  lastEventId: string | null,
  left: AbortSignal,
): Promise<Response> => {
  // Read before the snapshot is taken, so that no event is lost in between.
  const resumeAfter =
    lastEventId !== null && /^\d+$/.test(lastEventId) ? lastEventId : await newestEventId(engine);
  if (principal().kind === 'anonymous' && openStreams >= MAX_FOR_ANONYMOUS)
    throw new Problem(
      'too-many-requests',
      `${MAX_FOR_ANONYMOUS} live streams are open; log in, or try again later`,
    );
  if (openStreams >= MAX_STREAMS)
    throw new Problem(
      'too-many-streams',
      `${MAX_STREAMS} live streams are open, and there can be no more; try again in a few seconds`,
    );
  openStreams += 1;
  let unsubscribe = (): void => undefined;
  const stream = openEventStream(AbortSignal.any([left, engine.stopping]), () => {
    openStreams -= 1;
    unsubscribe();
  });
  stream.send(encoder.encode('retry: 1000\n\n'));
  unsubscribe = subscribe(engine, scope, lang, { stream, lastEventId: resumeAfter, hasSnapshot: false });
  return stream.response;
};
