import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';
import type { LogLine } from '#lib/model/evidence/evidence.ts';

import { countsOf, flattened, settingsOf, tableOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';
import { sessionTable } from '../session-table.ts';

const GRANT = "db.getSiblingDB('admin').grantRolesToUser('quorate', ['clusterMonitor'])";

const run = (request: string, ...commands: object[]): RequestKind => ({
  protocol: 'mongodb',
  request,
  statements: commands.map((command) =>
    JSON.stringify({ ...command, maxTimeMS: 2000, $readPreference: { mode: 'nearest' }, $db: 'admin' }),
  ),
  parse: 'json',
});

/** The documents of a command never leave the server: only the name of its first field does. */
const operations = (request: string, options: object, ...stages: object[]): RequestKind =>
  run(request, {
    aggregate: 1,
    pipeline: [{ $currentOp: { allUsers: true, ...options } }, ...stages],
    cursor: { batchSize: 1000 },
  });

const batchOf = <T>(row: z.ZodType<T>, body: unknown): T[] =>
  z.tuple([z.object({ cursor: z.object({ firstBatch: z.array(row) }) })]).parse(body)[0].cursor.firstBatch;

const text = z.string().nullish();
const Operation = z.object({
  opid: z.union([z.number(), z.string()]).optional(),
  user: text,
  appName: text,
  client: text,
  ns: text,
  verb: text,
  planSummary: text,
  msg: text,
  active: z.boolean().optional(),
  waitingForLock: z.boolean().optional(),
  waitingForFlowControl: z.boolean().optional(),
  micros: z.number().nullish(),
});

const Entry = z.object({ t: z.object({ $date: z.string() }), s: z.string() });

/** Only warnings and worse: a line about a slow query has its documents. */
const lineOf = (line: string): LogLine[] => {
  const entry = /"s":"[WEF]"/.test(line.slice(0, 80)) ? Entry.safeParse(JSON.parse(line)).data : undefined;
  return entry === undefined ? [] : [{ at: Date.parse(entry.t.$date), line }];
};

const withoutPort = (client: string | null | undefined): string => client?.replace(/:\d+$/, '') ?? '';

export const inspections: Inspections = {
  sessions: {
    command: 'db.currentOp()',
    grant: GRANT,
    request: operations(
      'sessions',
      { idleSessions: true },
      {
        $match: {
          $or: [{ client: { $exists: true } }, { transaction: { $exists: true } }],
          ns: { $ne: 'local.oplog.rs' },
          'command.hello': { $exists: false },
          'command.isMaster': { $exists: false },
          'command.pipeline.$currentOp': { $exists: false },
        },
      },
      {
        $project: {
          ...Object.fromEntries(Object.keys(Operation.shape).map((name) => [name, 1])),
          user: { $arrayElemAt: ['$effectiveUsers.user', 0] },
          verb: { $arrayElemAt: [{ $map: { input: { $objectToArray: '$command' }, in: '$$this.k' } }, 0] },
          micros: { $ifNull: ['$transaction.timeOpenMicros', '$microsecs_running'] },
        },
      },
      { $sort: { micros: -1 } },
      { $limit: 200 },
    ),
    read: (body) => ({
      table: sessionTable(
        batchOf(Operation, body).map((each) => ({
          id: String(each.opid ?? '–'),
          blockers: [],
          user: each.user ?? '',
          client: each.appName ?? withoutPort(each.client),
          state:
            (['waitingForLock', 'waitingForFlowControl'] as const).find((name) => each[name] === true) ??
            each.msg ??
            (each.active === false ? 'idle in transaction' : 'active'),
          ageMs: (each.micros ?? 0) / 1000,
          // The summary of a plan names fields, but has no values.
          statement: [each.verb, each.ns, each.planSummary].filter(Boolean).join(' '),
        })),
      ),
    }),
  },
  connections: {
    command: 'db.currentOp(true)',
    grant: GRANT,
    request: operations(
      'connections',
      { idleConnections: true },
      { $match: { client: { $exists: true } } },
      { $project: { client: 1, appName: 1 } },
    ),
    read: (body) => ({
      table: countsOf(
        batchOf(Operation, body).map(({ client, appName }) => ({
          host: withoutPort(client),
          application: appName,
        })),
      ),
    }),
  },
  members: {
    command: 'rs.status()',
    grant: GRANT,
    request: run('members', { replSetGetStatus: 1 }),
    read: (body) => {
      const Member = z.object({
        name: z.string(),
        stateStr: z.string(),
        syncSourceHost: text,
        lastHeartbeatMessage: text,
        infoMessage: text,
      });
      return { table: tableOf(z.tuple([z.object({ members: z.array(Member) })]).parse(body)[0].members) };
    },
  },
  errors: {
    command: "db.adminCommand({ getLog: 'global' })",
    grant: GRANT,
    request: run('errors', { getLog: 'global' }),
    read: (body) => ({
      // The server cuts long lines, which then are no JSON.
      lines: z
        .tuple([z.object({ log: z.array(z.string()) })])
        .parse(body)[0]
        .log.filter((line) => line.endsWith('}'))
        .flatMap(lineOf),
    }),
  },
  settings: {
    command: "db.adminCommand({ getParameter: '*' })",
    grant: GRANT,
    request: run('settings', { getParameter: '*' }, { getCmdLineOpts: 1 }),
    read: (body) => {
      const [parameters, { parsed }] = z.tuple([z.unknown(), z.object({ parsed: z.unknown() })]).parse(body);
      return settingsOf(
        { ...flattened(parameters), ...flattened(parsed) },
        /^(?:ok|operationTime)$|^featureFlag/,
      );
    },
  },
};
