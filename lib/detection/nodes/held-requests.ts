import { hasSucceeded } from '#lib/consensus/view/clients/client-checks.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Wait } from '../live.ts';
import type { MonitoredNode } from './monitored-node.ts';

/**
 * A server may count each failed try towards a ban. So a member that flaps ends only so many waits at once. Further ones
 * are a minute apart, and twice as far each time, until its requests work again.
 */
const AT_ONCE = 4;
const APART_MS: Ms = 60_000;

export interface HeldProbe {
  readonly spec: ProbeSpec;
  readonly wait: Wait;
}

/** A node with requests that haven't succeeded since they were held back. */
interface Holding {
  readonly probes: Map<string, HeldProbe & { readonly isSent: boolean }>;
  incarnation: string | null;
  isDown: boolean;
  isMissed: boolean;
  /** Something has happened to it since its waits were last ended. */
  hasNews: boolean;
  endedCount: number;
  nextAt: Ms;
}

/** Whether its peers have lost a node; null: they don't say. */
const isMissed = ({ groups }: MonitoredNode, node: NodeId): boolean | null => {
  const reports = groups
    .flatMap((group) => [...(group.outlook()?.statedBy.values() ?? [])])
    .flatMap((stated) => (stated.node === node ? [] : stated.peers))
    .filter(({ id, up }) => id === node && up !== null);
  return reports.length === 0 ? null : reports.every(({ up }) => up === false);
};

/** A server that counts our handshakes gets only one, and the heartbeat tells most. */
export const toRetry = (held: readonly HeldProbe[]): ProbeSpec[] => {
  const counted = held.filter(({ wait }) => wait.reason === 'ban');
  const one = counted.find(({ spec }) => spec.endpoint === 'liveness') ?? counted[0];
  return held.flatMap((each) => (each.wait.reason !== 'ban' || each === one ? each.spec : []));
};

/** Knows which requests the gate holds back, and when a node's news is worth ending their waits. */
export const createHeldRequests = (nodes: ReadonlyMap<NodeId, MonitoredNode>) => {
  const all = new Map<NodeId, Holding>();
  /** By key, since every response is looked up. */
  const owners = new Map<string, Holding>();
  const of = (node: NodeId): HeldProbe[] =>
    [...(all.get(node)?.probes.values() ?? [])].filter(({ isSent }) => !isSent);
  const remove = (key: string): void => {
    owners.get(key)?.probes.delete(key);
    owners.delete(key);
  };
  return {
    of,
    takeHeld: (spec: ProbeSpec | undefined, { hold, at }: ProbeAnswer): void => {
      if (spec === undefined || hold === undefined) return;
      const holding: Holding = all.get(spec.node) ?? {
        probes: new Map(),
        incarnation: nodes.get(spec.node)?.runtime.incarnation().id ?? null,
        isDown: false,
        isMissed: false,
        hasNews: false,
        endedCount: 0,
        nextAt: -Infinity,
      };
      const before = holding.probes.get(spec.key);
      const since = before?.isSent === false ? before.wait.since : at;
      const wait = { reason: hold.reason, since, until: Math.round(at + hold.remainingMs) };
      holding.probes.set(spec.key, { spec, wait, isSent: false });
      all.set(spec.node, holding);
      owners.set(spec.key, holding);
    },
    takeSent: (key: string, answer: ProbeAnswer): void => {
      const probes = owners.get(key)?.probes;
      const before = probes?.get(key);
      if (before === undefined) return;
      if (hasSucceeded(before.spec.target, answer)) remove(key);
      else probes?.set(key, { ...before, isSent: true });
    },
    /** Forgets all other probes. */
    keep: (keys: ReadonlyMap<string, unknown>): void =>
      owners.forEach((_, key) => keys.has(key) || remove(key)),
    /** The held probes of the nodes that have restarted, or that their peers have lost or have back. Call it regularly. */
    *due(at: Ms): Generator<ProbeSpec> {
      for (const [node, holding] of all) {
        const entry = nodes.get(node);
        if (holding.probes.size === 0) all.delete(node);
        // An observer decides this for its own requests.
        if (entry === undefined || entry.runtime.plan.via !== undefined) continue;
        const now = {
          incarnation: entry.runtime.incarnation().id,
          isDown: entry.decision.state === 'down',
          isMissed: isMissed(entry, node) ?? holding.isMissed,
        };
        const hasRestarted =
          now.incarnation !== (holding.incarnation ?? now.incarnation) || (holding.isDown && !now.isDown);
        holding.hasNews ||= hasRestarted || now.isMissed !== holding.isMissed;
        Object.assign(holding, now);
        if (holding.probes.values().every(({ wait }) => wait.reason === 'absent')) holding.endedCount = 0;
        if (!holding.hasNews || (holding.endedCount >= AT_ONCE && at < holding.nextAt)) continue;
        // Those that only wait for their turn would add to the work that the server hasn't finished.
        const held = of(node).filter(({ wait }) => wait.reason !== 'busy');
        holding.hasNews = false;
        if (held.length === 0) continue;
        holding.endedCount += 1;
        holding.nextAt = at + APART_MS * 2 ** (holding.endedCount - AT_ONCE);
        yield* toRetry(held);
      }
    },
  };
};
