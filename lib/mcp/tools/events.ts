import { z } from 'zod';

import type { EventsDto } from '#lib/events/api/schema.ts';
import { EVENT_KINDS } from '#lib/model/event.ts';
import { clusterHref, nodeHref } from '#lib/model/hrefs.ts';

import { CLUSTER, limit, NAME, time } from './arguments.ts';
import { eventRow } from './rows.ts';
import { tool } from './tool.ts';

const pageOf = (cluster: string | null, node: string | undefined): string => {
  if (node !== undefined) return nodeHref(node);
  return cluster === null ? '/' : clusterHref(cluster);
};

export const eventsTool = tool({
  name: 'list_events',
  title: 'Events',
  description:
    'What happened, newest first: failures, elections, changes of members, alerts and settings. For older events, repeat with "to".',
  input: {
    cluster: CLUSTER,
    node: NAME.optional().describe('The id of a node.'),
    kinds: z.array(z.enum(EVENT_KINDS)).min(1).optional().describe('Absent: all.'),
    from: time('The earliest time.'),
    to: time('The latest time. Absent: now.'),
    limit: limit(20),
  },
  run: async ({ kinds, ...filter }, caller) => {
    const cluster = filter.cluster ?? caller.cluster;
    const parameters = { ...filter, cluster, kind: kinds?.join(',') };
    const { events, next } = await caller.read<EventsDto>('/api/events', parameters);
    return {
      data: { url: caller.link(pageOf(cluster, filter.node)), events: events.map(eventRow) },
      hasMore: { events: next !== null },
    };
  },
});
