import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';

import { countsOf, propertiesOf, settingsOf, tableOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';
import { login } from './login.ts';

const GRANT = 'ACL SETUSER quorate +client|list +slowlog|get';

/** Sentinels have none of these commands. */
const send =
  (command: string) =>
  ({ nativeRole }: Fields): RequestKind | null =>
    nativeRole == null || nativeRole === 'sentinel'
      ? null
      : { send: `${command}\r\n`, login, isLast: true, parse: 'resp' };

/** That of the login may come first. */
const replyIn = <T>(reply: z.ZodType<T>, body: unknown): T =>
  reply.parse(z.array(z.unknown()).parse(body).at(-1));

const INFO =
  /^(role|master_(?:host|link_status|last_io_seconds_ago|sync_in_progress)|connected_slaves|slave\d|repl_backlog_size|used_memory_human|maxmemory_human):(.*)$/gm;

export const inspections: Inspections = {
  connections: {
    command: 'redis-cli CLIENT LIST',
    grant: GRANT,
    request: send('CLIENT LIST'),
    read: (body) => ({
      table: countsOf(
        replyIn(z.string(), body)
          .trim()
          .split('\n')
          .map((line) => {
            const of = (name: string): string => new RegExp(`(?:^| )${name}=(\\S*)`).exec(line)?.[1] ?? '';
            const host = of('addr').replace(/:\d+$/, '');
            return { host, name: of('name'), user: of('user'), flags: of('flags'), cmd: of('cmd') };
          }),
      ),
    }),
  },
  slow: {
    command: 'redis-cli SLOWLOG GET',
    grant: GRANT,
    request: send('SLOWLOG GET 10'),
    read: (body) => {
      const Entry = z.tuple(
        [z.unknown(), z.number(), z.number(), z.array(z.string()), z.string()],
        z.unknown(),
      );
      return {
        // The arguments are keys and values.
        table: tableOf(
          replyIn(z.array(Entry), body).map(([, at, micros, [command = ''], client]) => ({
            at: new Date(1000 * at).toISOString(),
            took: `${Math.round(micros / 1000)} ms`,
            command: command.slice(0, 30),
            host: client.replace(/:\d+$/, ''),
          })),
        ),
      };
    },
  },
  replication: {
    command: 'redis-cli INFO replication',
    request: send('INFO replication'),
    read: (body) => ({
      table: propertiesOf(
        Object.fromEntries(
          Array.from(replyIn(z.string(), body).matchAll(INFO), ([, name, value]) => [name, value]),
        ),
      ),
    }),
  },
  settings: {
    command: "redis-cli CONFIG GET '*' (which also reveals its passwords)",
    grant: 'ACL SETUSER quorate +config|get',
    request: send('CONFIG GET *'),
    read: (body) => {
      const pairs = replyIn(z.array(z.string().nullable()), body).flatMap((name, i, all) =>
        i % 2 === 0 ? [[name, all[i + 1] ?? '']] : [],
      );
      // These are other names of settings, or follow each failover.
      return settingsOf(Object.fromEntries(pairs), /slave|ziplist|^replicaof$/);
    },
  },
};
