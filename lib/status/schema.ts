import { z } from 'zod';

import { LANE_KINDS } from '#lib/events/lane.ts';
import { SummarySchema } from '#lib/events/api/schema.ts';
import { FindingSchema, QuorumSchema, TermSchema } from '#lib/events/projection.ts';
import { instant, TextSchema, withStatus } from '#lib/http/schema.ts';
import { CANARY_STAGES } from '#lib/model/alerts/canary.ts';
import { CHECK_FAILURE_KINDS } from '#lib/model/clusters/check-failure.ts';
import { CONSUMER_GROUP_STATES } from '#lib/model/clusters/consumer-group.ts';
import { NodeConditionSchema } from '#lib/model/clusters/node-condition.ts';
import {
  LEVELS,
  MEMBERSHIPS,
  NODE_FLAGS,
  NODE_STATES,
  PROBE_OUTCOMES,
  PROTOCOLS,
  ROLES,
} from '#lib/model/clusters/node.ts';
import { GROUP_STATES, GROUP_UNITS } from '#lib/model/clusters/replication-group.ts';
import { SilenceLimitsSchema } from '#lib/model/clusters/silence-limits.ts';
import { WRITES } from '#lib/model/clusters/writes.ts';
import { STATUSES } from '#lib/model/status.ts';
import { HoldSchema } from '#lib/model/targets/hold.ts';
import { TROUBLE_KINDS } from '#lib/model/trouble.ts';
import { NamingSchema } from '#lib/titles/api/schema.ts';

/**
 * Schemas of the HTTP API. The browser, the handlers and `openapi.json` all use them. Timestamps are RFC 3339 with
 * milliseconds, 64-bit integers are decimal strings, enum values are lower case. Fields may be added, but never
 * renamed.
 */

const integer64 = z.string().regex(/^-?\d+$/);

export type TermDto = z.infer<typeof TermSchema>;

const level = z.enum(LEVELS);
const nodeState = z.enum(NODE_STATES);
/** How many nodes have each status. */
const statuses = z.partialRecord(z.enum(STATUSES), z.number());
/** Present while the node is in maintenance. */
const isMaintained = z.boolean().optional();

export const StatusSchema = z.object({
  at: instant,
  ready: z.boolean(),
  waitingFor: z.object({ what: z.string(), done: z.number(), total: z.number() }).nullable(),
  threads: z.array(
    z.object({ name: z.string(), alive: z.boolean(), restarts: z.number(), loopDelayP99Ms: z.number() }),
  ),
  config: z.object({
    loadedAt: instant,
    error: TextSchema.nullable(),
    file: z.string().nullable(),
    warnings: z.array(z.string()),
  }),
  monitor: z.object({
    name: z.string(),
    degraded: z.boolean(),
    reasons: z.array(TextSchema),
    /** How many of them, at the end, are also listed as troubles. */
    troubleCount: z.number(),
    /** When the monitor lost its network; the states shown are the last known ones. Null: it is connected. */
    isolated: TextSchema.nullable(),
    /** Null: unknown. */
    stallSeconds: z.number().nullable(),
  }),
  scrapers: z.object({ total: z.number(), late: z.number() }),
  /** The value that travels from scrape to delivery every minute. Null: unknown, as for past times. */
  canary: z
    .object({
      /** Null: none has been delivered since the start. */
      deliveredAt: instant.nullable(),
      /** The first stage that it hasn't passed in time, or `thread` if all of them stand still; null: none. */
      stuck: z.enum([...CANARY_STAGES, 'thread']).nullable(),
    })
    .nullable(),
  disk: z.object({ freeBytes: z.number(), behindMs: z.number(), error: z.string().nullable() }),
  /** What is wrong with Quorate itself now, the worst first. Empty for past times. */
  troubles: z.array(
    z.object({
      id: z.string(),
      kind: z.enum(TROUBLE_KINDS),
      /** The folder, thread, receiver, file or limit. */
      subject: z.string(),
      reason: z.string(),
      since: instant,
      /** It goes on, but pages no longer show it. */
      dismissed: z.boolean(),
    }),
  ),
  /** When history begins. Null: storage is still loading. */
  recordedSince: instant.nullable(),
  /** How long samples are kept, thinned ones included. Null: only their size is limited. */
  retentionMs: z.number().nullable(),
  /** The name of the store that evaluates PromQL. Null: this monitor does. */
  metricStore: z.string().nullable(),
  demo: z.boolean(),
  configured: z.boolean(),
  /** Whether sites were added that report here. */
  isHub: z.boolean(),
  /** How many clusters were found there, but can't be read. Null: discovery on Kubernetes is off. */
  kubernetes: z.object({ unread: z.number() }).nullable(),
  /** The settings that determine where panels can be embedded. */
  embed: z.object({ allowedOrigins: z.array(z.string()), externalUrl: z.string().nullable() }),
  version: z.string(),
});
export type StatusDto = z.infer<typeof StatusSchema>;

export const ClusterRowSchema = z.object({
  id: z.string(),
  name: z.string(),
  /** What people see instead of its name. Absent: it has none. */
  title: z.string().optional(),
  system: z.string(),
  protocol: z.enum(PROTOCOLS),
  at: instant,
  ...withStatus,
  readingAgeMs: z.number().nullable(),
  /** Whether it accepts writes; null: it has no quorum and no leader, and its writes aren't checked. */
  writes: z.enum(WRITES).nullable(),
  /** How long its last write check took, if that succeeded. */
  writeMs: z.number().optional(),
  /** The ids of the clusters and jobs that it needs. Absent: none. */
  dependsOn: z.array(z.string()).optional(),
  namespace: z.string().optional().describe('That of its pods on Kubernetes'),
  verdict: z.object({
    level,
    sentence: TextSchema,
    /** Impact, cause and next step, as pages and messages show them. */
    summary: SummarySchema,
    /** Only the consequence, in a few words. */
    headline: TextSchema,
    /** What `headline` leaves out of `sentence`; null: at most the numbers in `quorum`. */
    detail: TextSchema.nullable(),
    why: TextSchema.nullable(),
    since: instant,
    /** What failed, since when, why, and what to do. Null: nothing is wrong, or the cause isn't known yet. */
    diagnosis: z
      .object({
        since: instant,
        news: z.array(TextSchema),
        next: TextSchema.nullable(),
        /** Whether it can leave a cluster healthy, so that it doesn't explain the verdict. */
        isQuiet: z.boolean(),
      })
      .nullable(),
    /** What the verdict follows from, the deciding one first. Absent for times that an earlier release recorded. */
    findings: z
      .array(
        FindingSchema.omit({ why: true, extendedAt: true, state: true, limit: true, pods: true }).extend({
          since: instant,
        }),
      )
      .optional(),
  }),
  leader: z
    .object({
      state: z.enum(['one', 'none', 'contested', 'unknown']),
      node: z.string().nullable(),
      term: TermSchema.nullable(),
      since: instant.nullable(),
    })
    .nullable(),
  quorum: QuorumSchema.omit({ zones: true }).nullable(),
  /**
   * The sides of a partition, between which every link is reported broken: the one with the quorum or the most voters first.
   * Empty if there is none. Members whose side isn't known are on none.
   */
  sides: z.array(
    z.object({
      nodes: z.array(z.string()),
      voters: z.number(),
      /** Null: the cluster doesn't work by a quorum. */
      quorum: z.enum(['held', 'lost', 'unknown']).nullable(),
    }),
  ),
  summary: z.object({
    voters: z.array(
      z.object({
        node: z.string(),
        state: nodeState,
        /** It is up, but doesn't count toward the quorum, because it isn't connected to those that do. */
        isCutOff: z.boolean(),
        isMaintained,
      }),
    ),
    nodes: z.object({
      up: z.number(),
      suspect: z.number(),
      down: z.number(),
      unknown: z.number(),
      recovering: z.number(),
      maintenance: z.number(),
    }),
    /** How many of the nodes that are up are degraded or unstable. Absent: none. */
    degradedNodes: z.number().optional(),
    statuses,
    mostSuspect: z
      .object({
        node: z.string(),
        phi: z.number(),
        downLimit: z.number(),
        spark: z.array(z.number().nullable()).length(60),
      })
      .nullable(),
    /** Alerts that name the cluster or one of its members. `warning` includes lower severities. */
    firing: z.object({
      critical: z.number(),
      warning: z.number(),
      pending: z.number(),
      suppressed: z.number(),
    }),
    strip: z.array(z.object({ from: instant, to: instant, level })),
  }),
});
export type ClusterRowDto = z.infer<typeof ClusterRowSchema>;

const heading = z.object({ sentence: TextSchema, value: z.number().nullable(), unit: z.string() });

const groupCounts = {
  total: z.number(),
  withoutLeader: z.number(),
  underReplicated: z.number(),
  belowMinIsr: z.number(),
};
export const ReplicationGroupSchema = z.object({
  id: z.string(),
  state: z.enum(GROUP_STATES),
  leader: z.string().nullable(),
  replicas: z.number(),
  inSync: z.number(),
  minInSync: z.number().nullable(),
});
export type ReplicationGroupDto = z.infer<typeof ReplicationGroupSchema>;

export const ReplicationGroupsSchema = z.object({
  at: instant,
  /** How many match the query. */
  found: z.number(),
  groups: z.array(ReplicationGroupSchema),
  next: z.string().nullable(),
});
export type ReplicationGroupsDto = z.infer<typeof ReplicationGroupsSchema>;

export const ClusterSchema = ClusterRowSchema.extend({
  /** Which versions of its system were tried on a real cluster; null: it isn’t a particular product. */
  tried: TextSchema.nullable(),
  /** The strongest evidence that it works. Absent for a job, and for a past time. */
  basis: z
    .object({
      kind: z.enum(['reported', 'connected', 'read', 'written']),
      /** Null: there is only the word of its members. */
      at: instant.nullable(),
      durationMs: z.number().nullable(),
      /** Whether the write speaks for only some shards or partitions. */
      isPartial: z.boolean(),
      /** The interval that is set for the read check. 0: it is off. Absent: the default. */
      readIntervalMs: z.number().optional(),
      /** Why there is no stronger evidence. */
      error: z.string().nullable(),
    })
    .optional(),
  leader: ClusterRowSchema.shape.leader
    .unwrap()
    .extend({
      claims: z.array(
        z.object({ node: z.string(), term: TermSchema.nullable(), valid: z.boolean(), why: TextSchema }),
      ),
      statements: z.array(
        z.object({
          node: z.string(),
          leader: z.string().nullable(),
          term: TermSchema.nullable(),
          observedAt: instant.nullable(),
        }),
      ),
    })
    .nullable(),
  quorum: QuorumSchema.nullable(),
  commit: z
    .object({
      index: integer64.nullable(),
      /** What indexes count. */
      unit: z.enum(['entry', 'byte']),
      advancing: z.boolean().nullable(),
      advancedAt: instant.nullable(),
    })
    .nullable(),
  headings: z.object({
    consistency: heading,
    faultTolerance: heading,
    scalability: heading,
    performance: heading,
  }),
  members: z.array(
    z.object({
      node: z.string(),
      aliases: z.array(z.string()),
      membership: z.enum(MEMBERSHIPS),
      role: z.enum(ROLES),
      nativeRole: z.string().nullable(),
      /** Its unusual states and its last error, as it writes them. Absent: it has none. */
      words: z.array(z.string()).optional(),
      term: TermSchema.nullable(),
      leader: z.string().nullable(),
      /** The other replica through which it follows the leader. Absent: it follows directly. */
      source: z.string().optional(),
      agrees: z.boolean().nullable(),
      commitIndex: integer64.nullable(),
      appliedIndex: integer64.nullable(),
      /** The oldest entry that is still in its log. */
      firstIndex: integer64.nullable(),
      lastIndex: integer64.nullable(),
      /**
       * How many entries at the end of its log conflict with the committed log, so that it will discard them: at least
       * that many, unless `isExact`. Null if none is known to conflict.
       */
      truncation: z.object({ entries: z.number(), isExact: z.boolean() }).nullable(),
      lag: z.number().nullable(),
      /** For how long at least the group has been ahead of it. */
      lagMs: z.number().nullable(),
      /** Whether it is so far behind that the cluster is degraded. */
      isLagging: z.boolean().nullable(),
      performance: z
        .object({
          fsyncP99Ms: z.number().nullable(),
          backendCommitP99Ms: z.number().nullable(),
          pending: z.number().nullable(),
          proposalsFailed: z.number().nullable(),
          leaderChanges: z.number().nullable(),
          health: z.string().nullable(),
        })
        .nullable(),
      observedAt: instant.nullable(),
      /** The log position when it was last read, however long ago that was. */
      lastKnownIndex: integer64.nullable(),
      readError: z.string().nullable(),
      state: nodeState,
      status: withStatus.status,
      isMaintained,
      /** Present while the node is degraded or unstable. */
      isDegraded: z.boolean().optional(),
      phi: z.number().nullable(),
    }),
  ),
  peers: z.array(
    z.object({
      from: z.string(),
      to: z.string(),
      up: z.boolean().nullable(),
      rttMs: z.number().nullable(),
      lastHeardMs: z.number().nullable(),
      observedAt: instant.nullable(),
      by: z.enum(['member', 'monitor']),
      source: z.string(),
    }),
  ),
  /** Directed broken links: messages from `from` don't reach `to`. `to` may be `monitor`. */
  brokenLinks: z.array(z.object({ from: z.string(), to: z.string(), by: z.enum(['member', 'monitor']) })),
  /** Voters that were removed after a failure, and not replaced. */
  missingMembers: z.array(z.string()),
  /** Members that are down and no longer listed, in a system where a removal looks like a failure. */
  droppedMembers: z.array(z.string()),
  /** The leaders of its parts, if several accept writes. */
  splitLeaders: z.array(z.string()),
  /** How many voters that aren't monitored are gone, such as arbitrators. */
  missingUnmonitored: z.number(),
  /** Partitions, queues or streams with replicas of their own. Null: there are none, or the time is past. */
  groups: z
    .object({
      unit: z.enum(GROUP_UNITS),
      observedAt: instant,
      ...groupCounts,
      worst: z.array(ReplicationGroupSchema),
    })
    .nullable(),
  /** Groups that read partitions together. Null: there are none, they can’t be read, or the time is past. */
  consumers: z
    .object({
      observedAt: instant,
      total: z.number(),
      /** Groups that couldn’t be read, or that exceed the limits. */
      unread: z.number(),
      /** Groups whose oldest unread record has been waiting for more than a minute. */
      late: z.number(),
      silentBrokers: z.number(),
      /** Those that are furthest behind. */
      worst: z.array(
        z.object({
          id: z.string(),
          state: z.enum(CONSUMER_GROUP_STATES),
          members: z.number().nullable(),
          /** How many records at least it hasn’t read yet. */
          lag: z.number().nullable(),
          /** For how long at least the oldest of them has been waiting. */
          lagMs: z.number().nullable(),
        }),
      ),
    })
    .nullable(),
});
export type ClusterDto = z.infer<typeof ClusterSchema>;

export const ClustersSchema = z.object({ at: instant, clusters: z.array(ClusterRowSchema) });
export type ClustersDto = z.infer<typeof ClustersSchema>;

export const NodeRowSchema = z.object({
  id: z.string(),
  name: z.string(),
  /** What people see instead of its name, if it is the node of a check. */
  title: z.string().optional(),
  labels: z.record(z.string(), z.string()),
  /** Where it runs, if its id and labels don't say it all. */
  place: z.object({ host: z.string(), rack: z.string(), zone: z.string() }).partial().optional(),
  clusters: z.array(z.object({ id: z.string(), membership: z.enum(MEMBERSHIPS), role: z.enum(ROLES) })),
  at: instant,
  state: nodeState,
  ...withStatus,
  flags: z.array(z.enum(NODE_FLAGS)),
  since: instant,
  phi: z.number().nullable(),
  downLimit: z.number().nullable(),
  /** The last heartbeat, while the node's silence stands out (φ ≥ 1). Otherwise, or if it is unknown, null. */
  silentSince: instant.nullable(),
  /** Present while it is suspect, if they are known. */
  silenceLimits: SilenceLimitsSchema.optional(),
  /** Why its checks fail, if more is known than that it fell silent. */
  failure: z.object({ kind: z.enum(CHECK_FAILURE_KINDS), error: z.string() }).optional(),
  /** Why it is degraded or unstable, worst first. */
  conditions: z.array(NodeConditionSchema).optional(),
});
export type NodeRowDto = z.infer<typeof NodeRowSchema>;

const probe = z.object({ at: instant, outcome: z.enum(PROBE_OUTCOMES), rttMs: z.number().nullable() });

/** Why a request isn’t sent, since when, and until when at the latest. */
const wait = z.object({ reason: HoldSchema.shape.reason, since: instant, until: instant });

export const NodeSchema = NodeRowSchema.extend({
  /** What Quorate isn’t asking it, by path or name. Absent if there is nothing, and for past times. */
  heldRequests: z.array(wait.extend({ request: z.string() })).optional(),
  certainty: z.object({ kind: z.enum(['certain', 'inferred']), confidence: z.number() }),
  suspicion: z.object({
    phi: z.number().nullable(),
    suspectLimit: z.number(),
    downLimit: z.number(),
    silentMs: z.number().nullable(),
    timeToSuspectMs: z.number().nullable(),
    timeToDownMs: z.number().nullable(),
    downBy: SilenceLimitsSchema.shape.downBy,
    /** Absent for past times, and if an observer judges the node. */
    limits: SilenceLimitsSchema.optional(),
    maxSilenceMs: z.number(),
    detector: z.string(),
    explain: TextSchema,
    /** Set while the pool has too few heartbeats to confirm the down threshold. Contains how many it has. */
    limitedBy: TextSchema.nullable(),
  }),
  observers: z.array(
    z.object({
      monitor: z.string(),
      phi: z.number().nullable(),
      silentMs: z.number().nullable(),
      /** Only if the node has observers; null: this one doesn’t say. */
      hears: z.boolean().nullable().optional(),
    }),
  ),
  incarnation: z.object({ id: z.string().nullable(), startedAt: instant.nullable() }),
  lastProbe: probe
    .extend({
      error: z.string().nullable(),
      /** Whether the host accepted the connection of a probe that got no response. Absent: unknown. */
      accepted: z.boolean().optional(),
    })
    .nullable(),
  recent: z.array(probe),
  /** φ of the last five minutes at full rate. For past times, from the stored series. */
  phiHistory: z.array(z.object({ at: instant, phi: z.number().nullable() })),
  detector: z.object({
    samples: z.number(),
    meanMs: z.number().nullable(),
    stdDevMs: z.number().nullable(),
    poolSamples: z.number(),
    histogram: z.array(z.object({ leMs: z.number(), count: z.number() })),
    /** Fitted tail: φ as a function of silence, for drawing beside the histogram. */
    tail: z.array(z.object({ silentMs: z.number(), phi: z.number() })),
  }),
  heardBy: z.array(
    z.object({
      node: z.string(),
      cluster: z.string(),
      up: z.boolean().nullable(),
      lastHeardMs: z.number().nullable(),
    }),
  ),
});
export type NodeDto = z.infer<typeof NodeSchema>;

export const NodeSourceSchema = z.object({
  kind: z.enum(['pushed', 'configured', 'discovered', 'member', 'scraped']),
  /** The cluster or job that has it. */
  job: z.string(),
  address: z.string().nullable(),
  /** For a member that can be forgotten: itself, and the replicas that go with it. */
  leaving: z.array(z.string()),
});

export const NodesSchema = z.object({
  at: instant,
  counts: ClusterRowSchema.shape.summary.shape.nodes,
  statuses,
  nodes: z.array(NodeRowSchema),
  next: z.string().nullable(),
});
export type NodesDto = z.infer<typeof NodesSchema>;

export const TimelineSchema = z.object({
  lanes: z.array(
    z.object({
      kind: z.enum(LANE_KINDS),
      subject: z.string(),
      segments: z.array(
        z.object({ from: instant, to: instant, value: z.string(), detail: z.record(z.string(), z.json()) }),
      ),
    }),
  ),
  truncated: z.boolean(),
  /** The lanes of alerts are left out, because the range has more than 20,000 alerts and changes of them. */
  hasTooManyAlerts: z.boolean(),
});
export type TimelineDto = z.infer<typeof TimelineSchema>;

/** Heartbeat checks, shown next to the scrape targets under Settings ▸ Targets. */
export const HeartbeatTargetsSchema = z.object({
  at: instant,
  total: z.number(),
  up: z.number().describe('Of all, those whose node is up'),
  found: z.number().describe('Those that `q` finds'),
  targets: z.array(
    z.object({
      node: z.string(),
      job: z.string(),
      /** Like the next two fields, null if unknown for a past time. */
      kind: z.enum(['http', 'tcp', 'tls', 'grpc', 'dns', 'push', 'status']).nullable(),
      url: z.string().nullable(),
      intervalMs: z.number().nullable(),
      state: nodeState,
      /** Absent: its request isn’t held back. */
      held: wait.optional(),
      lastOutcome: z.enum(PROBE_OUTCOMES).nullable(),
      lastError: z.string().nullable(),
      lastAt: instant.nullable(),
      rttMs: z.number().nullable(),
    }),
  ),
});
export type HeartbeatTargetsDto = z.infer<typeof HeartbeatTargetsSchema>;

/**
 * Frames of `GET /api/stream`. `snapshot` starts every connection. `events` contains committed events, oldest
 * first. `delta` contains only the changes since the previous frame, at most four times a second and when another client joins.
 */
export const StreamSnapshotSchema = z.object({
  at: instant,
  status: StatusSchema,
  naming: NamingSchema,
  clusters: z.array(ClusterRowSchema),
  cluster: ClusterSchema.nullable(),
  node: NodeSchema.nullable(),
  nodes: z.array(NodeRowSchema),
});
export type StreamSnapshot = z.infer<typeof StreamSnapshotSchema>;
/**
 * `n` is a compact node update of at most 60 B: [id, index in NODE_STATES, φ to one decimal or null, flag bits,
 * time of the last heartbeat (ms) if the node is silent].
 */
export const StreamDeltaSchema = z.object({
  at: instant,
  status: StatusSchema.optional(),
  naming: NamingSchema.optional(),
  clusters: z.array(ClusterRowSchema).optional(),
  cluster: ClusterSchema.optional(),
  node: NodeSchema.optional(),
  n: z
    .array(z.tuple([z.string(), z.number(), z.number().nullable(), z.number(), z.number().optional()]))
    .optional(),
  /** By node, for those whose status is new: `status`, and `ownStatus` if it has one. */
  statuses: z.array(z.tuple([z.string(), withStatus.status, withStatus.ownStatus])).optional(),
  /** By node, for those in `n` whose limits are new. They hold while the node is suspect. */
  silenceLimits: z.array(z.tuple([z.string(), SilenceLimitsSchema])).optional(),
  /** Full rows of nodes that are new or whose name, labels or memberships changed. */
  nodes: z.array(NodeRowSchema).optional(),
  removed: z.array(z.string()).optional(),
  removedClusters: z.array(z.string()).optional(),
});
export type StreamDelta = z.infer<typeof StreamDeltaSchema>;

/** How many false alarms each limit of silence would have caused in the last week. */
export const SensitivitySchema = z.object({
  recordedMs: z.number(),
  intervalMs: z.number(),
  downAfterMs: z.number().nullable(),
  falseAlarms: z.int(),
  settings: z.object({ tolerateMs: z.number(), maxSilenceMs: z.number(), budget: z.number() }),
  limits: z.array(z.object({ silenceMs: z.number(), falseAlarms: z.int() })),
});
export type SensitivityDto = z.infer<typeof SensitivitySchema>;
