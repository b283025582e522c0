import { Agent, createServer, request } from 'node:http';

import { eventually, freePort } from '../../e2e/product.ts';
import { cpuOf, median, serveTargets, shown, startPrometheus, startQuorate } from './peers.ts';
import type { Peer } from './peers.ts';

const TARGETS = 50;
const SERIES = 1000;
const INTERVAL_S = 1;
const ROUNDS = 3;
/** How many times all series are sent in a round, and before the first one. Together, they fill a block. */
const SCRAPES = 20;
const CONNECTIONS = 8;
const SAMPLES = 500;
const BODIES = (TARGETS * SERIES * SCRAPES) / SAMPLES;

/** The remote-write requests of a Prometheus that scrapes the sample targets, one after the other. */
const capture = async (count: number): Promise<Buffer[]> => {
  const bodies: Buffer[] = [];
  const receiver = createServer((incoming, response) => {
    const chunks: Buffer[] = [];
    incoming.on('data', (chunk: Buffer) => chunks.push(chunk));
    incoming.on('end', () => {
      bodies.push(Buffer.concat(chunks));
      response.writeHead(204).end();
    });
  });
  const port = await freePort();
  receiver.listen(port, '127.0.0.1');
  const served = await serveTargets(TARGETS, SERIES, 0.3);
  const sender = await startPrometheus(
    `global: { scrape_interval: ${INTERVAL_S}s, scrape_timeout: ${INTERVAL_S}s }
${served.job}
remote_write: [{ url: 'http://127.0.0.1:${port}', metadata_config: { send: false }, queue_config: { max_shards: 1, max_samples_per_send: ${SAMPLES} } }]\n`,
  );
  try {
    await eventually('enough requests were captured', () => bodies.length >= count);
    return bodies.slice(0, count);
  } finally {
    await sender.stop();
    served.stop();
    receiver.closeAllConnections();
    receiver.close();
  }
};

/** Sends the bodies over several connections. @returns how long each took until it was acknowledged, in ms */
const send = async (url: string, bodies: readonly Buffer[]): Promise<number[]> => {
  const agent = new Agent({ keepAlive: true, maxSockets: CONNECTIONS });
  const headers = {
    'content-type': 'application/x-protobuf',
    'content-encoding': 'snappy',
    'x-prometheus-remote-write-version': '0.1.0',
  };
  const latencies: number[] = [];
  const post = (body: Buffer): Promise<void> =>
    new Promise((resolve, reject) => {
      const began = performance.now();
      const sent = request(`${url}/api/v1/write`, { method: 'POST', agent, headers }, (response) => {
        let text = '';
        response.on('data', (chunk: Buffer) => (text += chunk.toString()));
        response.on('end', () => {
          latencies.push(performance.now() - began);
          if (response.statusCode === 204) resolve();
          else reject(new Error(`${response.statusCode}: ${text}`));
        });
      });
      sent.on('error', reject);
      sent.end(body);
    });
  // Neighbors have different series, which may arrive in any order.
  for (let sent = 0; sent < bodies.length; sent += CONNECTIONS)
    await Promise.all(bodies.slice(sent, sent + CONNECTIONS).map(post));
  agent.destroy();
  return latencies;
};

/** Compares the CPU per received sample. Prints a table. @returns whether the goals are met */
export const compareRemoteWrite = async (): Promise<boolean> => {
  const bodies = await capture((ROUNDS + 1) * BODIES);
  const peers: readonly Peer[] = [await startQuorate(''), await startPrometheus('')];
  const costs: number[][] = peers.map(() => []);
  const latencies: number[][] = peers.map(() => []);
  try {
    for (let round = 0; round <= ROUNDS; round += 1)
      for (const [i, peer] of peers.entries()) {
        const before = cpuOf(peer);
        const found = await send(peer.url, bodies.slice(round * BODIES, (round + 1) * BODIES));
        if (round === 0) continue; // creates the series
        costs[i]?.push(((cpuOf(peer) - before) / (BODIES * SAMPLES)) * 1e6);
        latencies[i]?.push(...found);
      }
  } finally {
    await Promise.all(peers.map((peer) => peer.stop()));
  }
  const [ours = [], theirs = []] = costs;
  const ratio = median(ours) / median(theirs);
  const slowest = latencies.map((all) =>
    Math.round(all.toSorted((a, b) => a - b)[Math.floor(all.length * 0.99)] ?? 0),
  );
  console.log(
    '| Load | CPU s per million samples, Quorate | Prometheus | Ratio | Goal | Acknowledged after, 99 %, ms |\n| --- | ---: | ---: | ---: | ---: | ---: |',
  );
  console.log(
    `| ${TARGETS * SERIES} series, ${SAMPLES} samples per request, ${CONNECTIONS} connections | ${shown(ours)} | ${shown(theirs)} | ${ratio.toFixed(2)} | 0.25 | ${slowest.join(' / ')} |`,
  );
  return ratio <= 0.25;
};
