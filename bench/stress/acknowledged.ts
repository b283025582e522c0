import { mkdtemp, rm } from 'node:fs/promises';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { compressSync } from 'snappy';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { Random } from '#bench/harness/random.ts';
import { eventually } from '#bench/harness/wait.ts';
import { encodeWriteRequest } from '#lib/metrics/remote-write/encode-request.ts';

/**
 * Writes 50,000 samples per second, kills Quorate again and again, and compares every sample that was acknowledged with
 * what is stored at the end: `npm run prove -- acknowledged [KILLS]`.
 */
const KILLS = Number(process.argv[2] ?? 100);
const GROUPS = 100;
const SERIES = 500;
const PERIOD_MS = 1000;
const CONNECTIONS = 8;
const READY_GOAL_MS = 2000;

const random = new Random(Date.now());
const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** The value of a series at a time, so that nothing needs to be remembered but the time. */
const valueOf = (group: number, series: number, at: number): number =>
  (Math.imul(at % 1_000_003, 31 * group + series + 1) >>> 0) / (series % 4 === 0 ? 100 : 1);

const bodyOf = (group: number, at: number): Buffer =>
  compressSync(
    Buffer.from(
      encodeWriteRequest(
        Array.from({ length: SERIES }, (_, series) => ({
          labels: { __name__: 'load', group: String(group), series: String(series) },
          samples: [{ at, value: valueOf(group, series, at), stale: false }],
        })),
        [],
        1,
      ),
    ),
  );

/** Resolves when the samples are acknowledged. */
const write = (agent: Agent, url: string, body: Buffer): Promise<void> =>
  new Promise((resolve, reject) => {
    const headers = { 'content-type': 'application/x-protobuf', 'content-encoding': 'snappy' };
    const sent = request(`${url}/api/v1/write`, { method: 'POST', agent, headers }, (response) => {
      response.resume().on('end', () => {
        if (response.statusCode === 204) resolve();
        else reject(new Error(`status ${response.statusCode}`));
      });
    });
    sent.on('error', reject);
    sent.end(body);
  });

/** The acknowledged times of each group. */
const acknowledged = Array.from({ length: GROUPS }, (): number[] => []);

/** Writes each group once a second, until the server is killed. */
const writeUntil = async (url: string, isOver: () => boolean): Promise<void> => {
  const agent = new Agent({ keepAlive: true, maxSockets: CONNECTIONS });
  const began = Date.now();
  let next = 0;
  const connection = async (): Promise<void> => {
    while (!isOver()) {
      const number = next;
      next += 1;
      await pause(Math.max(0, began + (number * PERIOD_MS) / GROUPS - Date.now()));
      const [group, at] = [number % GROUPS, Date.now()];
      try {
        await write(agent, url, bodyOf(group, at));
        acknowledged[group]?.push(at);
      } catch (cause) {
        if (!isOver()) throw cause;
      }
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, connection));
  agent.destroy();
};

interface Matrix {
  readonly warnings?: readonly string[];
  readonly data: {
    readonly result: readonly {
      readonly metric: { readonly series: string };
      readonly values: readonly (readonly [number, string])[];
    }[];
  };
}

/** Compares the acknowledged samples of a group. Samples that were stored without an acknowledgement are compared, too. */
const compare = async (product: Product, group: number): Promise<{ lost: number; wrong: number }> => {
  const times = acknowledged[group] ?? [];
  const [first, last] = [times[0], times.at(-1)];
  if (first === undefined || last === undefined) return { lost: 0, wrong: 0 };
  const range = `${Math.ceil((last - first) / 1000) + 10}s`;
  const query = `query=load{group="${group}"}[${range}]&time=${last / 1000 + 5}`;
  const { data, warnings = [] } = await product.get<Matrix>(`/api/v1/query?${query.replaceAll('"', '%22')}`);
  if (warnings.length > 0) console.error(warnings.join('\n'));
  let [found, wrong] = [0, 0];
  const expected = new Set(times);
  for (const { metric, values } of data.result)
    for (const [seconds, value] of values) {
      const at = Math.round(seconds * 1000);
      if (Number(value) !== valueOf(group, Number(metric.series), at)) wrong += 1;
      else if (expected.has(at)) found += 1;
    }
  return { lost: times.length * SERIES - found, wrong };
};

const dataDir = await mkdtemp(path.join(tmpdir(), 'quorate-acknowledged-'));
const options = { dataDir, port: await freePort() };
const readyMs: number[] = [];
let [lost, wrong] = [0, 0];
let product = await startProduct(options);
try {
  for (let kill = 1; kill <= KILLS; kill += 1) {
    let isOver = false;
    const writing = writeUntil(product.url, () => isOver);
    await pause(500 + random.below(2000));
    isOver = true;
    await product.stop('SIGKILL');
    await writing;
    const began = performance.now();
    product = await startProduct(options);
    readyMs.push(performance.now() - began);
    const one = await compare(product, random.below(GROUPS));
    lost += one.lost;
    wrong += one.wrong;
    if (kill % 10 === 0) console.error(`${kill} kills, ${lost} lost, ${wrong} wrong`);
  }
  for (let group = 0; group < GROUPS; group += 1) {
    const found = await eventually(`group ${group} can be read`, () => compare(product, group));
    lost += found.lost;
    wrong += found.wrong;
  }
} finally {
  await product.stop();
  await rm(dataDir, { recursive: true, force: true });
}
const samples = acknowledged.reduce((sum, times) => sum + times.length * SERIES, 0);
const sorted = readyMs.toSorted((a, b) => a - b);
const slowest = sorted.at(-1) ?? 0;
console.log(`${KILLS} kills while ${(GROUPS * SERIES * 1000) / PERIOD_MS} samples per second were written
${samples} acknowledged samples: ${lost} lost, ${wrong} wrong values
ready after ${Math.round(sorted[KILLS >> 1] ?? 0)} ms (median), ${Math.round(slowest)} ms at most`);
process.exitCode = lost === 0 && wrong === 0 && slowest <= READY_GOAL_MS ? 0 : 1;
