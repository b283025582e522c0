import { Resolver } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';

import { codeOf, within } from './outcomes.ts';

/**
 * Decides when to repeat a query and when to ask the next server. A `Resolver` can't be left to do that: it counts a name
 * that hangs against the server, and after some quick answers it no longer waits for slow ones.
 */

/** The addresses of a full name; null if there is no such name. @throws as `Resolver` does, if no server can tell */
export type Query = (name: string, family: number) => Promise<readonly string[] | null>;
type Answer = Awaited<ReturnType<Query>>;

const TIMEOUT_MS: Ms = 3000;
const REPEAT_AFTER_MS: readonly Ms[] = [200, 800];
/** Repetitions are collected for so long, so that thousands need few sockets. */
const BATCH_MS: Ms = 200;
/** When the next server is asked as well, and when if this one has lately answered nothing. */
const NEXT_SERVER_MS: Ms = 1000;
const AFTER_SILENT_MS: Ms = 100;

const send = (resolver: Resolver, name: string, family: number): Promise<Answer> =>
  (family === 4 ? resolver.resolve4(name) : resolver.resolve6(name)).catch((cause: unknown) => {
    const code = codeOf(cause);
    if (code === 'ENODATA') return [];
    if (code === 'ENOTFOUND' || code === 'EBADNAME') return null;
    throw cause;
  });

/** Starts each attempt when the earlier ones have failed or had their time. Any answer counts, or else the last error. */
const firstAnswer = async (
  attempts: readonly { start: () => Promise<Answer>; waitMs: Ms | undefined }[],
): Promise<Answer> => {
  const started: Promise<{ answer: Answer }>[] = [];
  for (const { start, waitMs } of attempts) {
    started.push(start().then((answer) => ({ answer })));
    const first = waitMs === undefined ? null : await within(waitMs, Promise.any(started)).catch(() => null);
    if (first !== null) return first.answer;
  }
  return (await Promise.any(started).catch(({ errors }: AggregateError) => Promise.reject(errors.at(-1))))
    .answer;
};

const createServer = (address: string) => {
  const open = (): Resolver => {
    const resolver = new Resolver({ timeout: TIMEOUT_MS, tries: 1 });
    resolver.setServers([address]);
    return resolver;
  };
  const usual = open();
  let batch: Promise<Resolver> | null = null;
  /** A new resolver knows of no quick answers, so it waits for the whole timeout. */
  const patient = (): Promise<Resolver> =>
    (batch ??= sleep(BATCH_MS).then(() => {
      batch = null;
      return open();
    }));
  /** When it got the first query after its last answer. */
  let owesSince: Ms | null = null;
  const query: Query = async (name, family) => {
    owesSince ??= performance.now();
    const refusal = Promise.withResolvers<never>();
    const first = send(usual, name, family);
    first.catch((cause: unknown) => codeOf(cause) === 'ETIMEOUT' || refusal.reject(cause));
    let isOver = false;
    const repeat = (): Promise<Answer> =>
      patient().then((resolver) => (isOver ? first : send(resolver, name, family)));
    const attempts = [() => first, repeat, repeat].map((start, i) => ({ start, waitMs: REPEAT_AFTER_MS[i] }));
    const answer = await Promise.race([firstAnswer(attempts), refusal.promise]).finally(
      () => (isOver = true),
    );
    owesSince = null;
    return answer;
  };
  return {
    query,
    isSilent: (): boolean => owesSince !== null && performance.now() - owesSince >= NEXT_SERVER_MS,
  };
};

/** @param addresses of DNS servers, the preferred one first */
export const createQuery = (addresses: readonly string[]): Query => {
  const servers = addresses.map(createServer);
  return (name, family) =>
    firstAnswer(
      servers.map(({ query, isSilent }) => ({
        start: () => query(name, family),
        waitMs: isSilent() ? AFTER_SILENT_MS : NEXT_SERVER_MS,
      })),
    );
};
