import 'server-only';

import type { Ms } from '#lib/model/time.ts';

import { currentResponse } from './server.ts';

/** Queue limit per client. Clients share the frames, so each frame is held in memory only once. */
const MAX_WAITING_BYTES = 1024 * 1024;
/** A client that reads nothing for this long is disconnected. Longer than the interval between pings. */
const STALLED_MS: Ms = 30_000;

/**
 * Server-sent events (WHATWG HTML, §9.2) to one client, with a bounded queue. Next takes one chunk at a time and
 * waits until Node has written it, so later chunks wait in our queue, which `desiredSize` measures. A chunk that
 * Node holds for a client that never reads isn't in that queue. The socket timeout covers this case: it restarts
 * with every byte the client reads.
 * @param left aborted when the client disconnects
 * @param onEnd called once, regardless of which side ends the stream
 */
export const openEventStream = (left: AbortSignal, onEnd: () => void) => {
  const connection = currentResponse();
  connection?.setTimeout(STALLED_MS, () => connection.destroy());
  let controller: ReadableStreamDefaultController<Uint8Array> | null = null;
  const end = (): void => {
    if (controller === null) return;
    const ending = controller;
    controller = null;
    left.removeEventListener('abort', end);
    try {
      ending.close();
    } catch {
      // already closed, because the client disconnected
    }
    onEnd();
  };
  const body = new ReadableStream<Uint8Array>(
    {
      start: (started) => {
        controller = started;
      },
      cancel: end,
    },
    new ByteLengthQueuingStrategy({ highWaterMark: MAX_WAITING_BYTES }),
  );
  left.addEventListener('abort', end, { once: true });
  // `left` stays silent if the request was garbage-collected before the client disconnected.
  connection?.once('close', end);
  if (left.aborted) end();
  return {
    response: new Response(body, {
      headers: {
        'content-type': 'text/event-stream; charset=utf-8',
        'cache-control': 'no-cache, no-transform',
        'x-accel-buffering': 'no',
      },
    }),
    /** Sends encoded frames. A client that is too slow is disconnected, and its browser then reconnects. */
    send: (frames: Uint8Array): void => {
      if (controller === null) return;
      if ((controller.desiredSize ?? 0) > 0) {
        controller.enqueue(frames);
        return;
      }
      connection?.destroy();
      end();
    },
    end,
  };
};

export type EventStream = ReturnType<typeof openEventStream>;
