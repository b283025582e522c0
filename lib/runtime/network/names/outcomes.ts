import type { Ms } from '#lib/model/time.ts';

/** How lookups fail. The codes are those of `dns.lookup`, and they are in the texts, which is all that is stored. */

/** Shorter than the limits for connecting, so that the error names DNS. */
const DEADLINE_MS: Ms = 2800;

export const codeOf = (cause: unknown): string =>
  cause instanceof Error && 'code' in cause ? String(cause.code) : '';

const errorOf = (code: string, text: string): Error =>
  Object.assign(new Error(`${text} (${code})`), { code });

export const notFound = (name: string, family: number): Error =>
  errorOf('ENOTFOUND', `DNS has no ${family === 0 ? '' : `IPv${family} `}address for ${name}`);

export const timedOut = (name: string): Error => errorOf('EAI_AGAIN', `the DNS lookup of ${name} timed out`);

export const serverFailed = (name: string, code: string): Error =>
  errorOf(
    'EAI_AGAIN',
    `the DNS lookup of ${name} failed: ${code === 'ECONNREFUSED' ? 'no server was reached' : code}`,
  );

/** The result of some work, or null if it takes longer. The work goes on. */
export const within = <T>(ms: Ms, work: Promise<T>): Promise<T | null> =>
  new Promise((resolve, reject) => {
    // After a stall of this thread, timers run before the answer is read.
    const timer = setTimeout(() => setImmediate(resolve, null), ms);
    void work.then(resolve, reject).finally(() => clearTimeout(timer));
  });

/** @throws with code `EAI_AGAIN` if the lookup takes longer than 2.8 s */
export const withDeadline = async <T>(name: string, lookup: Promise<T>): Promise<T> => {
  const found = await within(DEADLINE_MS, lookup);
  if (found === null) throw timedOut(name);
  return found;
};
