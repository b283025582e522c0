import 'server-only';

import { flags } from '#lib/runtime/flags.ts';

import { live } from '../live.ts';
import { Problem, retryHeaders } from '../problem.ts';
import { text } from '../query.ts';
import { readStatus } from '../read.ts';
import { route } from '../route.ts';

const METRICS = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' };
const MAX_STALL_MS = 60_000;

const notReady = (reason: string): Response =>
  new Response(`Quorate is not ready: ${reason}.\n`, { status: 503, headers: retryHeaders(503) });

export const processRoutes = [
  route('get /metrics', {
    summary: 'Our own metrics',
    answer: 'text/plain',
    handle: async () => {
      try {
        return new Response(await live().metrics(), { headers: METRICS });
      } catch (cause) {
        return new Response(`# ${cause instanceof Error ? cause.message : 'unavailable'}\n`, {
          status: 503,
          headers: { ...METRICS, ...retryHeaders(503) },
        });
      }
    },
  }),
  route('get /-/healthy', {
    summary: 'The process answers',
    access: 'open',
    answer: 'text/plain',
    handle: async () => new Response('Quorate is healthy.\n'),
  }),
  route('get /-/ready', {
    summary: 'Everything is loaded; 503 until then',
    access: 'open',
    answer: 'text/plain',
    handle: async () => {
      try {
        if (live().stopping.aborted) return notReady('it is stopping');
        const { ready, waitingFor } = await readStatus({ lang: 'en' });
        if (ready) return new Response('Quorate is ready.\n');
        return notReady(
          waitingFor === null
            ? 'a thread does not answer'
            : `${waitingFor.what} ${waitingFor.done} of ${waitingFor.total}`,
        );
      } catch {
        return notReady('the engine is starting');
      }
    },
  }),
  route('post /-/reload', {
    summary: 'Read the configuration again',
    handle: () => {
      if (!flags().lifecycle) throw new Problem('not-enabled', 'Lifecycle API is not enabled.');
      return live().reload();
    },
  }),
  route('post /-/stall', {
    summary: null, // blocks a thread, so that tests can observe a stall
    query: { ms: text('for how long'), thread: text('which thread; absent: main') },
    handle: async ({ query: { ms, thread } }) => {
      const { stall } = live();
      if (stall === undefined) throw new Problem('not-found', 'there is no such address');
      if (!(Number(ms) > 0 && Number(ms) <= MAX_STALL_MS))
        throw new Problem('bad-request', `ms must be from 1 to ${MAX_STALL_MS}`, 'ms');
      await stall(thread ?? 'main', Number(ms));
    },
  }),
];
