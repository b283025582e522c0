import { message } from '#lib/messages/message.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

import type { Output } from '../output.ts';
import type { Versions } from '../versions.ts';
import type { NodeRegistry } from './node-registry.ts';
import { decisionDetail } from './node-transition.ts';
import type { Decision } from '../suspicion/verdict.ts';

/** Sets or clears the flag. Returns the same decision if it is right already. */
export const withMaintenance = (decision: Decision, isSet: boolean): Decision => {
  if (isMaintained(decision) === isSet) return decision;
  const others = decision.flags.filter((flag) => flag !== 'maintenance');
  return { ...decision, flags: isSet ? [...others, 'maintenance'] : others };
};

/** Flags exactly these nodes as in maintenance. Their states stay as detected. */
export const flagMaintenance = (
  {
    registry,
    output,
    versions,
  }: { readonly registry: NodeRegistry; readonly output: Output; readonly versions: Versions },
  nodes: ReadonlySet<NodeId>,
): void => {
  for (const [id, entry] of registry.nodes) {
    const decision = withMaintenance(entry.decision, nodes.has(id));
    if (decision === entry.decision) continue;
    entry.decision = decision;
    entry.runtime.isMaintained = nodes.has(id);
    const title = message(nodes.has(id) ? 'node.maintenance' : 'node.maintenance-ended', {
      node: entry.runtime.plan.name,
    });
    output.emitNode('node.flag', 'info', id, title, decisionDetail(decision));
    versions.touch(`n:${id}`);
    for (const group of entry.groups) registry.changed.add(group);
  }
};
