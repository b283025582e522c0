import { setTimeout as pause } from 'node:timers/promises';

import type { Database, Session } from './database.ts';
import type { Stage } from './workloads.ts';

/** Lets workloads run on a database, until `end` closes their sessions. */
export const stageOf = ({ dialect, connect, dump }: Database): Stage & { readonly end: () => void } => {
  const sessions: Session[] = [];
  let loops = new AbortController();
  const open = async (): Promise<Session> => {
    const session = await connect();
    sessions.push(session);
    return session;
  };
  return {
    isPostgres: dialect === 'postgresql',
    dump,
    connect: open,
    repeat: (count, everyMs, work) => {
      const { signal } = loops;
      const loop = async (): Promise<void> => {
        const session = await open();
        while (!signal.aborted) await Promise.allSettled([work(session), pause(everyMs)]);
      };
      for (let i = 0; i < count; i += 1) loop().catch(() => undefined);
    },
    quiet: () => {
      loops.abort();
      loops = new AbortController();
    },
    end: () => {
      loops.abort();
      for (const session of sessions) session.end();
    },
  };
};
