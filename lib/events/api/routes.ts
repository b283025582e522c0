import { count, instant } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';

import { EVENTS_QUERY, readEventDensity, readEvents, SIX_HOURS_MS } from './read-events.ts';
import { EventDensitySchema, EventsSchema } from './schema.ts';

export const eventRoutes = [
  route('get /api/events', {
    summary: 'What happened, newest first',
    isByCluster: true,
    query: EVENTS_QUERY,
    answer: EventsSchema,
    handle: ({ query, lang }) => readEvents({ ...query, lang }),
  }),
  route('get /api/events/density', {
    summary: 'How many events fell into each step of a range, by severity',
    query: {
      from: instant('from this instant; absent: six hours before the end'),
      to: instant('before this instant; absent: now'),
      buckets: count(60, 1000, 'how many equal steps, at most 1,000; absent: 60'),
    },
    answer: EventDensitySchema,
    handle: ({ query: { from, to, buckets } }) => {
      const end = to ?? Date.now();
      return readEventDensity(from ?? end - SIX_HOURS_MS, end, buckets);
    },
  }),
];
