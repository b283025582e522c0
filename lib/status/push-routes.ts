import { route } from '#lib/http/route.ts';
import { PushesSchema } from '#lib/ingest/api/schema.ts';

import { live } from './services.ts';

export const pushStatusRoutes = [
  route('get /api/pushes', {
    summary:
      'How many spans and log lines applications have sent, what wasn’t stored, and who else gets them',
    answer: PushesSchema,
    handle: async () => {
      const { push, traces, logs } = live();
      const [counts, listeners, destinations, storedTraces, storedLogs] = await Promise.all([
        push.counts(),
        push.listeners(),
        push.destinations(),
        traces.storage(),
        logs.storage(),
      ]);
      return {
        listeners,
        destinations: [...destinations],
        sampledOut: storedTraces.sampledOut,
        damages: [...storedTraces.damages, ...storedLogs.damages],
        formats: counts.map(({ format, accepted, lost }) => ({
          format,
          accepted,
          lost: lost.map(([reason, count]) => ({ reason, count })),
        })),
      };
    },
  }),
];
