import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';

import { stateReads } from '../state/reads.ts';
import type { OpenReader } from '../state/reads.ts';
import type { Transact } from '../state/schema.ts';
import type { StateWriter } from '../state/state-store.ts';
import { stateWrites } from '../state/writes.ts';
import { openPostgres } from './connection.ts';
import { POSTGRES } from './dialect.ts';
import type { FenceOf } from './fence.ts';
import type { PostgresSettings } from './settings.ts';

const CLEANING_MS: Ms = 120_000;
/** Less than the callers in other threads wait, so that they learn the reason. */
const READ_MS: Ms = 8000;

/** After a commit without an answer, failures have the code `deadline` until the server is back: only it knows the outcome. */
export const openPostgresWriter = (settings: PostgresSettings, fence: FenceOf = () => null): StateWriter => {
  const changes = openPostgres(settings);
  const cleaning = openPostgres(settings, { timeoutMs: CLEANING_MS });
  let isInDoubt = false;
  const transact: Transact = async (work) => {
    try {
      const result = await changes.write('state', fence(), work);
      isInDoubt = false;
      return result;
    } catch (cause) {
      isInDoubt ||= codeOf(cause) === 'deadline';
      throw isInDoubt && codeOf(cause) === 'unavailable' ? refusal('deadline', messageOf(cause)) : cause;
    }
  };
  return {
    ...stateWrites(POSTGRES, transact, async (work) => cleaning.write('cleaning', fence(), work)),
    close: () => changes.close().then(cleaning.close),
  };
};

/** Reads from the primary. A failure goes to the caller only: it may be that of one slow query. */
export const openPostgresReader = (settings: PostgresSettings): OpenReader => {
  const { db, close } = openPostgres(settings, { size: 3, timeoutMs: READ_MS, isReported: false });
  return { ...stateReads(db, POSTGRES), close };
};
