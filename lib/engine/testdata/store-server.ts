import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { TestContext } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';

import { z } from 'zod';

import { startServer, isMissing } from '#bench/harness/program.ts';

const PROGRAMS = {
  clickhouse: {
    command: 'clickhouse',
    argumentsOf: (port: number) => ['server', '--', `--http_port=${port}`, '--tcp_port=0', '--mysql_port=0'],
  },
  victorialogs: {
    command: 'victoria-logs',
    argumentsOf: (port: number) => [`-httpListenAddr=127.0.0.1:${port}`, '-retentionPeriod=100y'],
  },
};
export type StoreType = keyof typeof PROGRAMS;

/** Responses in their order, by a hash of the request. */
const RecordingSchema = z.record(z.string(), z.array(z.object({ status: z.number(), body: z.string() })));
type Recording = z.infer<typeof RecordingSchema>;
type Answer = Recording[string][number];

interface Request {
  readonly key: string;
  readonly url: string;
  readonly init: RequestInit;
}

const fileOf = (type: StoreType): string => path.join(import.meta.dirname, `${type}.json`);

const listen = async (server: Server): Promise<number> => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return z.object({ port: z.number() }).parse(server.address()).port;
};

const serve = async (context: TestContext, answer: (request: Request) => Promise<Answer>): Promise<string> => {
  const server = createServer(async (request, response) => {
    const { method = '', url = '', headers } = request;
    const body = await buffer(request);
    const hash = createHash('sha256').update(`${method} ${url}\n`);
    const key = hash.update(body.length === 0 ? '' : gunzipSync(body)).digest('hex').slice(0, 16);
    const content = { 'content-type': headers['content-type'] ?? '', 'content-encoding': 'gzip' };
    const init = method === 'GET' ? {} : { method, body, headers: content };
    const answered = await answer({ key, url, init });
    response.writeHead(answered.status).end(answered.body);
  });
  context.after(() => {
    server.close();
    server.closeAllConnections();
  });
  return `http://127.0.0.1:${await listen(server)}`;
};

/** Whether the real program is on the PATH. */
export const isInstalled = (type: StoreType): boolean =>
  !isMissing(PROGRAMS[type].command);

/** Responds as the real program did to exactly the same requests, and to others with 400. @returns its URL */
export const replayStore = async (context: TestContext, type: StoreType): Promise<string> => {
  const recording = RecordingSchema.parse(JSON.parse(await readFile(fileOf(type), 'utf8')));
  return serve(context, async ({ key, url }) => {
    const answers = recording[key] ?? [];
    const answer = answers.length > 1 ? answers.shift() : answers[0];
    if (answer === undefined) context.diagnostic(`not recorded: ${decodeURIComponent(url)}`);
    return answer ?? { status: 400, body: '' };
  });
};

/** Starts the real program. With `RECORD=1`, its responses are saved for `replayStore`. @returns its URL */
export const startStore = async (context: TestContext, type: StoreType): Promise<string> => {
  const { command, argumentsOf } = PROGRAMS[type];
  const env = ['env', 'CLICKHOUSE_WATCHDOG_ENABLE=0']; // one process, which can be stopped
  const { url: origin, stop } = await startServer('/', ({ port }) => [...env, command, ...argumentsOf(port)]);
  const recording: Recording = {};
  context.after(async () => {
    await stop();
    if (process.env.RECORD === '1') await writeFile(fileOf(type), `${JSON.stringify(recording, null, 1)}\n`);
  });
  return serve(context, async ({ key, url, init }) => {
    const response = await fetch(`${origin}${url}`, init);
    const answer = { status: response.status, body: await response.text() };
    if (answer.status >= 400) context.diagnostic(answer.body);
    if (type === 'victorialogs' && init.method === 'POST') {
      await fetch(`${origin}/internal/force_flush`, { method: 'POST' });
      await setTimeout(1500); // until new streams can be found
    }
    const answers = (recording[key] ??= []);
    if (answers.at(-1)?.body !== answer.body) answers.push(answer);
    return answer;
  });
};
