import { EVENT_KINDS } from '#lib/model/event.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

const HOUR_MS = 3_600_000;
const [NODE, CLUSTER] = ['node-3-7', 'fleet-3'];
const MOST_KINDS = EVENT_KINDS.filter((kind) => !kind.startsWith('notification.')).join();

const iso = (at: Ms): string => new Date(at).toISOString();

/** What is measured. A page is its HTML and the reads of stored data that it makes in the browser. */
export const requestsAt = (now: Ms): Record<string, readonly string[]> => {
  const shown = `from=${iso(now - 6 * HOUR_MS)}&to=${iso(now)}`;
  const earlier = iso(now - 12 * HOUR_MS);
  const range = (ms: Ms): string => `start=${iso(now - ms)}&end=${iso(now)}`;
  const chart = (ms: Ms, window: string): string =>
    `/api/v1/query_range?query=sum(rate(work_7_total[${window}]))&${range(ms)}&step=${ms / 360_000}`;
  return {
    Overview: [
      '/',
      '/api/alerts?limit=1',
      '/api/incidents?limit=50',
      `/api/events?limit=200&kind=${MOST_KINDS}`,
      `/api/events?limit=200&kind=leader.elected,deploy,annotation&${shown}`,
      `/api/events/density?${shown}`,
      `/api/timeline?kinds=state,alert&merge=worst&${shown}`,
      `/api/timeline?kinds=level&${shown}`,
    ],
    'A node’s page with its uptime': [
      `/nodes/${NODE}`,
      `/api/nodes/${NODE}`,
      `/api/nodes/${NODE}/profile`,
      `/api/nodes/${NODE}/uptime`,
      `/api/events?limit=200&node=${NODE}`,
      `/api/timeline?kinds=state&node=${NODE}&${shown}`,
    ],
    'A cluster’s events': [`/api/events?limit=200&cluster=${CLUSTER}&kind=${MOST_KINDS}`],
    'A cluster’s uptime': [`/api/clusters/${CLUSTER}/uptime`],
    'Nodes and events 12 hours ago': [
      `/api/nodes?at=${earlier}`,
      `/api/events?to=${earlier}`,
      `/api/events?from=${earlier}&order=oldest&kind=node.down,node.up`,
    ],
    'Label lists of an hour': [
      `/api/v1/labels?${range(HOUR_MS)}`,
      `/api/v1/label/instance/values?${range(HOUR_MS)}`,
    ],
    'Label lists of all time': [
      '/api/v1/labels',
      '/api/v1/label/__name__/values',
      '/api/v1/label/job/values',
    ],
    'Chart of an hour': [chart(HOUR_MS, '5m')],
    'Chart of 30 days': [chart(30 * DAY_MS, '2h')],
    'Chart of a year': [chart(365 * DAY_MS, '1d')],
  };
};
