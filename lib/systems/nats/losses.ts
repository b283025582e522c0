import { z } from 'zod';

import type { Body, Rules, Scope } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import { LOSS_REPORTED_MS } from '#lib/model/clusters/data-loss.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import { streamsListedIn } from './streams.ts';
import type { Stream } from './streams.ts';

type Fields = Scope['fields'];

/** How long after a restart a stream may take to return. Later, one of that name may be another one. */
const RETURNS_WITHIN_MS: Ms = 600_000;

/** How far a stream with messages had come, and the id that its server had then. That changes with every start. */
const Position = z.object({
  id: z.string(),
  run: z.string(),
  /** NATS 2.9 doesn't report it. */
  created: z.number().nullable(),
  sequence: z.number(),
  storedAt: z.number(),
  isInMemory: z.boolean(),
});
type Position = z.infer<typeof Position>;

const textsOf = (value: FieldValue | undefined): readonly string[] => (isStrings(value) ? value : []);

/** Whether a stream lacks a message that it had. A purge keeps the sequence, and new messages may have passed it again. */
const hasGoneBack = ({ sequence, storedAt }: Position, { state }: Stream): boolean =>
  state.last_seq < sequence ||
  (state.messages > 0 && state.first_seq <= sequence && state.first_ts > storedAt);

/** What has become of a stream since its server restarted. `open`: it isn't back yet, or may still catch up. */
const fateOf = (
  was: Position,
  stream: Stream | undefined,
  { name, isAlone, doubted }: Fields,
): 'kept' | 'open' | 'doubted' | 'lost' => {
  // A server without a cluster forgets such a stream, whether or not a client creates it again.
  if (isAlone === true && was.isInMemory) return 'lost';
  if (stream === undefined) return 'open';
  if (stream.created !== was.created || !hasGoneBack(was, stream)) return 'kept';
  if (stream.cluster !== undefined && stream.cluster.leader !== name) return 'open';
  // A new leader may have yet to apply what its replicas have committed.
  const hasReplicas = (stream.cluster?.replicas.length ?? 0) > 0;
  return hasReplicas && !textsOf(doubted).includes(was.id) ? 'doubted' : 'lost';
};

const compare = (now: Fields, before: Fields, body: Body) => {
  const run = String(now.run);
  const streams = new Map(streamsListedIn(body)?.map((stream) => [stream.id, stream]));
  const isRecent = Number(now.observedAt) - Number(now.runSeenAt) < RETURNS_WITHIN_MS;
  const earlier = isRecent ? textsOf(before.positions).map((text) => Position.parse(JSON.parse(text))) : [];
  const {
    open = [],
    doubted = [],
    lost = [],
  } = Object.groupBy(
    earlier.filter((was) => was.run !== run),
    (was) => fateOf(was, streams.get(was.id), before),
  );
  const positions = new Map<string, Position>();
  const inMemory = new Set(textsOf(now.memoryGroups));
  for (const { id, created, state } of streams.values())
    if (state.messages > 0) {
      const { last_seq: sequence, last_ts: storedAt } = state;
      positions.set(id, { id, run, created, sequence, storedAt, isInMemory: inMemory.has(id) });
    }
  for (const was of [...open, ...doubted]) positions.set(was.id, was);
  return {
    positions: Array.from(positions.values(), (each) => JSON.stringify(each)),
    doubted: doubted.map(({ id }) => id),
    lost: lost.map(({ id }) => id),
  };
};

const compared = new WeakMap<Body, ReturnType<typeof compare>>();

const comparisonOf = (now: Fields, before: Fields, body: Body): ReturnType<typeof compare> => {
  const found = compared.get(body) ?? compare(now, before, body);
  compared.set(body, found);
  return found;
};

const numberOf = (value: FieldValue | undefined): number | null => (typeof value === 'number' ? value : null);

/** Whether a server has come back from a restart without messages that it had, from `/jsz?streams=true`. */
export const losses: Rules<'run' | 'runSeenAt' | 'doubted'> = {
  run: { json: 'server_id' },
  runSeenAt: {
    derive: (now, before) => numberOf(now.run === before.run ? before.runSeenAt : now.observedAt),
  },
  positions: { derive: (...read) => comparisonOf(...read).positions },
  doubted: { derive: (...read) => comparisonOf(...read).doubted },
  dataLostAt: {
    derive: (now, before, body) =>
      numberOf(comparisonOf(now, before, body).lost.length > 0 ? now.observedAt : before.dataLostAt),
  },
  lostGroups: {
    derive: (now, before, body) => {
      const isReported = Number(now.observedAt) - Number(now.dataLostAt ?? -Infinity) < LOSS_REPORTED_MS;
      const all = new Set([...textsOf(before.lostGroups), ...comparisonOf(now, before, body).lost]);
      return isReported ? [...all] : null;
    },
  },
};
