import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';
import { codeOf } from '#lib/model/code-of.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';

import { translated } from './errors.ts';
import { assertUnpublished, quoted } from './publications.ts';
import { keyOf, withSession } from './session.ts';

const UNDEFINED_TABLE = '42P01';
const DIVISION_BY_ZERO = '22012';

/** "quorate" in ASCII. */
const LOCK = 0x71_75_6f_72_61_74_65n;

/** An update reuses its page and a prepared WAL segment, so it works on a full disk. These rows need a new file. */
const ALLOCATE = `SET LOCAL work_mem = '64kB'; SET LOCAL temp_tablespaces = '';
SELECT count(*) FROM pg_catalog.generate_series(1, 4000)`;
/** PostgreSQL may log each temporary file, so only one write in this time makes one, as long as writes succeed. */
const ALLOCATE_EVERY_MS: Ms = 60_000;
/** When a write last made that file, by database. A write that fails removes the entry. */
const allocations = new LRUCache<string, Ms>(atMost(2000));

/** Updates the only row of a table, which it creates the first time. */
export const write: ClientRequest = async (attempt) => {
  const { target, clock } = attempt;
  const { timeoutMs = 0, intervalMs = 0 } = target.write ?? {};
  const name = target.write?.name ?? 'quorate_write_check';
  const table = quoted(name);
  // No timeout ends a commit that waits for a disk or a standby. Later checks wait for its lock instead, and give up.
  const lock = `SET LOCAL lock_timeout = ${Math.ceil(timeoutMs)}; SELECT pg_catalog.pg_advisory_xact_lock(${LOCK})`;
  const create = `CREATE TABLE IF NOT EXISTS ${table} (quorate_id int PRIMARY KEY, written_at timestamptz)`;
  const upsert = `INSERT INTO ${table} (quorate_id, written_at) VALUES (1, now())
ON CONFLICT (quorate_id) DO UPDATE SET written_at = now()`;
  const key = JSON.stringify([target.host, target.port, target.database]);
  const now = clock.mono();
  // Due if the next write would come too late.
  const isDue = now + intervalMs > (allocations.get(key) ?? -Infinity) + ALLOCATE_EVERY_MS;
  const allocate = isDue ? [ALLOCATE] : [];
  try {
    const result = await withSession(attempt, async (session) => {
      const guard = await assertUnpublished(session, name, keyOf(target, 'database'));
      const began = clock.mono();
      // The statements of one message are one transaction, so a lost connection leaves none open.
      const run = (...first: string[]): Promise<unknown> =>
        session.query([lock, ...first, upsert, ...allocate, guard].join('; '));
      await run()
        .catch((cause: unknown) => {
          if (codeOf(cause) !== UNDEFINED_TABLE) throw cause;
          return run(create);
        })
        .catch(async (cause: unknown) => {
          // The guard has rolled the write back, but can't say why.
          if (codeOf(cause) === DIVISION_BY_ZERO)
            await assertUnpublished(session, name, keyOf(target, 'database'));
          throw cause;
        });
      return { durationMs: clock.mono() - began };
    });
    if (isDue) allocations.set(key, now);
    return result;
  } catch (cause) {
    allocations.delete(key);
    throw translated(cause);
  }
};
