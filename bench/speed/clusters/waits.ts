import { setTimeout as sleep } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';

const ALL_SERIES = `match[]=${encodeURIComponent('{__name__=~"quorate_.+"}')}`;
/** The largest responses in a fleet that has an incident. */
export const LARGE_REQUESTS = [
  '/api/v1/openapi.yaml',
  '/api/v1/status/config',
  '/api/clusters',
  '/api/search',
  '/api/events?limit=10000',
  '/api/timeline',
  '/api/incidents/1',
  `/api/v1/series?${ALL_SERIES}`,
];
const PROBE_MS = 20;

/** The longest time that a trivial request takes while another one is served. */
export const longestWaitBeside = async (url: string, path: string): Promise<Ms> => {
  const large = { isDone: false };
  const served = fetch(`${url}${path}`)
    .then(async (response) => {
      if (!response.ok) throw new Error(`${path}: ${response.status}`);
      await response.arrayBuffer();
    })
    .finally(() => (large.isDone = true));
  const probe = async (): Promise<Ms> => {
    let longest = 0;
    for (; !large.isDone; await sleep(PROBE_MS)) {
      const began = performance.now();
      await (await fetch(`${url}/api/v1/status/buildinfo`)).arrayBuffer();
      longest = Math.max(longest, performance.now() - began);
    }
    return longest;
  };
  return (await Promise.all([probe(), served]))[0];
};
