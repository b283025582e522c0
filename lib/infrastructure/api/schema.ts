import { z } from 'zod';

import { withStatus } from '#lib/http/schema.ts';

/** Schema of `/api/infrastructure`. Everything comes from metrics; null means that there are none at the moment. */

const share = z.number().nullable();

const callEnd = z.object({
  /** The id of a workload; empty: the proxies don't know it. */
  id: z.string(),
  name: z.string(),
  namespace: z.string(),
});

const HostSchema = z.object({
  name: z.string(),
  /** The `instance` label of its node exporter. */
  instance: z.string(),
  /** The monitored node at the exporter's address. */
  node: z.string().nullable(),
  cpuShare: share,
  memoryShare: share,
  /** The fullest file system. */
  disk: z.object({ mountpoint: z.string(), usedShare: z.number() }).nullable(),
});
export type HostDto = z.infer<typeof HostSchema>;

const WorkloadSchema = z.object({
  id: z.string(),
  name: z.string(),
  namespace: z.string(),
  /** Null: only known from its calls. */
  kind: z.enum(['deployment', 'statefulset', 'daemonset']).nullable(),
  desired: z.number().nullable(),
  ready: z.number().nullable(),
  /** Whether replicas have been missing for two minutes, or none is ready. */
  isDegraded: z.boolean(),
  ...withStatus,
});
export type WorkloadDto = z.infer<typeof WorkloadSchema>;

export const CallSchema = z.object({
  from: callEnd,
  to: callEnd,
  /** Over `rangeMs` or the last five minutes, like the other numbers. */
  requestsPerSecond: z.number().nullable(),
  /** Null: unknown, or no request got a response. */
  errorShare: share,
  p50Ms: z.number().nullable(),
  p99Ms: z.number().nullable(),
  /** The share of errors in the last 15 seconds, or between the last two scrapes if they are further apart. */
  currentErrorShare: share,
  /** Whether at least 5% of those latest requests fail, or none gets a response, and enough have failed to rule out chance. */
  isFailing: z.boolean(),
  /** Whether 5% failed in the last five minutes as a whole, however few there were. */
  hasFailed: z.boolean(),
  /** The requests that the state rests on: the latest if they show a failure, or else those of up to five minutes. */
  counted: z
    .object({
      total: z.number(),
      failed: z.number(),
      spanMs: z.number(),
      until: z.string().meta({ format: 'date-time' }),
    })
    .nullable(),
  /** Its numbers count new TCP connections instead of requests. */
  isTcp: z.boolean(),
  /** Whether the server has lately sent data over TCP connections, which may be old ones. */
  isTransferring: z.boolean(),
});
export type CallDto = z.infer<typeof CallSchema>;

export const InfrastructureSchema = z.object({
  at: z.string().meta({ format: 'date-time' }),
  /** Of everything, whatever is selected. */
  counts: z.object({
    hosts: z.number(),
    workloads: z.number(),
    degraded: z.number(),
    calls: z.number(),
    failing: z.number(),
    /** Workloads and calls whose metrics can’t be scraped at the moment. */
    unknown: z.number(),
  }),
  /** Worst first, like the other lists. */
  hosts: z.array(HostSchema),
  workloads: z.array(WorkloadSchema),
  /** Only of a selected workload or node. */
  pods: z.array(
    z.object({
      name: z.string(),
      namespace: z.string(),
      workload: z.string(),
      /** The Kubernetes node that it runs on. */
      node: z.string(),
      isReady: z.boolean().nullable(),
    }),
  ),
  calls: z.array(CallSchema),
});
export type InfrastructureDto = z.infer<typeof InfrastructureSchema>;
