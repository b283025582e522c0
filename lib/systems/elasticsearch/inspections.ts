import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';

import { countsOf, flattened, Row, settingsOf, tableOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';

const get = (path: string): RequestKind => ({ path, parse: 'json', okStatus: [200] });

const SNAPSHOTS = 2;
/** A thread, what all snapshots of its stack have in common, and the first frames of that. */
const THREAD = new RegExp(
  String.raw`thread '([^']*)'\n\s*(?:${SNAPSHOTS}/${SNAPSHOTS} snapshots sharing following \d+ elements)\n\s*(\S+)`,
  'g',
);
const SYNCS = /FileDispatcherImpl\.force/;
const IDLE = /park|\.wait|sleep|epoll|Worker\.run|Thread(?:Impl)?\.\w*(?:dump|Info)/i;

const busyThreadsIn = (body: unknown): { name: string; frame: string }[] =>
  Array.from(z.string().parse(body).matchAll(THREAD), ([, name = '', frame = '']) => ({
    name,
    frame,
  })).filter(({ frame }) => !IDLE.test(frame));

const Explanation = z.object({
  index: z.string(),
  shard: z.number(),
  primary: z.boolean(),
  unassigned_info: z.object({ reason: z.string() }).optional(),
  allocate_explanation: z.string().optional(),
  node_allocation_decisions: z
    .array(
      z.object({
        node_name: z.string(),
        deciders: z.array(z.object({ explanation: z.string() })).default([]),
      }),
    )
    .default([]),
});

export const inspections: Inspections = {
  threads: {
    command: 'GET _nodes/hot_threads',
    // Threads that wait for the disk use no CPU, so they aren't among the first few.
    request: {
      path: `/_nodes/_local/hot_threads?threads=200&snapshots=${SNAPSHOTS}&interval=300ms`,
      parse: 'text',
      okStatus: [200],
    },
    // Each takes stacks, which pauses the JVM for a moment.
    samples: 2,
    read: (last, [first]) => {
      const threads = busyThreadsIn(last);
      const earlier = busyThreadsIn(first).filter((each) => SYNCS.test(each.frame));
      const isSlow = threads.some(
        ({ name, frame }) => SYNCS.test(frame) && earlier.some((each) => each.name === name),
      );
      const rows = threads.map(({ name, frame }) => ({
        pool: /\]\[([\w-]+)\](?:\[T#\d+\])?$/.exec(name)?.[1] ?? name,
        in: frame.replace(/^.*\/|\(.*$/g, ''),
      }));
      return { table: countsOf(rows), fault: isSlow ? 'sync-slow' : undefined };
    },
  },
  storage: {
    command: 'GET _cat/allocation',
    request: get('/_cat/allocation?format=json&h=node,shards,disk.percent,disk.avail&s=disk.percent:desc'),
    ofCluster: true,
    read: (body) => ({ table: tableOf(z.array(Row).parse(body)) }),
  },
  data: {
    command: 'GET _cluster/allocation/explain',
    // It is a bad request if all shards are assigned.
    request: { path: '/_cluster/allocation/explain', parse: 'json', okStatus: [200, 400] },
    ofCluster: true,
    read: (body) => {
      const found = Explanation.safeParse(body).data;
      if (found === undefined) return { table: tableOf([]) };
      const shard = `${found.index}[${found.shard}] ${found.primary ? 'primary' : 'replica'}`;
      return {
        table: tableOf([
          { shard, node: '', explanation: `${found.unassigned_info?.reason}: ${found.allocate_explanation}` },
          ...found.node_allocation_decisions.map(({ node_name: node, deciders: [first] }) => ({
            shard,
            node,
            explanation: first?.explanation,
          })),
        ]),
      };
    },
  },
  settings: {
    command: 'GET _cluster/settings',
    // Without the defaults, these are the few that somebody has set.
    request: get('/_cluster/settings?flat_settings=true'),
    read: (body) => {
      const { persistent, transient } = z
        .object({ persistent: z.unknown(), transient: z.unknown() })
        .parse(body);
      return settingsOf({ ...flattened(persistent), ...flattened(transient) });
    },
  },
};
