import 'server-only';

import { recordChange } from '#lib/accounts/api/audit.ts';
import { Problem, retryHeaders } from '#lib/http/problem.ts';
import { text } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import { servicesOrNull } from '#lib/http/services.ts';
import { flags } from '#lib/runtime/flags.ts';

import { whyUnhealthy, whyUnready } from './health.ts';
import { readStatus } from './read.ts';
import { live } from './services.ts';
import type { StatusServices } from './services.ts';

const METRICS = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' };
const MAX_STALL_MS = 60_000;

/** @param reason why Quorate isn't so; null: it is */
const verdict = (what: 'healthy' | 'ready', reason: string | null): Response =>
  reason === null
    ? new Response(`Quorate is ${what}.\n`)
    : new Response(`Quorate is not ${what}: ${reason}.\n`, { status: 503, headers: retryHeaders(503) });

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
    summary: 'Failures are detected and their alerts go out, or it is still starting; 503 otherwise',
    access: 'open',
    answer: 'text/plain',
    handle: async () =>
      verdict(
        'healthy',
        servicesOrNull<StatusServices>() === null
          ? null
          : (live().replica?.whyLeaderless('healthy') ??
              whyUnhealthy(await readStatus({ lang: 'en' }), performance.now())),
      ),
  }),
  route('get /-/ready', {
    summary: 'Every route works; 503 until then',
    access: 'open',
    answer: 'text/plain',
    handle: async () => verdict('ready', await whyUnready().catch(() => 'the engine is starting')),
  }),
  route('delete /api/troubles/{trouble}', {
    summary:
      'Dismiss one of the troubles in /api/status. A damage ends with its alert; others only leave the pages',
    isSelfAudited: true,
    handle: async ({ params }) => {
      const { troubles } = live();
      const trouble = troubles.list().find(({ id }) => id === params.trouble);
      if (trouble === undefined) return; // it is over, or somebody else was faster
      troubles.dismiss(trouble.id);
      recordChange({
        action: 'deleted',
        kind: 'troubles',
        subject: trouble.subject,
        before: trouble.reason,
        after: null,
      });
    },
  }),
  route('post /api/clock/confirm', {
    summary:
      'Confirm that the clock is right after a long gap. Data that is then past its retention is deleted',
    access: 'administer',
    handle: async () => live().confirmClock(),
  }),
  route('post /-/reload', {
    summary: 'Read the configuration and its rule files again; fails if one of them is rejected',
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
