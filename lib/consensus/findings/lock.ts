import type { NodeId } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

import { about, when } from './facts.ts';
import type { Finding, ReportedFacts } from './facts.ts';

/** Former primaries whose agent is gone, and whose database takes connections without telling us its role. */
const unfenced = ({ nodes, clients, known }: ReportedFacts): NodeId[] =>
  nodes.flatMap(({ node, state }) => {
    const last = clients?.members.get(node);
    const mayWrite = last?.outcome === 'ok' && last.isWritable === undefined;
    return state === 'down' && mayWrite && known?.(node).role === 'leader' ? node : [];
  });

/** Where an agent beside each database competes for a lock: why none is the primary, or why two may be. */
export const checkLock = (facts: ReportedFacts): Finding[] => {
  const { view, known, uncounted } = facts;
  if (!QUORUM[view.writes.quorum.rule].hasAgents) return [];
  if (view.leader.state === 'one') return about('unfenced', unfenced(facts));
  const stated = [...view.outlook.statedBy.values()];
  const holder = stated.find(({ role }) => role === 'candidate');
  if (holder === undefined) {
    if (view.leader.state !== 'none') return [];
    const ready = stated.flatMap(({ node, standby }) => (standby === 'ready' ? node : [])).sort();
    return about('unpromotable', ready.every((node) => uncounted?.get(node) === 'behind') ? ready : []);
  }
  const state = known?.(holder.node).databaseState;
  if (state == null) return [];
  return [
    ...when(view.leaderless, 'no-primary'),
    ...about(state === 'stopped' ? 'holder-stopped' : 'holder-silent', [holder]),
  ];
};
