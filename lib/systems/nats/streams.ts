import { z } from 'zod';

import type { Body } from '#lib/consensus/readings/rules.ts';
import type { GroupSeen } from '#lib/model/clusters/reading.ts';
import { majorityOf } from '#lib/model/clusters/quorum-rules.ts';
import type { LimitSeen } from '#lib/model/risks/limit.ts';

/** Followers respond to the leader every second, and elect another after four to nine without it. */
export const SILENT_MS = 4000;

const Replica = z.object({
  name: z.string(),
  offline: z.boolean().default(false),
  /** Nanoseconds since it was last heard; zero: never. */
  active: z.number().default(0),
  /** It has no vote yet, or none any more. */
  pending: z.boolean().default(false),
});
const Cluster = z.object({ leader: z.string().optional(), replicas: z.array(Replica).default([]) });
const time = z.string().transform(Date.parse);
const State = z.object({
  bytes: z.number().default(0),
  messages: z.number().default(0),
  first_seq: z.number().default(0),
  first_ts: time.default(0),
  last_seq: z.number().default(0),
  last_ts: time.default(0),
});
const Detail = z.object({
  name: z.string(),
  created: time.nullable().default(null),
  cluster: Cluster.optional(),
  state: State.prefault({}),
  config: z.object({ storage: z.string(), num_replicas: z.number().optional() }).optional(),
});
const Jsz = z.object({
  account_details: z.array(z.object({ name: z.string(), stream_detail: z.array(Detail).default([]) })),
});
export type Stream = z.infer<typeof Detail> & { readonly id: string };

/** `current` stays true for ten seconds after a failure, and is false whenever a write is under way. */
const isHeard = ({ offline, active }: z.infer<typeof Replica>): boolean =>
  !offline && active > 0 && active < SILENT_MS * 1e6;

/** A server is among the replicas that it lists only while it knows no leader. A follower hears only the leader. */
const groupOf = (id: string, { leader, replicas: all }: z.infer<typeof Cluster>): GroupSeen => {
  const listed = all.filter(({ pending }) => !pending);
  const replicas = Math.max(1, listed.length + (leader === undefined ? 0 : 1));
  const group = { id, replicas, minInSync: majorityOf(replicas) };
  const followed = all.find(({ name }) => name === leader);
  if (leader === undefined || (followed !== undefined && !isHeard(followed)))
    return { ...group, leader: null, inSync: 0 };
  const others = listed.filter(followed === undefined ? isHeard : ({ offline }) => !offline);
  const idsOf = (some: typeof all): string => [leader, ...some.map(({ name }) => name)].join(' ');
  const ids = followed === undefined ? { replicaIds: idsOf(listed), inSyncIds: idsOf(others) } : {};
  // A leader that is cut off keeps its claim for a while, and mustn't contradict the one that has replaced it.
  const leads = followed !== undefined || 1 + others.length >= group.minInSync;
  return { ...group, leader: leads ? leader : null, inSync: 1 + others.length, ...ids };
};

const parsed = new WeakMap<Body, readonly Stream[] | null>();

/** The streams that a server holds, from `/jsz?streams=true`; null if it lists no accounts. */
export const streamsListedIn = (body: Body): readonly Stream[] | null => {
  if (!parsed.has(body)) {
    const accounts = Jsz.safeParse(body.kind === 'json' ? body.value : null).data?.account_details;
    const streams = accounts?.flatMap(({ name, stream_detail: details }) =>
      details.map((detail) => ({ ...detail, id: `${name} ${detail.name}` })),
    );
    parsed.set(body, streams ?? null);
  }
  return parsed.get(body) ?? null;
};

export const streamsIn = (body: Body): GroupSeen[] | null =>
  streamsListedIn(body)?.flatMap(({ id, cluster }) => (cluster === undefined ? [] : groupOf(id, cluster))) ??
  null;

/** The response must include the configurations. */
export const memoryStreamsIn = (body: Body): string[] | null =>
  streamsListedIn(body)?.flatMap(({ id, config }) => (config?.storage === 'memory' ? id : [])) ?? null;

/** The largest stream on disk, and that in memory. The response must include the configurations. */
export const largestStreamsIn = (body: Body): LimitSeen[] =>
  [
    ...Map.groupBy(streamsListedIn(body) ?? [], ({ config }) =>
      config?.storage === 'memory' ? 'memory' : 'quota',
    ),
  ].map(([resource, streams]) => {
    const { name, state } = streams.reduce((most, each) =>
      each.state.bytes > most.state.bytes ? each : most,
    );
    return { resource, part: name, holder: 'stream', held: state.bytes };
  });

/** The response must include the configurations. */
export const hasSingleCopy = (body: Body): boolean =>
  streamsListedIn(body)?.some(({ config }) => config?.storage === 'file' && config.num_replicas === 1) ===
  true;
