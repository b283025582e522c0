import 'server-only';

import { lengthOf, partsOf } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import { readPush } from '#lib/runtime/push-bodies.ts';
import { refusalOf } from '#lib/runtime/push-body.ts';
import { PUSH_PATHS } from '#lib/runtime/push-route.ts';

import { live } from './services.ts';

/** Receive spans and log lines. Thread `telemetry` does it, with the same routes as on its own ports. */
export const pushRoutes = PUSH_PATHS.map((path) =>
  route(`post ${path}`, {
    summary: 'Receives spans or log lines from applications',
    access: 'ingest',
    answer: 'application/',
    handle: async ({ request }) => {
      try {
        const sent = Object.fromEntries(request.headers);
        const { status, headers, body } = await readPush(
          partsOf(request),
          lengthOf(request.headers),
          (received) => live().push.receive({ path, headers: sent, body: received }, request.signal),
        );
        return new Response(body instanceof Uint8Array ? new Uint8Array(body) : body, { status, headers });
      } catch (cause) {
        const { status, headers, message } = refusalOf(cause);
        return new Response(message, { status, headers });
      }
    },
  }),
);
