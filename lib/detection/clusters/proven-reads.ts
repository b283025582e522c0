import { z } from 'zod';

import type { Group } from '#lib/consensus/group.ts';
import { credentialsOf } from '#lib/consensus/readings/login.ts';
import { hasSucceeded } from '#lib/consensus/view/clients/client-checks.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';

import type { Past } from '../machine.ts';

const KEY = 'proven reads';
/** By cluster and member, the account with which the read has worked. */
const Stored = z.record(z.string(), z.record(z.string(), z.string()));
const OUTAGES = ['requests-fail', 'some-requests-fail', 'members-fail-requests'];

/** Another account may get no answer where this one does. It is stored, so it has nothing of the secret. */
const accountOf = ({ authorization }: Access): string =>
  authorization === null ? 'anonymous' : `user ${credentialsOf(authorization).username}`;

const storedIn = ({ pools, projection }: Past): z.infer<typeof Stored> => {
  try {
    return Stored.parse(JSON.parse(pools[KEY] ?? ''));
  } catch {
    // Releases up to 0.4.0 stored nothing of this. An upgrade must not end the alert of an outage.
    return Object.fromEntries(
      projection.clusters.map(({ id, findings = [] }) => {
        const nodes = findings.flatMap(({ kind, subjects }) => (OUTAGES.includes(kind) ? subjects : []));
        return [id, Object.fromEntries(nodes.map((node) => [node, 'unknown']))];
      }),
    );
  }
};

/** Remembers at which members the read check has ever worked. Only there does its silence show an outage. */
export const createProvenReads = (groups: ReadonlyMap<ClusterId, Group>) => {
  const all = new Map<ClusterId, Map<NodeId, string>>();
  return {
    has: (cluster: ClusterId, node: NodeId): boolean => all.get(cluster)?.has(node) === true,
    /** @returns whether there is something new to store */
    take: ({ job, node, target }: ProbeSpec, answer: ProbeAnswer): boolean => {
      if (target.kind !== 'client' || target.write !== null) return false;
      const account = accountOf(target.access);
      const known = all.get(job) ?? new Map<NodeId, string>();
      const group = groups.get(job);
      if (group === undefined || known.get(node) === account) return false;
      // Trying another account doesn't end an outage.
      if (!hasSucceeded(target, answer)) return group.status()?.isOutage !== true && known.delete(node);
      const members = new Set(group.plan.members.map((member) => member.node));
      all.set(job, new Map(known.entries().filter(([each]) => members.has(each))).set(node, account));
      return true;
    },
    /** Forgets the clusters that are no longer monitored. */
    prune: (): void => all.forEach((_, cluster) => groups.has(cluster) || all.delete(cluster)),
    restore: (past: Past): void => {
      for (const [cluster, nodes] of Object.entries(storedIn(past)))
        all.set(cluster, new Map([...Object.entries(nodes), ...(all.get(cluster) ?? [])]));
    },
    save: (): Record<string, string> => ({
      [KEY]: JSON.stringify(
        Object.fromEntries(all.entries().map(([id, nodes]) => [id, Object.fromEntries(nodes)])),
      ),
    }),
  };
};
