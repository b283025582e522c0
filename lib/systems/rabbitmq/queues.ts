import { z } from 'zod';

import type { Body } from '#lib/consensus/readings/rules.ts';
import type { FieldValue, GroupSeen } from '#lib/model/clusters/reading.ts';
import { majorityOf } from '#lib/model/clusters/quorum-rules.ts';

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

const idOf = ({ vhost, name }: Queue): string => `${vhost} ${name}`;

const groupOf = (
  queue: Queue,
  leader: string | undefined,
  replicas: readonly string[],
  inSync: readonly string[],
  minInSync: number,
): GroupSeen => ({
  id: idOf(queue),
  // A queue that has lost its majority still names its leader.
  leader: inSync.length < minInSync ? null : (leader ?? null),
  replicas: replicas.length,
  inSync: inSync.length,
  minInSync,
  replicaIds: replicas.join(' '),
  inSyncIds: inSync.join(' '),
});

const groupsOf = (queue: Queue, declared?: GroupSeen): GroupSeen[] => {
  const { type, state, node, online = [] } = queue;
  if (type === 'stream' || queue.members !== undefined) {
    // With the totals, a stream names only its replicas that are online.
    const members = queue.members ?? declared?.replicaIds?.split(' ') ?? online;
    const named = queue.leader ?? declared?.leader ?? undefined;
    const leader = type === 'stream' ? (named ?? online[0]) : named;
    const group = groupOf(queue, leader, members, online, majorityOf(members.length));
    return [type === 'quorum' && members.length < 3 ? { ...group, isFaultTolerant: true } : group];
  }
  if (node === undefined || isTemporary(queue)) return [];
  // A classic queue, with its mirrors before RabbitMQ 4.
  const { slave_nodes: mirrors = [], synchronised_slave_nodes: synced = [] } = queue;
  return [groupOf(queue, node, [node, ...mirrors], DEAD.includes(state) ? [] : [node, ...synced], 1)];
};

/** From the list without totals, what the other one leaves out: queues that are down, and the replicas of streams. */
export const declaredIn = (body: Body): GroupSeen[] | null =>
  listIn(body)?.flatMap((queue) =>
    groupsOf(queue).filter(({ leader }) => leader === null || queue.type === 'stream'),
  ) ?? null;

const isGroup = (value: unknown): value is GroupSeen =>
  typeof value === 'object' && value !== null && 'inSync' in value;

/** The queues and streams that outlast a restart; null if the body is no list of queues. @param declared see `declaredIn` */
export const queuesIn = (body: Body, declared: FieldValue | undefined): GroupSeen[] | null => {
  const others: readonly unknown[] = Array.isArray(declared) ? declared : [];
  const byId = new Map(others.filter(isGroup).map((group) => [group.id, group]));
  const listed = listIn(body)?.flatMap((queue) => groupsOf(queue, byId.get(idOf(queue))));
  if (listed === undefined) return null;
  for (const { id } of listed) byId.delete(id);
  return [...listed, ...byId.values()];
};

export const hasTemporaryQueues = (body: Body): boolean => listIn(body)?.some(isTemporary) === true;
