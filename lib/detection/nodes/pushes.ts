import { z } from 'zod';

import { labelsKey } from '#lib/model/series/labels.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { HeartbeatJob } from '../monitor-config.ts';
import { qualifiedName } from '../plan-jobs.ts';
import type { NodePlan } from '../plan.ts';
import { follow } from './sequence.ts';
import type { Sequence } from './sequence.ts';

export interface ArrivedHeartbeat {
  readonly node: string;
  readonly incarnation: string | null;
  readonly seq: number | null;
  readonly intervalMs: Ms | null;
  readonly labels: Readonly<Record<string, string>>;
  readonly arrivedAt: Ms;
  /** Whether it came over a network. Absent: false. */
  readonly isRemote?: boolean;
}

/** A rejected heartbeat: its index in the request, and the reason. */
export interface Rejected {
  readonly index: number;
  readonly code: string;
  readonly message: string;
}

export interface PushAnswer {
  readonly accepted: number;
  readonly rejected: readonly Rejected[];
}

/** An accepted heartbeat. */
interface Counted {
  readonly id: NodeId;
  readonly heartbeat: ArrivedHeartbeat;
}

/** Returns the plan of a monitored node. */
type Planned = (id: NodeId) => NodePlan | undefined;

/** Heartbeats that nodes send themselves. */
export interface Pushes {
  /**
   * @param jobs jobs that the sender may push to; new nodes are added to the first open one
   * @param at monotonic
   */
  take(
    jobs: readonly HeartbeatJob[],
    heartbeats: readonly ArrivedHeartbeat[],
    planned: Planned,
    at: Ms,
  ): {
    readonly counted: readonly Counted[];
    readonly rejected: readonly Rejected[];
    /** Whether there are new nodes or canaries to plan. Reported once per request, since one plan covers them all. */
    readonly isPlanStale: boolean;
  };
  /**
   * Called after each new plan. Forgets nodes that aren't in it.
   * @returns heartbeats that were waiting for the plan
   */
  admit(planned: Planned): readonly Counted[];
  /**
   * Called every second. Removes nodes that fell silent long ago from jobs that are full.
   * @returns whether there is something to plan: a full job has room again, or a node has another interval or labels
   */
  refresh(at: Ms): boolean;
  /** Forgets an unconfigured node until its next heartbeat. */
  forget(node: NodeId): void;
  /** Forgets the unconfigured nodes of all other jobs. */
  keep(jobs: ReadonlySet<string>): void;
  /** Nodes that sent heartbeats without being configured, by job. */
  nodes(): ReadonlyMap<string, ReadonlyMap<NodeId, NodePlan>>;
  /** Whether a heartbeat from another machine has counted since the start. */
  hasRemoteSender(): boolean;
  /** Takes the unconfigured nodes that an earlier start saved: one that is down must not disappear with a restart. */
  restore(saved: Readonly<Record<string, string>>, at: Ms): void;
  save(): Readonly<Record<string, string>>;
}

interface Rejection {
  readonly code: string;
  readonly message: string;
}

/** Limit of unconfigured nodes per job. */
export const MAX_PLACES = 20_000;
const GONE_MS = 600_000;
const GONE_INTERVALS = 10;
/**
 * A node that appeared by itself is judged by the interval that it claims, but in a full job it keeps its place only
 * this long after its last heartbeat: otherwise two requests with long intervals would fill the job for days.
 * Configured nodes need no place, so a node that pushes once a day should be one.
 */
const MAX_GONE_MS = 3_600_000;

/** How long a node that claims to push every `etaMs` may be silent before it loses its place in a full job. */
const goneAfterMs = (etaMs: Ms): Ms => Math.min(MAX_GONE_MS, Math.max(GONE_MS, GONE_INTERVALS * etaMs));

/** What a node says about itself. */
const claim = z.object({
  name: z.string(),
  labels: z.record(z.string(), z.string()),
  etaMs: z.number().positive(),
});
const SAVED = 'pushed ';

const claimsIn = (text: string): readonly z.infer<typeof claim>[] => {
  try {
    return z.array(claim).max(MAX_PLACES).parse(JSON.parse(text));
  } catch {
    return []; // the nodes are added again with their next heartbeat
  }
};

const planOfClaim = (pool: string, { name, labels, etaMs }: z.infer<typeof claim>): NodePlan => {
  const id = toNodeId(name);
  return { id, name, labels, host: labels.host ?? id, address: null, pool, etaMs, liveness: null };
};

/** The node that a sender means. A listed one has its job in its id if a check or a member has the same name. */
const idOf = (jobs: readonly HeartbeatJob[], name: string, planned: Planned): NodeId => {
  const id = toNodeId(name);
  for (const job of jobs) {
    if (planned(id)?.pool === job.name) break;
    const listed = planned(toNodeId(qualifiedName(job.name, name)));
    if (listed?.pool === job.name && listed.address !== null) return listed.id;
  }
  return id;
};

export const createPushes = (): Pushes => {
  const byJob = new Map<string, Map<NodeId, NodePlan>>();
  const heard = new Map<NodeId, { readonly at: Ms; readonly sequence: Sequence | null }>();
  /** The newest heartbeat of each node that isn't planned yet. */
  let waiting = new Map<NodeId, { readonly job: string; readonly heartbeat: ArrivedHeartbeat }>();
  let isPlanStale = false;
  let hasNewClaims = false;
  let hasRemoteSender = false;

  const unplanned = (id: NodeId): NodePlan | undefined =>
    byJob
      .values()
      .map((nodes) => nodes.get(id))
      .find((plan) => plan !== undefined);

  /** Adds an unknown node to a job. */
  const admitNew = (
    jobs: readonly HeartbeatJob[],
    id: NodeId,
    heartbeat: ArrivedHeartbeat,
  ): NodePlan | Rejection => {
    const job = jobs.find(({ push }) => push?.closed === false) ?? jobs[0];
    if (job === undefined)
      return {
        code: 'push-off',
        message: `no heartbeats job accepts pushes; add "push: {}" to one to let ${id} in`,
      };
    if (job.push?.closed === true)
      return {
        code: 'unknown-node',
        message: `job ${job.name} only accepts listed nodes; add ${id} to its static_configs`,
      };
    const nodes = byJob.get(job.name) ?? new Map<NodeId, NodePlan>();
    if (nodes.size >= MAX_PLACES)
      return {
        code: 'too-many-nodes',
        message: `job ${job.name} has ${MAX_PLACES} nodes that are not configured; add more to its static_configs`,
      };
    const plan = planOfClaim(job.name, {
      name: heartbeat.node,
      labels: heartbeat.labels,
      etaMs: heartbeat.intervalMs ?? job.push?.intervalMs ?? job.intervalMs,
    });
    byJob.set(job.name, nodes.set(id, plan));
    isPlanStale = true;
    return plan;
  };

  /** A node that was started again may have another interval, or run elsewhere. */
  const followClaims = ({ id, pool }: NodePlan, { intervalMs, labels }: ArrivedHeartbeat): void => {
    const known = byJob.get(pool)?.get(id);
    if (known === undefined) return;
    const areSame = Object.keys(labels).length === 0 || labelsKey(labels) === labelsKey(known.labels);
    if (areSame && (intervalMs ?? known.etaMs) === known.etaMs) return;
    const claimed = { name: known.name, labels: areSame ? known.labels : labels };
    byJob.get(pool)?.set(id, planOfClaim(pool, { ...claimed, etaMs: intervalMs ?? known.etaMs }));
    hasNewClaims = true;
  };

  /** @returns why the heartbeat is rejected; null: it counts, now or once its node is planned */
  const rejectionOf = (
    jobs: readonly HeartbeatJob[],
    id: NodeId,
    heartbeat: ArrivedHeartbeat,
    planned: Planned,
    at: Ms,
  ): Rejection | null => {
    // A sender may have no login, so it learns nothing about jobs that it can't push to.
    const known = jobs.length === 0 ? undefined : (planned(id) ?? unplanned(id));
    const plan = known ?? admitNew(jobs, id, heartbeat);
    if ('code' in plan) return plan;
    if (!jobs.some((job) => job.name === plan.pool))
      return {
        code: 'not-pushed',
        message: `${id} belongs to a job that this sender can’t push to; use another name`,
      };
    const before = heard.get(id) ?? { at, sequence: null };
    const numbered =
      heartbeat.seq === null ? null : { incarnation: heartbeat.incarnation, seq: heartbeat.seq, at };
    const next = numbered === null ? null : follow(before.sequence, numbered, plan.etaMs);
    if (next?.counts === false) {
      heard.set(id, { at: before.at, sequence: next.sequence });
      return {
        code: 'old-sequence',
        message: `sequence number ${heartbeat.seq} of ${id} does not follow ${next.sequence.last.seq}; a sender that starts counting again needs a new incarnation`,
      };
    }
    heard.set(id, { at, sequence: next?.sequence ?? before.sequence });
    followClaims(plan, heartbeat);
    if (heartbeat.isRemote === true && !hasRemoteSender) [hasRemoteSender, isPlanStale] = [true, true];
    if (planned(id) === undefined) waiting.set(id, { job: plan.pool, heartbeat });
    return null;
  };

  return {
    take: (jobs, heartbeats, planned, at) => {
      isPlanStale = false;
      const counted: Counted[] = [];
      const rejected: Rejected[] = [];
      heartbeats.forEach((heartbeat, index) => {
        const id = idOf(jobs, heartbeat.node, planned);
        const rejection = rejectionOf(jobs, id, heartbeat, planned, at);
        if (rejection !== null) rejected.push({ index, ...rejection });
        else if (planned(id) !== undefined) counted.push({ id, heartbeat });
      });
      return { counted, rejected, isPlanStale };
    },
    admit: (planned) => {
      for (const id of heard.keys()) if (planned(id) === undefined) heard.delete(id);
      const come = waiting;
      waiting = new Map();
      return [...come].flatMap(([id, { job, heartbeat }]) =>
        planned(id)?.pool === job ? [{ id, heartbeat }] : [],
      );
    },
    refresh: (at) => {
      let isStale = hasNewClaims;
      hasNewClaims = false;
      for (const nodes of byJob.values()) {
        if (nodes.size < MAX_PLACES) continue;
        for (const [id, { etaMs }] of nodes)
          if (at - (heard.get(id)?.at ?? at) >= goneAfterMs(etaMs)) nodes.delete(id);
        isStale ||= nodes.size < MAX_PLACES;
      }
      return isStale;
    },
    forget: (node) => byJob.forEach((nodes) => nodes.delete(node)),
    keep: (jobs) => byJob.forEach((nodes, job) => jobs.has(job) || nodes.clear()),
    nodes: () => byJob,
    hasRemoteSender: () => hasRemoteSender,
    restore: (saved, at) => {
      for (const [key, text] of Object.entries(saved)) {
        if (!key.startsWith(SAVED)) continue;
        const job = key.slice(SAVED.length);
        const nodes = byJob.get(job) ?? new Map<NodeId, NodePlan>();
        byJob.set(job, nodes);
        for (const plan of claimsIn(text).map((each) => planOfClaim(job, each))) {
          // After a slow start, nodes may have pushed already.
          if (heard.has(plan.id) || nodes.size >= MAX_PLACES) continue;
          nodes.set(plan.id, plan);
          heard.set(plan.id, { at, sequence: null });
        }
      }
    },
    save: () =>
      Object.fromEntries(
        [...byJob].map(([job, nodes]) => [
          SAVED + job,
          JSON.stringify([...nodes.values()].map(({ name, labels, etaMs }) => ({ name, labels, etaMs }))),
        ]),
      ),
  };
};
