import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';

import { neededFields, takesWrites } from '../readings/adapter.ts';
import type { Adapter } from '../readings/adapter.ts';
import type { ClusterPlan } from './cluster-plan.ts';

/** Follows the values that a member must report before other requests to it can be planned. */
export const createNeeds = (plan: ClusterPlan, adapter: Adapter, knownOf: (node: NodeId) => Fields) => {
  const needs = neededFields(adapter);
  const needed = (node: NodeId): string => {
    if (needs.length === 0) return '';
    const known: Readonly<Record<string, FieldValue>> = knownOf(node);
    return needs.map((name) => String(known[name] ?? '')).join('');
  };
  /** Also what its checks as a client need. */
  const allNeeded = (node: NodeId): string => {
    const probed = plan.members.find((each) => each.node === node)?.address;
    const known = knownOf(node);
    const address = probed == null ? null : adapter.clients?.addressOf?.(toHostPort(probed), known, []);
    const listed =
      known.clientAddresses === undefined ? '' : JSON.stringify([known.memberId, known.clientAddresses]);
    // A write goes only to a member that has told whose it is.
    const told = plan.writeCheck === undefined ? '' : JSON.stringify([known.role != null, known.groupId]);
    return `${needed(node)}${address ?? ''}${listed}${takesWrites(adapter, known)}${told}`;
  };
  const planned = new Map(plan.members.map(({ node }) => [node, allNeeded(node)]));
  return {
    /** Whether a member has reported nothing that another endpoint needs. */
    areEmpty: (node: NodeId): boolean => needed(node) === '',
    /** Since the last call. */
    haveChanged: (node: NodeId): boolean => {
      const last = planned.get(node);
      return planned.set(node, allNeeded(node)).get(node) !== last;
    },
  };
};
