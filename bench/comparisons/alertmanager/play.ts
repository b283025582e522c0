import { setTimeout as pause } from 'node:timers/promises';

import { Pool } from 'undici';
import { z } from 'zod';

import { fingerprint } from '#lib/model/alerts/fingerprint.ts';

import { ExplanationSchema } from './causes.ts';
import type { Explanation } from './causes.ts';
import { textOf } from './routing.ts';
import type { Labels } from './routing.ts';
import type { Firing, Silence, Slot, Stream } from './streams.ts';
import { CHANGES_MS, EXPLAIN_MS, EXPLANATIONS_MS, SLOT_MS, SLOTS } from './timing.ts';

/** Streams that start at the same time, and share their requests. */
export interface Cohort {
  readonly origin: number;
  readonly streams: readonly Stream[];
}

/** What Quorate said about an alert at the end of a slot. */
export interface Answer {
  readonly stream: Stream;
  readonly origin: number;
  readonly slot: number;
  readonly alert: Firing;
  readonly explanation: Explanation;
}

/** The host didn't keep the schedule, so races could decide what is sent. */
export class TooSlow extends Error {}

const alertId = (labels: Labels): string => `external/${fingerprint(labels)}`;

/** Sends the changes of streams to one program. */
export const createClient = (url: string) => {
  const pool = new Pool(url, { connections: 8, keepAliveTimeout: 1000, keepAliveMaxTimeout: 1000 });
  const silenceIds = new Map<string, string>();
  const send = async (method: string, path: string, content?: object): Promise<unknown> => {
    const headers = { 'content-type': 'application/json', 'if-match': '*' };
    const { statusCode, body } = await pool.request({
      method,
      path,
      headers,
      body: content === undefined ? null : JSON.stringify(content),
    });
    const text = await body.text();
    if (statusCode === 503) throw new TooSlow(text);
    if (statusCode >= 300) throw new Error(`${method} ${url}${path}: ${statusCode} ${text}`);
    return text === '' ? null : JSON.parse(text);
  };

  const save = async (stream: string, silence: Silence, origin: number, id?: string): Promise<string> => {
    const { condition, from, until, author: createdBy, title } = silence;
    const matchers = [
      { name: 'stream', op: '=', value: stream, values: [stream] } as const,
      ...(condition === null ? [] : [condition]),
    ];
    const timeOf = (slot: number): string => new Date(origin + slot * SLOT_MS).toISOString();
    const fields = { startsAt: timeOf(from), endsAt: timeOf(until), createdBy, comment: 'generated' };
    if (title !== undefined && id === undefined) {
      const saved = await send('POST', '/api/silences', { ...fields, title, matchers: matchers.map(textOf) });
      return z.object({ id: z.string() }).parse(saved).id;
    }
    // Like amtool, an edit keeps the start that the program recorded.
    const before =
      id === undefined
        ? {}
        : z
            .object({ id: z.string(), startsAt: z.string() })
            .parse(await send('GET', `/api/v2/silence/${id}`));
    const saved = await send('POST', '/api/v2/silences', {
      ...fields,
      ...before,
      matchers: matchers.map(({ name, op, value }) => ({
        name,
        value,
        isRegex: op.endsWith('~'),
        isEqual: !op.startsWith('!'),
      })),
    });
    return z.object({ silenceID: z.string() }).parse(saved).silenceID;
  };

  const respond = async (
    stream: string,
    { silencing, acknowledging }: Slot,
    origin: number,
  ): Promise<void> => {
    const id = silencing?.kind === 'create' ? undefined : silenceIds.get(stream);
    if (silencing?.kind === 'expire') await send('DELETE', `/api/v2/silence/${id}`);
    else if (silencing !== null) silenceIds.set(stream, await save(stream, silencing.silence, origin, id));
    for (const { labels, acknowledgement } of acknowledging) {
      const { by = null, until = Infinity } = acknowledgement ?? {};
      const end = until === Infinity ? null : new Date(origin + until * SLOT_MS).toISOString();
      await send('POST', '/api/alerts/acknowledge', { alerts: [alertId(labels)], by, until: end });
    }
  };

  return {
    change: async ({ origin, streams }: Cohort, slot: number): Promise<void> => {
      const timeOf = (ms?: number) => (ms === undefined ? undefined : new Date(origin + ms).toISOString());
      const posts = streams.flatMap(({ slots }) => slots[slot]?.posts ?? []);
      // The second post of an alert that flaps goes into a second request.
      const isFirst = posts.map((post, i) => posts[i - 1]?.labels !== post.labels);
      for (const batch of [posts.filter((_, i) => isFirst[i]), posts.filter((_, i) => !isFirst[i])]) {
        const alerts = batch.map(({ labels, annotations, startsMs, endsMs }) => ({
          labels,
          annotations,
          startsAt: timeOf(startsMs),
          endsAt: timeOf(endsMs),
          generatorURL: `http://prometheus.example/${labels.alertname}`,
        }));
        if (alerts.length > 0) await send('POST', '/api/v2/alerts', alerts);
      }
      await Promise.all(
        streams.flatMap(({ id, slots }) =>
          slots.slice(slot, slot + 1).map((each) => respond(id, each, origin)),
        ),
      );
    },
    /** Asks again while a message is on its way, but not after `deadline`. */
    explain: async (labels: Labels, deadline: number): Promise<Explanation> => {
      for (;;) {
        const { notifications } = ExplanationSchema.parse(
          await send('GET', `/api/alerts/${encodeURIComponent(alertId(labels))}/notifications`),
        );
        const isBusy = notifications.some(({ texts }) =>
          texts.some(
            ({ code, params }) =>
              code === 'notified.sending' ||
              (code === 'notified.end.waits' && Date.parse(String(params.dueAt)) <= Date.now()) ||
              (code === 'notified.waits' && Date.parse(String(params.nextAt)) <= Date.now()),
          ),
        );
        if (!isBusy || Date.now() > deadline) return notifications;
        await pause(500);
      }
    },
    ping: () => send('GET', '/api/v2/receivers'),
    close: () => pool.destroy(),
  };
};
type Client = ReturnType<typeof createClient>;

/**
 * Plays the streams of a cohort against Quorate and the other programs.
 * @throws TooSlow
 */
export const play = async (
  cohort: Cohort,
  quorate: Client,
  others: readonly Client[],
  signal: AbortSignal,
): Promise<Answer[]> => {
  const { origin, streams } = cohort;
  const answers: Answer[] = [];
  const between = async (
    from: number,
    to: number,
    what: string,
    work: () => Promise<unknown>[],
  ): Promise<void> => {
    await pause(Math.max(0, from - Date.now()), undefined, { signal });
    const check = (): void => {
      if (Date.now() > to) throw new TooSlow(`${what} took ${Date.now() - from} ms`);
    };
    await Promise.all(work()).finally(check); // requests that are late may also fail
  };
  for (let slot = 0; slot < SLOTS; slot += 1) {
    const start = origin + slot * SLOT_MS;
    // A little later, so that no program's clock shows exactly a time that was posted.
    await between(start + 20, start + CHANGES_MS, 'changes', () =>
      [quorate, ...others].map((client) => client.change(cohort, slot)),
    );
    await between(start + EXPLAIN_MS, start + EXPLANATIONS_MS, 'explanations', () => [
      ...others.map((client) => client.ping()),
      ...streams.flatMap((stream) =>
        [...(stream.slots[slot]?.firing ?? []), ...(stream.slots[slot]?.ended ?? [])].map(async (alert) => {
          const explanation = await quorate.explain(alert.labels, start + EXPLANATIONS_MS);
          answers.push({ stream, origin, slot, alert, explanation });
        }),
      ),
    ]);
  }
  await pause(Math.max(0, origin + SLOTS * SLOT_MS - Date.now()), undefined, { signal });
  return answers;
};
