import 'server-only';

import { z } from 'zod';

import { TARGETS_QUERY } from '#lib/api/scrape-targets.ts';
import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { AT, parseWith, text } from '#lib/http/query.ts';
import type { Reject } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import type { Labels } from '#lib/model/labels.ts';

import { live } from '../live.ts';
import {
  AddedTargetsSchema,
  AddressReportSchema,
  ConfigCheckSchema,
  ConfigTextSchema,
  ProbeAddressSchema,
  PushesSchema,
  RemoteWritesSchema,
  TargetEditSchema,
  WatchRequestSchema,
} from '../schema-settings.ts';
import {
  HeartbeatBatchAnswerSchema,
  HeartbeatBatchSchema,
  HeartbeatSchema,
  MAX_NODE_NAME,
  RelabelStepsSchema,
  TargetsSchema,
} from '../schema.ts';
import type { PushedHeartbeat } from '../schema.ts';
import { readRelabelSteps, readTargets } from '../scrape-targets.ts';
import {
  addTarget,
  checkConfig,
  editTarget,
  probeAddress,
  readAddedTargets,
  removeTarget,
  restoreTarget,
} from '../targets.ts';

const JOB = { job: text('the push job, where the token does not say which one') };

const labelSet = z.record(z.string(), z.string());

const parseLabels = (json: string, reject: Reject): Labels => {
  try {
    return labelSet.parse(JSON.parse(json));
  } catch {
    return reject('isn’t a JSON object of texts. Example: {"__address__":"10.0.0.1:9100"}');
  }
};

const arrived = (node: string, heartbeat: PushedHeartbeat) => ({
  node,
  incarnation: heartbeat.incarnation ?? null,
  seq: heartbeat.seq ?? null,
  intervalMs: heartbeat.intervalMs ?? null,
  labels: heartbeat.labels ?? {},
  arrivedAt: Date.now(),
});

export const targetRoutes = [
  route('get /api/targets', {
    summary: 'Targets that were added without a file',
    query: AT,
    answer: AddedTargetsSchema,
    handle: ({ query }) => readAddedTargets(query.at),
  }),
  route('post /api/targets', {
    summary: 'Start monitoring a target',
    body: WatchRequestSchema,
    answer: AddedTargetsSchema.shape.targets.element,
    status: 201,
    handle: ({ body }) => addTarget(body),
  }),
  route('post /api/targets/probe', {
    summary: 'Detect what runs at an address, without monitoring it',
    isDryRun: true,
    body: ProbeAddressSchema,
    answer: AddressReportSchema,
    handle: ({ body }) => probeAddress(body.url, body.credentials),
  }),
  route('put /api/targets/{target}', {
    summary: 'Change, rename, pause or resume a target that was added without a file',
    body: TargetEditSchema,
    answer: AddedTargetsSchema.shape.targets.element,
    handle: ({ params, body }) => editTarget(params.target, body),
  }),
  route('post /api/targets/{target}/restore', {
    summary: 'Undo the removal of a target, within ten minutes and before a restart',
    answer: AddedTargetsSchema.shape.targets.element,
    handle: ({ params }) => restoreTarget(params.target),
  }),
  route('delete /api/targets/{target}', {
    summary: 'Stop monitoring a target that was added without a file',
    handle: ({ params }) => removeTarget(params.target),
  }),
  route('post /api/config/check', {
    summary: 'What a configuration would change if it replaced the active one',
    isDryRun: true,
    body: ConfigTextSchema,
    answer: ConfigCheckSchema,
    handle: ({ body }) => checkConfig(body.text),
  }),
  route('get /api/remote-writes', {
    summary: 'The servers that get all samples, and how far each has them',
    answer: RemoteWritesSchema,
    handle: async () => ({
      destinations: (await live().remoteWrite.destinations()).map(
        ({ shards: _shards, sentUntil, ...each }) => ({
          ...each,
          sentUntil: iso(sentUntil),
        }),
      ),
    }),
  }),
  route('get /api/pushes', {
    summary:
      'How many spans and log lines applications have sent, what wasn’t stored, and who else gets them',
    answer: PushesSchema,
    handle: async () => {
      const { push, traces, logs } = live();
      const [counts, listeners, destinations, storedTraces, storedLogs] = await Promise.all([
        push.counts(),
        push.listeners(),
        push.destinations(),
        traces.storage(),
        logs.storage(),
      ]);
      return {
        listeners,
        destinations: [...destinations],
        sampledOut: storedTraces.sampledOut,
        damages: [...storedTraces.damages, ...storedLogs.damages],
        formats: counts.map(({ format, accepted, lost }) => ({
          format,
          accepted,
          lost: lost.map(([reason, count]) => ({ reason, count })),
        })),
      };
    },
  }),
  route('get /api/v1/targets', {
    summary: 'Scrape targets in Prometheus format; unknown past values are empty',
    query: TARGETS_QUERY,
    answer: TargetsSchema,
    handle: ({ query }) => readTargets(query),
  }),
  route('get /api/v1/targets/relabel_steps', {
    summary: 'What each relabeling rule of a scrape job does to labels, in Prometheus format',
    query: {
      scrapePool: text('the scrape job'),
      labels: parseWith(parseLabels).describe('the discovered labels of a target, as a JSON object'),
    },
    answer: RelabelStepsSchema,
    handle: ({ query }) => readRelabelSteps(query.scrapePool ?? '', query.labels),
  }),
  route('post /api/heartbeats', {
    summary: 'A batch of pushed heartbeats; carries the token of a push job as `Authorization: Bearer`',
    access: 'push',
    query: JOB,
    body: HeartbeatBatchSchema,
    answer: HeartbeatBatchAnswerSchema,
    handle: async ({ body, jobs }) => {
      const heartbeats = body.map((heartbeat) => arrived(heartbeat.node, heartbeat));
      const { accepted, rejected } = await live().detection.push(heartbeats, jobs);
      return { accepted, rejected: [...rejected] };
    },
  }),
  route('post /api/heartbeats/{node}', {
    summary: 'One pushed heartbeat; carries the token of a push job as `Authorization: Bearer`',
    access: 'push',
    query: JOB,
    body: HeartbeatSchema,
    handle: async ({ params: { node }, body, jobs }) => {
      if (node.length > MAX_NODE_NAME)
        throw new Problem('bad-request', `the name of a node is ${MAX_NODE_NAME} characters at most`, 'node');
      const { rejected } = await live().detection.push([arrived(node, body)], jobs);
      const [first] = rejected;
      if (first !== undefined) throw new Problem('conflict', first.message, first.code);
    },
  }),
];
