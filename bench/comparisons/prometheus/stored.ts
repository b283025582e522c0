import { z } from 'zod';

import { INTERVAL_SECONDS, OF_FLEET } from './fleet.ts';
import type { Peer } from './peers.ts';

const sample = z.tuple([z.number(), z.string().transform(Number)]);
const answer = z.object({
  data: z.object({
    result: z.array(z.object({ value: sample.optional(), values: z.array(sample).default([]) })),
  }),
});

const resultOf = async ({ url }: Peer, query: string, atSeconds: number) => {
  const response = await fetch(
    `${url}/api/v1/query?${new URLSearchParams({ query, time: String(atSeconds) })}`,
    {
      headers: { connection: 'close' },
    },
  );
  if (!response.ok) throw new Error(`${query}: ${response.status} ${await response.text()}`);
  return answer.parse(await response.json()).data.result;
};

/** The value of a query with one result; 0 if it has none. */
export const valueOf = async (peer: Peer, query: string, atSeconds = Date.now() / 1000): Promise<number> =>
  (await resultOf(peer, query, atSeconds))[0]?.value?.[1] ?? 0;

/** How many scrapes failed or were skipped between two times, in whole seconds, by the stored samples of `up`. */
export const missedScrapes = async (
  peer: Peer,
  targets: number,
  from: number,
  to: number,
): Promise<number> => {
  const series = await resultOf(peer, `up${OF_FLEET}[${to - from}s]`, to);
  let missed = (targets - series.length) * Math.floor((to - from) / INTERVAL_SECONDS);
  for (const { values } of series) {
    let before = from;
    for (const at of [...values.filter(([, up]) => up === 1).map(([at]) => at), to]) {
      missed += Math.max(0, Math.round((at - before) / INTERVAL_SECONDS) - 1);
      before = at;
    }
  }
  return missed;
};
