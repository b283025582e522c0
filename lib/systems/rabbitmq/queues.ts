import { z } from 'zod';

import type { Body } from '#lib/consensus/readings/rules.ts';
import { majorityOf } from '#lib/consensus/view/quorum/quorum.ts';
import type { GroupSeen } from '#lib/model/clusters/reading.ts';

/** RabbitMQ writes an empty text for a value that it lacks. */
const nodes = z.array(z.string()).optional().catch(undefined);
const text = z.string().min(1).optional().catch(undefined);

const Queue = z.object({
  vhost: z.string(),
  name: z.string(),
  type: text,
  state: text,
  node: text,
  durable: z.boolean().catch(true),
  exclusive: z.boolean().catch(false),
  auto_delete: z.boolean().catch(false),
  leader: text,
  members: nodes,
  online: nodes,
  slave_nodes: nodes,
  synchronised_slave_nodes: nodes,
});
type Queue = z.infer<typeof Queue>;

export const QUEUE_COLUMNS = Object.keys(Queue.shape);

const DEAD: readonly unknown[] = ['down', 'crashed', 'stopped'];

const parsed = new WeakMap<Body, readonly Queue[] | null>();

const listIn = (body: Body): readonly Queue[] | null => {
  if (!parsed.has(body))
    parsed.set(body, z.array(Queue).safeParse(body.kind === 'json' ? body.value : null).data ?? null);
  return parsed.get(body) ?? null;
};

/** Its clients expect to lose it, and declare it again. */
const isTemporary = ({ durable, exclusive, auto_delete: isAutoDelete }: Queue): boolean =>
  !durable || exclusive || isAutoDelete;

const groupOf = (
  { vhost, name }: Queue,
  leader: string | undefined,
  replicas: readonly string[],
  inSync: readonly string[],
  minInSync: number,
): GroupSeen => ({
  id: `${vhost} ${name}`,
  // A queue that has lost its majority still names its leader.
  leader: inSync.length < minInSync ? null : (leader ?? null),
  replicas: replicas.length,
  inSync: inSync.length,
  minInSync,
  replicaIds: replicas.join(' '),
  inSyncIds: inSync.join(' '),
});

const groupsOf = (queue: Queue): GroupSeen[] => {
  const { state, node, leader, members, online = [] } = queue;
  if (members !== undefined) return [groupOf(queue, leader, members, online, majorityOf(members.length))];
  if (node === undefined || isTemporary(queue)) return [];
  // A classic queue, with its mirrors before RabbitMQ 4. Of a queue that is down, only its last node is known.
  const { slave_nodes: mirrors = [], synchronised_slave_nodes: synced = [] } = queue;
  return [groupOf(queue, node, [node, ...mirrors], DEAD.includes(state) ? [] : [node, ...synced], 1)];
};

/** The queues and streams that outlast a restart, from `/api/queues`; null if that is no list of queues. */
export const queuesIn = (body: Body): GroupSeen[] | null => listIn(body)?.flatMap(groupsOf) ?? null;

export const hasTemporaryQueues = (body: Body): boolean => listIn(body)?.some(isTemporary) === true;
