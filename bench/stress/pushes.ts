import { readFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect } from 'node:http2';
import { setTimeout } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

import { compressSync } from 'snappy';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { messageOf } from '#lib/model/message-of.ts';

import { createMemoryCap, serveAfter } from './limits/confined.ts';
import { startNodes } from './limits/nodes.ts';
import { PUSH_KINDS } from './limits/push-kinds.ts';
import type { PushKind } from './limits/push-kinds.ts';

/**
 * Sends simultaneous pushes of the largest allowed size to one Quorate with 1 GiB of memory, while a node stops. Needs
 * the right to create a cgroup. An argument selects kinds of push by a regular expression.
 */
const MIB = 1024 * 1024;
const [SENDERS, ROUNDS] = [20, 3];
const RETRY_AFTER_MS = 2000;
const kinds = PUSH_KINDS.filter(({ name }) => new RegExp(process.argv[2] ?? '').test(name));
const [http, grpc] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];

/** An HTTP status, a status of gRPC, or the error of a connection, with the text of the response. */
type Answer = readonly [status: string, text: string];
const STORED = /^(?:20\d|gRPC 0)$/;
const TOO_LARGE = /^(?:413|gRPC 8)$/;
/** By default, Prometheus doesn't repeat a write after a 429. */
const isRetried = ({ path }: PushKind, status: string): boolean =>
  ['503', 'gRPC 14', ...(path === '/api/v1/write' ? [] : ['429'])].includes(status);

const call = (path: string, body: Uint8Array): Promise<Answer> =>
  new Promise((resolve) => {
    const end = (status: string): void => {
      resolve([status, '']);
      session.destroy();
    };
    const session = connect(`http://${grpc}`, { maxSessionMemory: 100 }).on('error', (cause) =>
      end(messageOf(cause)),
    );
    const stream = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });
    for (const event of ['response', 'trailers'])
      stream.on(
        event,
        (headers: Record<string, string>) =>
          'grpc-status' in headers && end(`gRPC ${headers['grpc-status']}`),
      );
    const header = Buffer.alloc(5);
    header.writeUInt32BE(body.length, 1);
    stream
      .on('error', (cause) => end(messageOf(cause)))
      .resume()
      .end(Buffer.concat([header, body]));
  });

const send = (
  { url }: Product,
  { path, way, isProtobuf, proto, encoding }: PushKind,
  body: Uint8Array,
): Promise<Answer> =>
  way === 'grpc'
    ? call(path, body)
    : new Promise((resolve) => {
        const headers = {
          connection: 'keep-alive',
          'content-type': `application/${isProtobuf ? 'x-protobuf' : 'json'}${proto === undefined ? '' : `;proto=${proto}`}`,
          ...(encoding === undefined ? {} : { 'content-encoding': encoding }),
          ...(way === 'chunked' ? { 'transfer-encoding': 'chunked' } : {}),
        };
        request(
          `${way === 'listen_push' ? `http://${http}` : url}${path}`,
          { method: 'POST', headers, agent: false },
          (response) => {
            resolve(response.toArray().then((parts) => [String(response.statusCode), parts.join('')]));
          },
        )
          .on('error', (cause) => resolve([messageOf(cause), '']))
          .end(body);
      });

/** Finds the largest body that Quorate takes by asking it: each refusal says how far a body is above the limit. */
const largest = async (product: Product, kind: PushKind) => {
  const [, said] = await send(
    product,
    { name: '', path: '/api/ingest/logs', body: kind.body },
    Buffer.alloc(65 * MIB),
  );
  const maxBytes = Number(/larger than (\d+)/.exec(said)?.[1]);
  let count = maxBytes / ((kind.body(11_000).length - kind.body(10_000).length) / 1000);
  for (;;) {
    count = Math.floor(count * 0.995);
    const plain = Buffer.from(kind.body(count));
    const body =
      kind.encoding === undefined ? plain : { gzip: gzipSync, snappy: compressSync }[kind.encoding](plain);
    const [status, text] = await send(product, kind, body);
    if (!TOO_LARGE.test(status)) return { body, size: plain.length, count };
    const [, needed = 1, allowed = Math.min(0.99, maxBytes / plain.length)] =
      /(\d+) MiB.* (\d+) MiB/.exec(text) ?? [];
    count *= Number(allowed) / Number(needed);
  }
};

const peakMib = ({ process: { pid } }: Product): number =>
  Math.round(Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024);

const cap = createMemoryCap(1024 * MIB);
process.once('exit', cap.remove);
const nodes = await startNodes(kinds.length + 30);
const product = await startProduct({
  command: serveAfter(cap.join),
  config: JSON.stringify({
    ...nodes.config,
    listen_push: { http: [http], grpc: [grpc] },
    heartbeats: [
      { name: 'web', interval: '1s', pull: { path: '/' }, static_configs: [{ targets: nodes.addresses }] },
    ],
  }),
});
try {
  await (await fetch(product.url)).text(); // pages take memory, too
  console.log(
    `One process in a cgroup of 1 GiB, ${peakMib(product)} MiB resident before the first push. For each kind, ${ROUNDS} rounds of ${SENDERS} simultaneous pushes, while a node stops.\n`,
  );
  console.log(
    '| Push | MiB | Entries | Responses | NodeDown received after | Peak resident so far, MiB |\n|-|-|-|-|-|-|',
  );
  for (const [index, kind] of kinds.entries()) {
    const { body, size, count } = await largest(product, kind);
    const alerted = setTimeout(RETRY_AFTER_MS, index)
      .then(nodes.fail)
      .catch(() => null);
    const statuses: string[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      await setTimeout(RETRY_AFTER_MS);
      for (const [status] of await Promise.all(
        Array.from({ length: SENDERS }, () => send(product, kind, body)),
      ))
        statuses.push(status);
    }
    const counts = [...Map.groupBy(statuses.sort(), String)].map(
      ([status, { length }]) => `${length} × ${status}`,
    );
    const [peak, seconds] = [peakMib(product), await alerted];
    console.log(
      `| ${kind.name} | ${(size / MIB).toFixed(1)} | ${count} | ${counts.join(', ')} | ${seconds} s | ${peak} |`,
    );
    const refused = statuses.filter((status) => !STORED.test(status));
    if (
      seconds === null ||
      refused.length === statuses.length ||
      !refused.every((status) => isRetried(kind, status))
    )
      process.exitCode = 1;
  }
  const [alarms, deaths] = [await nodes.falseAlarms(product), product.output().split(' died').length - 1];
  console.log(`\nRunning nodes that were called down: ${alarms}. Threads that died: ${deaths}.`);
  if (alarms + deaths > 0) process.exitCode = 1;
} finally {
  console.error(product.output());
  await Promise.all([product.stop(), nodes.stop()]);
}
