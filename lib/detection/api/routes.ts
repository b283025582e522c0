import { clientAddress, isLoopbackAddress } from '#lib/http/client-address.ts';
import { Problem } from '#lib/http/problem.ts';
import { text } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import { currentPeer } from '#lib/http/server.ts';

import {
  HeartbeatBatchAnswerSchema,
  HeartbeatBatchSchema,
  HeartbeatSchema,
  MAX_NODE_NAME,
} from './schema.ts';
import type { PushedHeartbeat } from './schema.ts';
import { live } from './services.ts';

const JOB = { job: text('the push job, where the token does not say which one') };

const isRemote = ({ headers }: Request): boolean =>
  !isLoopbackAddress(clientAddress(currentPeer(), headers.get('x-forwarded-for'), []));

const arrived = (node: string, heartbeat: PushedHeartbeat, isFromElsewhere: boolean) => ({
  node,
  incarnation: heartbeat.incarnation ?? null,
  seq: heartbeat.seq ?? null,
  intervalMs: heartbeat.intervalMs ?? null,
  labels: heartbeat.labels ?? {},
  arrivedAt: Date.now(),
  isRemote: isFromElsewhere,
});

export const heartbeatRoutes = [
  route('post /api/heartbeats', {
    summary: 'A batch of pushed heartbeats; carries the token of a push job as `Authorization: Bearer`',
    access: 'push',
    query: JOB,
    body: HeartbeatBatchSchema,
    isForeignBody: true, // a refused heartbeat would make its node look down
    answer: HeartbeatBatchAnswerSchema,
    handle: async ({ request, body, jobs }) => {
      const isFromElsewhere = isRemote(request);
      const heartbeats = body.map((heartbeat) => arrived(heartbeat.node, heartbeat, isFromElsewhere));
      const { accepted, rejected } = await live().detection.push(heartbeats, jobs);
      return { accepted, rejected: [...rejected] };
    },
  }),
  route('post /api/heartbeats/{node}', {
    summary: 'One pushed heartbeat; carries the token of a push job as `Authorization: Bearer`',
    access: 'push',
    query: JOB,
    body: HeartbeatSchema,
    isForeignBody: true,
    handle: async ({ request, params: { node }, body, jobs }) => {
      if (node.length > MAX_NODE_NAME)
        throw new Problem('bad-request', `the name of a node is ${MAX_NODE_NAME} characters at most`, 'node');
      const { rejected } = await live().detection.push([arrived(node, body, isRemote(request))], jobs);
      const [first] = rejected;
      if (first !== undefined) throw new Problem('conflict', first.message, first.code);
    },
  }),
];
