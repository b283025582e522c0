import { once } from 'node:events';
import { get } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

/** A process that loads Quorate until its parent asks for the counts. It doesn't unpack responses, to save CPU. */
export interface Load {
  /** Each is requested again as soon as it is answered. */
  readonly queries: readonly string[];
  readonly readers: number;
  /** What each reader holds open. */
  readonly stream: string;
  /** Each reader requests one of these a second. */
  readonly polled: readonly string[];
}

export interface Counts {
  queries: number;
  polls: number;
  readonly failures: string[];
}

const POLL_MS = 1000;
const counts: Counts = { queries: 0, polls: 0, failures: [] };

const read = async (url: string): Promise<void> => {
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      get(url, { headers: { 'accept-encoding': 'gzip' } }, resolve).on('error', reject);
    });
    if (response.statusCode !== 200) counts.failures.push(`${url}: ${response.statusCode}`);
    await once(response.resume(), 'end');
  } catch (cause) {
    counts.failures.push(`${url}: ${String(cause)}`);
  }
};

const query = async (url: string): Promise<never> => {
  for (;;) {
    await read(url);
    counts.queries += 1;
  }
};

const watch = async ({ stream, polled, readers }: Load, reader: number): Promise<never> => {
  await sleep((reader * POLL_MS) / readers);
  void read(stream);
  for (let turn = reader; ; turn += 1) {
    void read(polled[turn % polled.length] ?? '').then(() => (counts.polls += 1));
    await sleep(POLL_MS);
  }
};

const [load] = (await once(process, 'message')) as [Load]; // from the parent
for (const url of load.queries) void query(url);
for (let reader = 0; reader < load.readers; reader += 1) void watch(load, reader);
process.on('message', () => process.send?.(counts));
process.on('disconnect', () => process.exit());
