import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

import { NO_LEADER } from '../alerts.ts';
import { reported } from '../facts.ts';
import type { ReportedFacts } from '../facts.ts';
import { about, cause, directCause } from '../kind.ts';
import type { Evidence } from '../kind.ts';
import { ruleOf } from '../votes.ts';
import { risky } from '../step.ts';

/** The member that holds the lock, but whose database isn't the primary. */
export const holderOf = (facts: ReportedFacts): NodeId | undefined =>
  ruleOf(facts).hasAgents && facts.view.leader.state !== 'one'
    ? facts.view.outlook.statedBy.values().find(({ role }) => role === 'candidate')?.node
    : undefined;

const holderThatIs =
  (state: 'stopped' | 'silent') =>
  (facts: ReportedFacts): Evidence | null => {
    const node = holderOf(facts);
    return node !== undefined && facts.known?.(node).databaseState === state ? about([node]) : null;
  };

/** Whether no member holds the lock. */
export const isLockFree = (facts: ReportedFacts): boolean =>
  ruleOf(facts).hasAgents && facts.view.leader.state === 'none' && holderOf(facts) === undefined;

/** Causes where an agent beside each database competes for a lock: why none is the primary, or why two may be. */
export const LOCK_FAULTS = {
  unfenced: cause({
    meaning:
      'The agent of a former primary is down, and its database takes connections without telling its role.',
    effect: 'weakens',
    basis: 'measured',
    find: reported((facts) => {
      const { view, nodes, clients, known } = facts;
      if (!ruleOf(facts).hasAgents || view.leader.state !== 'one') return null;
      return about(
        nodes.filter(({ node, state }) => {
          const last = clients?.members.get(node);
          const mayWrite = last?.outcome === 'ok' && last.isWritable === undefined;
          return state === 'down' && mayWrite && known?.(node).role === 'leader';
        }),
      );
    }),
    why: (_facts, { nodes }) => message('why.unfenced', { nodes }),
    past: { 'why.unfenced': 'past.unfenced' },
    alerts: ['NodeDown'],
    next: ({ nodes }) =>
      risky('stop', message('next.fence', { nodes }), message('next.check-role', { nodes })),
  }),
  unpromotable: cause({
    meaning: 'Nobody holds the lock, and all replicas are too far behind to take it.',
    effect: 'weakens',
    basis: 'inferred',
    find: reported((facts) => {
      if (!isLockFree(facts)) return null;
      const ready = [...facts.view.outlook.statedBy.values()].filter(({ standby }) => standby === 'ready');
      const areBehind = ready.every(({ node }) => facts.uncounted?.get(node) === 'behind');
      return areBehind && about(ready.map(({ node }) => node).sort());
    }),
    why: (_facts, { nodes }) => message('why.unpromotable', { nodes }),
    past: { 'why.unpromotable': 'past.unpromotable' },
    alerts: [NO_LEADER],
    next: () => message('next.former-primary'),
  }),
  unpromoted: directCause({
    meaning: 'For 10 s, a member has held the lock or won the election, but hasn’t become the primary.',
    find: ({ ownReports = [] }) => about(ownReports.filter(({ isUnpromoted }) => isUnpromoted)),
    tell: ({ nodes }) => message('why.unpromoted', { nodes }),
    past: { 'why.unpromoted': 'past.unpromoted' },
    alerts: [NO_LEADER],
    next: ({ nodes, system }) => message('next.promotion', { nodes, system }),
  }),
  'holder-stopped': cause({
    meaning: 'The database isn’t running on the member that holds the lock.',
    effect: 'weakens',
    find: reported(holderThatIs('stopped')),
    why: (_facts, { nodes }) => message('why.holder-stopped', { nodes }),
    past: { 'why.holder-stopped': 'past.holder-stopped' },
    canBePlanned: true,
    alerts: [NO_LEADER],
    next: ({ nodes }) => message('next.database', { nodes }),
  }),
  'holder-silent': cause({
    meaning: 'The database doesn’t answer its agent on the member that holds the lock.',
    effect: 'weakens',
    find: reported(holderThatIs('silent')),
    why: (_facts, { nodes }) => message('why.holder-silent', { nodes }),
    past: { 'why.holder-silent': 'past.silent' },
    canBePlanned: true,
    alerts: [NO_LEADER],
    next: ({ nodes }) => message('next.database', { nodes }),
  }),
};
