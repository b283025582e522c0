import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';

import { flattened, propertiesOf, SAMPLE_MS, SAMPLES, settingsOf, tableOf } from '../inspection.ts';
import type { Inspection, Inspections } from '../inspection.ts';

const get = (path: string): RequestKind => ({ path, parse: 'json', okStatus: [200] });

const Timers = z.object({
  Samples: z
    .array(z.object({ Name: z.string(), Count: z.number(), Mean: z.number(), Max: z.number() }))
    .nullish(),
});
/** How long a leader and a follower take to put entries of the log on their disk. */
const STORES = /\.raft\.(?:leader\.dispatchLog|rpc\.appendEntries\.storeLogs|boltdb\.storeLogs)$/;

/** The interval in which a disk turns slow has many quick writes from before. */
const LONGEST_MS = 1000;

/** The timers of the last interval that has ended, which is a second for Nomad, and ten for the others. */
export const storageAt = (path: string, command: string): Inspection => ({
  command,
  request: get(path),
  read: (_last, samples) => {
    const timers = samples
      .flatMap((body) => Timers.parse(body).Samples ?? [])
      .filter(({ Name }) => STORES.test(Name));
    const slow = timers.filter(({ Mean, Max }) => Mean >= SAMPLE_MS || Max >= LONGEST_MS);
    const rows = new Map([...timers, ...slow].map((each) => [each.Name, each]));
    return {
      fault: slow.length > 0 ? 'sync-slow' : undefined,
      table: tableOf(
        [...rows.values()].map(({ Name: name, Count: count, Mean, Max }) => ({
          name,
          count,
          mean: `${Mean.toFixed(1)} ms`,
          max: `${Max.toFixed(1)} ms`,
        })),
      ),
    };
  },
});

const RAFT = /^(?:state|term|last_contact|last_log_index|commit_index|applied_index|fsm_pending|num_peers)$/;
const raftOf = (stats: Readonly<Record<string, string>>) =>
  propertiesOf(Object.fromEntries(Object.entries(stats).filter(([name]) => RAFT.test(name))));
const Stats = z.object({ raft: z.record(z.string(), z.string()) });

const members = (program: string): Inspection => ({
  command: `${program} operator raft list-peers -stale`,
  grant: program === 'consul' ? 'operator = "read"' : 'operator { policy = "read" }',
  request: get('/v1/operator/raft/configuration?stale'),
  read: (body) => {
    const Server = z.object({
      Node: z.string(),
      Address: z.string(),
      Leader: z.boolean(),
      Voter: z.boolean(),
    });
    return { table: tableOf(z.object({ Servers: z.array(Server) }).parse(body).Servers) };
  },
});

export const consulInspections: Inspections = {
  storage: storageAt('/v1/agent/metrics', 'GET /v1/agent/metrics'),
  health: {
    command: 'consul info',
    request: get('/v1/agent/self'),
    read: (body) => ({ table: raftOf(z.object({ Stats }).parse(body).Stats.raft) }),
  },
  members: members('consul'),
  settings: {
    command: 'GET /v1/agent/self',
    request: get('/v1/agent/self'),
    read: (body) =>
      settingsOf(
        flattened(z.object({ DebugConfig: z.unknown() }).parse(body).DebugConfig),
        /^(?:Version|Revision|Build)/,
      ),
  },
};

export const nomadInspections: Inspections = {
  storage: { ...storageAt('/v1/metrics', 'nomad operator metrics'), samples: SAMPLES },
  health: {
    command: 'nomad agent-info',
    request: get('/v1/agent/self'),
    read: (body) => ({ table: raftOf(z.object({ stats: Stats }).parse(body).stats.raft) }),
  },
  members: members('nomad'),
  settings: {
    command: 'GET /v1/agent/self',
    request: get('/v1/agent/self'),
    read: (body) => settingsOf(flattened(z.object({ config: z.unknown() }).parse(body).config), /^Version\./),
  },
};
