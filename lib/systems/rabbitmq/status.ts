import type { MetricsReader } from '#lib/consensus/readings/adapter.ts';
import type { MetricSample, Rules, Scope } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import { STATUS_STATES } from './states.ts';

/** These families have one sample each, however many queues and connections the node has. */
export const STATUS_PATH = '/metrics/detailed?family=node_coarse_metrics&family=node_metrics';

const NAMES = {
  identity: 'rabbitmq_identity_info',
  openFiles: 'rabbitmq_detailed_process_open_fds',
  maxFiles: 'rabbitmq_detailed_process_max_fds',
  memory: 'rabbitmq_detailed_process_resident_memory_bytes',
  maxMemory: 'rabbitmq_detailed_resident_memory_limit_bytes',
  freeDisk: 'rabbitmq_detailed_disk_space_available_bytes',
  minFreeDisk: 'rabbitmq_detailed_disk_space_available_limit_bytes',
} as const;

/** The response has no alarms, but the numbers that a node compares to raise them. */
export const statusReader: MetricsReader = {
  families: Object.values(NAMES),
  toJson: (samples) => {
    const find = (name: string): MetricSample | undefined =>
      samples.find(({ labels }) => labels.__name__ === name);
    const isLess = (a: string, b: string): boolean => Number(find(a)?.value) < Number(find(b)?.value);
    return {
      identity: find(NAMES.identity)?.labels ?? null,
      usableDisk: Number(find(NAMES.freeDisk)?.value) - Number(find(NAMES.minFreeDisk)?.value),
      memory: find(NAMES.memory)?.value ?? null,
      maxMemory: find(NAMES.maxMemory)?.value ?? null,
      openFiles: find(NAMES.openFiles)?.value ?? null,
      maxFiles: find(NAMES.maxFiles)?.value ?? null,
      exhausted: [
        ...(isLess(NAMES.maxMemory, NAMES.memory) ? ['memory'] : []),
        ...(isLess(NAMES.freeDisk, NAMES.minFreeDisk) ? ['disk space'] : []),
      ],
    };
  },
};

/** A node samples those numbers every 5 s. This also allows for a `collect_statistics_interval` of a minute. */
const SAMPLED_WITHIN_MS: Ms = 75_000;

const textsOf = (value: FieldValue | undefined): readonly string[] => (isStrings(value) ? value : []);

/** An alarm in `/metrics` counts only until a sample must show it, because that path may have become unreadable since. */
const alarmsOf = ({ exhausted, flags, flaggedAt, observedAt }: Scope['fields']): readonly string[] | null => {
  const isRecent = Number(observedAt) - Number(flaggedAt) <= SAMPLED_WITHIN_MS;
  const alarms = new Set([...textsOf(exhausted), ...(isRecent ? textsOf(flags) : [])]);
  return alarms.size === 0 ? null : [...alarms];
};

/** What a node says about itself at `STATUS_PATH`. `flags` and `connected` come from `/metrics`. */
export const status: Rules<'exhausted' | 'flagsSeen' | 'flaggedAt'> = {
  memberId: { json: 'identity.rabbitmq_node' },
  groupId: { json: 'identity.rabbitmq_cluster_permanent_id' },
  role: { field: 'memberId', map: { '~.*': 'peer' } },
  quorate_rabbitmq_open_file_descriptors: { json: 'openFiles' },
  quorate_rabbitmq_max_file_descriptors: { json: 'maxFiles' },
  limits: {
    resources: [
      { resource: 'disk', free: { json: 'usableDisk' } },
      { resource: 'memory', used: { json: 'memory' }, allowed: { json: 'maxMemory' } },
      { resource: 'file-descriptors', used: { json: 'openFiles' }, allowed: { json: 'maxFiles' } },
    ],
  },
  exhausted: { strings: 'exhausted[*]' },
  flagsSeen: { derive: ({ flags }) => textsOf(flags).join() },
  flaggedAt: {
    derive: ({ flagsSeen }, before) =>
      (flagsSeen === before.flagsSeen ? before.flaggedAt : before.observedAt) ?? null,
  },
  alarms: { derive: alarmsOf },
  states: { table: STATUS_STATES },
  // One node's alarm blocks the publishers of all.
  refusal: { derive: (fields) => (alarmsOf(fields) === null ? null : 'resources') },
  // Only `/metrics` shows the metadata store and, without a login, the other nodes.
  assumes: { derive: ({ connected }) => (connected == null ? 'metadata' : null) },
};
