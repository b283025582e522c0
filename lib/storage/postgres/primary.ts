import { setTimeout as pause } from 'node:timers/promises';

import { DatabaseError } from 'pg';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import { endAbandonedSessions } from './abandoned.ts';
import { openSession } from './network/session.ts';
import type { Session } from './network/session.ts';
import { addressOf } from './settings.ts';
import type { PostgresHost, PostgresSettings } from './settings.ts';

/** How long the other hosts may take once a writable one has answered. */
const GRACE_MS: Ms = 250;
const RANK = `select case when pg_is_in_recovery() then null
  when current_setting('transaction_read_only') = 'on' then 0 else 1 end as rank`;
/** The name of the WAL file changes at once with a promotion; `pg_control_checkpoint()` only later. */
const WAL_TIMELINE = `select ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int as timeline`;

interface Candidate {
  readonly session: Session;
  /** Its timeline; 0: it is read-only. */
  readonly rank: number;
}

/** A server that refuses WAL functions counts as never promoted. */
const walTimelineOf = async (session: Session, timeoutMs: Ms): Promise<number> => {
  try {
    return Number((await session.query(WAL_TIMELINE, [], timeoutMs)).rows[0]?.timeline);
  } catch (cause) {
    if (cause instanceof DatabaseError) return 1;
    throw cause;
  }
};

const ask = async (settings: PostgresSettings, host: PostgresHost, connectMs: Ms): Promise<Candidate> => {
  const session = await openSession(settings, host, connectMs);
  try {
    await endAbandonedSessions(session, connectMs);
    const rank: unknown = (await session.query(RANK, [], connectMs)).rows[0]?.rank;
    if (typeof rank !== 'number') throw new Error('it is a read-only standby');
    if (rank === 0 || settings.hosts.length === 1) return { session, rank };
    return { session, rank: await walTimelineOf(session, connectMs) };
  } catch (cause) {
    session.close();
    throw cause;
  }
};

/**
 * Connects to the primary among the hosts. All are asked at once, so that a dead one costs little time. The latest
 * timeline wins, because a former primary may have come back.
 * @throws Error with the reason of each host
 */
export const connectToPrimary = async (settings: PostgresSettings, connectMs: Ms): Promise<Session> => {
  const candidates: Candidate[] = [];
  const reasons: string[] = [];
  const writable = Promise.withResolvers<void>();
  const all = Promise.all(
    settings.hosts.map(async (host, i) => {
      try {
        const candidate = await ask(settings, host, connectMs);
        candidates.push(candidate);
        if (candidate.rank > 0) writable.resolve();
      } catch (cause) {
        reasons[i] = `${settings.hosts.length > 1 ? `${addressOf(host)}: ` : ''}${messageOf(cause)}`;
      }
    }),
  );
  await Promise.race([all, writable.promise.then(() => pause(GRACE_MS, undefined, { ref: false }))]);
  const [best] = candidates.toSorted((a, b) => b.rank - a.rank);
  void all.then(() => candidates.filter((each) => each !== best).forEach(({ session }) => session.close()));
  if (best === undefined) throw new Error(reasons.join('; '));
  return best.session;
};
