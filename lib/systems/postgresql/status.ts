import { z } from 'zod';

import type { WaitSeen } from '#lib/model/clusters/wait.ts';

import type { Neighbors } from '../neighbors.ts';

import { activityOf, COUNTERS, Counters, SESSIONS, Sessions, TRAFFIC, waitsOf } from './sessions.ts';

/** The settings last only for the message, which is one transaction. That also suits PgBouncer. */
export const message = (timeoutMs: number, value: string): string =>
  `SET LOCAL statement_timeout = ${timeoutMs}; SET LOCAL search_path = pg_catalog; SELECT ${value} AS value`.replaceAll(
    /\n */g,
    ' ',
  );

/** One parameter of a connection string. The whole string may have a password, so it never leaves the server. */
const parameter = (name: string, of: string): string =>
  `substring(${of} FROM '(?:^|[ ?&])${name} *= *''?([^ ''&,]+)')`;
/** The same with its quotes and escapes, for a value that may contain anything. */
const rawParameter = (name: string, of: string): string =>
  String.raw`substring(${of} FROM E'(?:^|[ ?&])${name} *= *(''(?:[^''\\\\]|\\\\.)*''|(?:[^ &\\\\]|\\\\.)+)')`;
/** Without a quoted password, which may contain anything. */
const CONNINFO = `regexp_replace(current_setting('primary_conninfo'), 'password *= *''[^'']*''', 'password=', 'g')`;
/** What comes before the host in a URL. The lookahead keeps a login from being taken for host and port. */
const IN_URL = '^postgres[a-z]*://(?:[^/]*@)?(?![^/]*@)';

const onPrimary = (value: string): string => `CASE WHEN NOT pg_is_in_recovery() THEN ${value} END`;
const onStandby = (value: string): string => `CASE WHEN pg_is_in_recovery() THEN ${value} END`;

/** The values that a managed server may refuse. Each is an expression that works by itself. */
export const PARTS = {
  position: onPrimary(`json_build_object(
    'position', pg_current_wal_flush_lsn() - '0/0', 'walFile', pg_walfile_name(pg_current_wal_lsn()))`),
  // After a promotion, these stay where the recovery has ended.
  replay: `json_build_object('received', pg_last_wal_receive_lsn() - '0/0', 'replayed', pg_last_wal_replay_lsn() - '0/0')`,
  pause: onStandby('pg_is_wal_replay_paused()'),
  receiver: onStandby(`(
    SELECT json_build_object('pid', pid, 'status', status, 'timeline', received_tli, 'host', sender_host, 'port', sender_port,
      'silentMs', extract(epoch FROM clock_timestamp() - last_msg_receipt_time) * 1000)
    FROM pg_stat_wal_receiver
  )`),
  // The same as `pg_stat_replication`, which reads all sessions.
  senders: `(
    SELECT json_agg(json_build_object('name', application_name, 'host', host(client_addr), 'state', w.state, 'sync', sync_state,
      'isStandby', replay_lsn IS NOT NULL AND NOT EXISTS (
        SELECT FROM pg_replication_slots WHERE active_pid = w.pid AND slot_type = 'logical'
      )) ORDER BY application_name, client_addr)
    FROM pg_stat_get_wal_senders() w, pg_stat_get_activity(w.pid)
  )`,
  slots: onPrimary(`ARRAY(SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'physical')`),
  sessions: SESSIONS,
  counters: onPrimary(COUNTERS),
} as const;
export type Part = keyof typeof PARTS;

export const partQuery = (part: Part): string => message(2000, PARTS[part]);

export const TRAFFIC_QUERY = message(1000, TRAFFIC);

/** Shows that the server is alive while it refuses its status. */
export const PING_QUERY = 'SELECT 1';

/** What changes all the time, for PostgreSQL 12 and later. It reads only shared memory, and needs `pg_monitor`. */
export const statusQuery = (without: readonly Part[]): string => {
  const of = (part: Part): string => (without.includes(part) ? 'NULL' : PARTS[part]);
  return message(
    2000,
    `CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') AND pg_has_role('pg_read_all_settings', 'USAGE') THEN json_build_object(
  'pid', pg_backend_pid(),
  'startedAt', (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint,
  'version', current_setting('server_version'),
  'address', host(inet_server_addr()),
  'port', current_setting('port')::int,
  'sessions', ${of('sessions')},
  'replay', ${of('replay')},
  'primary', CASE WHEN NOT pg_is_in_recovery() THEN json_build_object(
    'wal', ${of('position')},
    'standbyNames', current_setting('synchronous_standby_names'),
    'synchronousCommit', current_setting('synchronous_commit'),
    'isReadOnly', CASE WHEN current_setting('default_transaction_read_only')::bool THEN (
      SELECT source IN ('configuration file', 'command line') FROM pg_settings WHERE name = 'default_transaction_read_only'
    ) ELSE false END,
    'slots', ${of('slots')},
    'counters', ${of('counters')}
  ) END,
  'standby', CASE WHEN pg_is_in_recovery() THEN json_build_object(
    'isPaused', ${of('pause')},
    'delay', current_setting('recovery_min_apply_delay'),
    'hasSource', ${CONNINFO} <> '',
    'slot', nullif(current_setting('primary_slot_name'), ''),
    'hasArchive', current_setting('restore_command') <> '',
    'host', coalesce(${parameter('host(?:addr)?', CONNINFO)}, substring(${CONNINFO} FROM '${IN_URL}([^:/?,]+)')),
    'port', coalesce(${parameter('port', CONNINFO)}, substring(${CONNINFO} FROM '${IN_URL}[^:/?,]+:([0-9]+)')),
    'name', coalesce(${rawParameter('application_name', CONNINFO)}, nullif(current_setting('cluster_name'), ''), 'walreceiver'),
    'receiver', ${of('receiver')}
  ) END,
  'senders', ${of('senders')}
) END`,
  );
};

/** What needs the disk, and so is read only once in a session. `pg_wal` may have very many files, hence the short timeout. */
export const FILE_QUERIES = {
  systemId: message(500, '(pg_control_system()).system_identifier::text'),
  timeline: message(
    500,
    'greatest((pg_control_checkpoint()).timeline_id, (pg_control_recovery()).min_recovery_end_timeline)',
  ),
  wal: message(
    500,
    `(SELECT json_build_object('oldest', min(substr(name, 9)), 'segmentBytes', pg_size_bytes(current_setting('wal_segment_size')))
    FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$')`,
  ),
} as const;

const Standby = z.object({
  isPaused: z.boolean().nullable(),
  delay: z.string(),
  hasSource: z.boolean(),
  hasArchive: z.boolean(),
  slot: z.string().nullish(),
  host: z.string().nullable(),
  port: z.string().nullable(),
  name: z.string(),
  receiver: z
    .object({
      pid: z.number(),
      status: z.string(),
      timeline: z.number().nullable(),
      host: z.string().nullable(),
      port: z.number().nullable(),
      silentMs: z.number().nullable(),
    })
    .nullable(),
});
const Primary = z.object({
  wal: z.object({ position: z.number(), walFile: z.string() }).nullable(),
  standbyNames: z.string(),
  synchronousCommit: z.string(),
  isReadOnly: z.boolean(),
  slots: z.array(z.string()).nullish(),
  counters: Counters.nullish(),
});
const Row = z.object({
  startedAt: z.number(),
  version: z.string(),
  address: z.string().nullable(),
  port: z.number(),
  replay: z.object({ received: z.number().nullable(), replayed: z.number().nullable() }).nullable(),
  sessions: Sessions.nullish(),
  primary: Primary.nullable(),
  standby: Standby.nullable(),
  senders: z
    .array(
      z.object({
        name: z.string(),
        host: z.string().nullable(),
        state: z.string(),
        sync: z.string(),
        isStandby: z.boolean(),
      }),
    )
    .nullable(),
});
type Row = z.infer<typeof Row>;

/** A managed server may withhold any of it. */
const Files = z.object({
  systemId: z.string().nullable().catch(null),
  timeline: z.number().nullable().catch(null),
  wal: z.object({ oldest: z.string(), segmentBytes: z.number() }).nullable().catch(null),
});
type Files = z.infer<typeof Files>;

export const DEFAULT_PORT = 5432;

/** Where a WAL segment begins. @param name the last 16 digits of its file */
export const segmentStart = (name: string, segmentBytes: number): number =>
  Number(`0x${name.slice(0, 8)}`) * 2 ** 32 + Number(`0x${name.slice(8, 16)}`) * segmentBytes;

/** The timeline in the name of a WAL file. */
export const timelineOf = (walFile: string): number => Number(`0x${walFile.slice(0, 8)}`);

/** How many standbys a commit waits for, by `synchronous_standby_names` (its grammar is in syncrep_gram.y). */
export const standbysNeeded = (names: string): number =>
  names.trim() === '' ? 0 : Number(/^\s*(?:first|any)?\s*(\d+)\s*\(/i.exec(names)?.[1] ?? 1);

/** The name under which a primary lists a standby, from its connection string or URL. */
const applicationNameOf = (value: string): string =>
  value
    .replace(/^'(.*)'$/, '$1')
    .replaceAll(/\\(.)/g, '$1')
    .replaceAll(/%([2-7][\dA-F])/gi, (_all, code: string) => String.fromCodePoint(Number(`0x${code}`)))
    .slice(0, 63);

const primaryOf = (
  primary: z.infer<typeof Primary>,
  { senders, replay }: Row,
  { wal }: Files,
  refused: readonly Part[],
) => {
  const { standbyNames, synchronousCommit, isReadOnly, slots, counters } = primary;
  const position = primary.wal?.position ?? null;
  const needed = /^(?:off|local)$/.test(synchronousCommit) ? 0 : standbysNeeded(standbyNames);
  const confirmers = (senders ?? []).filter(
    ({ sync, state }) => sync !== 'async' && /^(?:streaming|stopping)$/.test(state),
  );
  return {
    role: 'primary',
    timeline: primary.wal && timelineOf(primary.wal.walFile),
    position,
    // Without a receiver, it has only recovered from a crash.
    promotedAt: replay?.received == null ? null : replay.replayed,
    oldest: wal && segmentStart(wal.oldest, wal.segmentBytes),
    needed: refused.includes('senders') ? null : needed,
    confirmers: confirmers.map(({ name }) => name),
    replicaNames: (senders ?? []).map(({ name }) => name),
    isReadOnly,
    // One text, so that having none differs from not being told.
    slots: slots && `(${slots.join(' ')})`,
    ...counters,
  };
};

const standbyOf = (
  standby: z.infer<typeof Standby>,
  { replay, sessions }: Row,
  { timeline }: Files,
  refused: readonly Part[],
) => {
  const { received = null, replayed = null } = replay ?? {};
  const { isPaused, delay, hasSource, hasArchive, slot, name, receiver } = standby;
  const wait = sessions?.replay ?? null;
  const isStreaming = receiver?.status === 'streaming';
  // The last record may have arrived only in part, even from an idle primary.
  const isCaughtUp = isStreaming && /^RecoveryWal(?:Stream|All)$/.test(wait ?? '');
  const last = replay && Math.max(received ?? 0, replayed ?? 0);
  const readsFrom = hasSource ? (hasArchive ? 'both' : 'stream') : hasArchive ? 'archive' : 'nothing';
  const isHidden = refused.includes('receiver');
  return {
    role: 'standby',
    // That of the control file may be from before a switchover.
    timeline: isHidden ? null : ((isStreaming ? receiver.timeline : null) ?? timeline),
    received: last,
    replayed: isCaughtUp ? last : replayed,
    receiver: isStreaming ? receiver.pid : null,
    // A reader of Amazon Aurora has no source, and follows its writer through their storage.
    readsFrom: isHidden && (readsFrom !== 'archive' || refused.includes('replay')) ? null : readsFrom,
    isPaused,
    isDelayed: delay !== '0',
    wait,
    slot,
    name: applicationNameOf(name),
  };
};

const neighborsOf = ({ port, standby, senders }: Row): Neighbors => {
  const { receiver = null, hasSource = false } = standby ?? {};
  const place = {
    host: receiver?.host ?? standby?.host ?? '',
    port: receiver?.port ?? Number(standby?.port ?? DEFAULT_PORT),
  };
  return {
    port,
    source: hasSource
      ? {
          ...place,
          isHeard: receiver?.status === 'streaming',
          lastHeardMs: receiver?.silentMs == null ? null : Math.max(0, Math.round(receiver.silentMs)),
        }
      : null,
    upstreams: hasSource ? [{ ...place, id: '' }] : [],
    replicaHosts: (senders ?? []).flatMap(({ host, isStandby }) => (isStandby ? (host ?? 'localhost') : [])),
  };
};

/**
 * What the rules in `postgresql.ts` read.
 * @param value that of `statusQuery`
 * @param files those of `FILE_QUERIES`, by their names
 * @param refused the parts that the query has left out
 * @param pools the queues of a pooler in between; null: it doesn't show them
 * @throws ZodError if the value is something else
 */
export const statusOf = (
  value: unknown,
  files: unknown,
  refused: readonly Part[] = [],
  pools: readonly WaitSeen[] | null = [],
): object => {
  const [row, read] = [Row.parse(value), Files.parse(files)];
  const { startedAt, version, address, port, primary, standby, sessions } = row;
  return {
    systemId: read.systemId,
    isPartial: refused.length > 0,
    // Nothing else tells copies of one database apart.
    processId: String(startedAt),
    startedAt: Math.round(startedAt / 1000),
    version: version.split(' ')[0],
    address,
    port,
    ...(primary && primaryOf(primary, row, read, refused)),
    ...(standby && standbyOf(standby, row, read, refused)),
    waiting: [...waitsOf(sessions ?? {}, primary?.wal?.position ?? null), ...(pools ?? [])],
    activity: activityOf(sessions, primary?.counters),
    isPoolHidden: pools === null,
    neighbors: neighborsOf(row),
  };
};
