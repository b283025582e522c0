import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';

import type { z } from 'zod';

import { eventually } from '#bench/harness/wait.ts';
import { readConfig } from '#lib/settings/config-manager.ts';

import { handle } from '../api/router.ts';
import { startEngine } from '../boot.ts';
import { writeHistory } from './history.ts';
import type { History } from './history.ts';
import { serve } from './servers.ts';
import type { Served } from './servers.ts';

/** The API of a running engine, called in this process: real threads, database and network, but no web server. */

process.env.QUORATE_DEFAULT_CANARIES = 'off';

const ORIGIN = 'http://127.0.0.1:9320';

export interface Sent {
  /** Sent as JSON, or as a form if it is `URLSearchParams`. */
  readonly body?: unknown;
  /** `If-Match`, as a version. */
  readonly version?: number | '*';
  readonly headers?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
}

/**
 * Sends a request to the API.
 * @param line method and path, as in `GET /api/nodes`
 */
export const send = (line: string, { body, version, headers, signal }: Sent = {}): Promise<Response> => {
  const [method = '', address = ''] = line.split(' ', 2);
  const isForm = body instanceof URLSearchParams;
  const request = new Request(ORIGIN + address, {
    method,
    headers: {
      host: new URL(ORIGIN).host,
      ...(body === undefined || isForm ? {} : { 'content-type': 'application/json' }),
      ...(version === undefined ? {} : { 'if-match': version === '*' ? '*' : `"${version}"` }),
      ...headers,
    },
    ...(body === undefined ? {} : { body: isForm ? body : JSON.stringify(body) }),
    ...(signal === undefined ? {} : { signal }),
  });
  // A request that was garbage-collected no longer passes on that its client left.
  signal?.addEventListener('abort', () => void request);
  return handle(request);
};

/** Serves the API on a free port, for clients that aren't in this process. */
export const serveApi = (): Promise<Served> =>
  serve((incoming, outgoing) => {
    const { method = 'GET', url = '', headers } = incoming;
    void buffer(incoming).then(async (body) => {
      const given = Object.entries(headers).filter(([name]) => /^content-(?:type|encoding)$/.test(name));
      const response = await handle(
        new Request(ORIGIN + url, {
          method,
          headers: given.map(([name, value]): [string, string] => [name, String(value)]),
          ...(method === 'GET' ? {} : { body: new Uint8Array(body) }),
        }),
      );
      outgoing.writeHead(response.status, Object.fromEntries(response.headers));
      outgoing.end(Buffer.from(await response.arrayBuffer()));
    });
  });

/** Sends a request that must succeed. @returns its response, parsed by its schema */
export const read = async <T>(schema: z.ZodType<T>, line: string, sent: Sent = {}): Promise<T> => {
  const response = await send(line, sent);
  const text = await response.text();
  assert.ok(response.ok, `${line}: ${response.status} ${text}`);
  return schema.parse(JSON.parse(text));
};

/** Sends a request. @returns its status and its JSON as it is; null if there is none */
export const answer = async (line: string, sent: Sent = {}): Promise<{ status: number; body: unknown }> => {
  const response = await send(line, sent);
  const text = await response.text();
  return { status: response.status, body: text === '' ? null : JSON.parse(text) };
};

/** A rejected request: the start of its line, the status, the code and a part of the message. */
export type Rejection = readonly [line: string, status: number, code: string, says: string | RegExp, sent?: Sent];

/** Checks that each request is rejected as expected, with a message that tells the user what to do. */
export const assertRejected = async (rejections: readonly Rejection[]): Promise<void> => {
  for (const [line, status, code, says, sent] of rejections) {
    const { status: got, body } = await answer(line, sent);
    const { code: gotCode, message } = body as { code: string; message: string }; // the documented shape of a problem
    assert.deepEqual([got, gotCode], [status, code], `${line}: ${message}`);
    const isSaid = typeof says === 'string' ? message.includes(says) : says.test(message);
    assert.ok(isSaid, `${line}: "${message}" should say ${says}`);
  }
};

/** Only what fails, or runs on a very busy machine, takes so long. */
const PATIENCE_MS = 55_000;

export { eventually };

export interface Quorate {
  readonly folder: string;
  stop(): Promise<void>;
}

export interface QuorateOptions {
  /** Text of a `quorate.yml`. */
  readonly config?: string;
  /** Other files in its folder, by name. */
  readonly files?: Readonly<Record<string, string>>;
  /** What an earlier run of the monitor has stored. */
  readonly history?: History;
}

/** Starts the engine on a new data folder, as the product does. There can be one per process. */
export const startQuorate = async ({
  config = '',
  files = {},
  history,
}: QuorateOptions = {}): Promise<Quorate> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-api-'));
  const file = path.join(folder, 'quorate.yml');
  for (const [name, text] of Object.entries({ ...files, 'quorate.yml': config }))
    await writeFile(path.join(folder, name), text);
  if (history !== undefined) await writeHistory(folder, history);
  const first = await readConfig(file);
  assert.ok(first.ok, JSON.stringify(first));
  const running = await startEngine(folder, file, first, PATIENCE_MS);
  await eventually('the engine is ready', async () => (await send('GET /-/ready')).ok);
  return {
    folder,
    stop: async () => {
      await running.stop();
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
};
