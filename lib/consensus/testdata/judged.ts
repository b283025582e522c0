import type { ClusterState, ClusterStatus, QuorumStatus } from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';
import type { NodeState, QuorumRule } from '#lib/model/clusters/node.ts';

import type { Facts } from '../findings/facts.ts';
import { judge } from '../verdict/verdict.ts';
import { createClusterView } from '../view/view.ts';
import type { ClusterSnapshot } from '../view/view.ts';

const STATES: Readonly<Record<string, NodeState>> = { u: 'up', s: 'suspect', d: 'down', r: 'recovering' };

export interface Case extends Partial<Omit<ClusterSnapshot, 'leader'>>, Partial<Pick<Facts, 'before' | 'now' | 'uncounted'>> {
  readonly facts?: Partial<Facts>;
  /** More of what the detector knows of members. */
  readonly seen?: Readonly<Record<string, Partial<ReturnType<Facts['liveness']>>>>;
  readonly maintained?: readonly string[];
  /** Members as letters: u(p), s(uspect), d(own), r(ecovering), ? (never heard). */
  readonly states: string;
  readonly rule?: QuorumRule;
  readonly leader?: ClusterSnapshot['leader']['state'];
  /** The least and the most failures that it tolerates. */
  readonly margin?: readonly [number, number];
  readonly broken?: readonly { readonly from: string; readonly to: string }[];
}

export const statusOf = ({ states, rule = 'majority', leader: state = 'one', margin, broken = [], maintained = [], before = null, now = 0, uncounted = new Map(), facts, seen, ...more }: Case): ClusterStatus => {
  const nodes = [...states].map((letter, i) => ({ node: `n${i + 1}`, state: STATES[letter] ?? 'unknown', labels: {}, readError: null, isMaintained: maintained.includes(`n${i + 1}`) }));
  const liveness: Facts['liveness'] = (id) => ({ state: nodes.find(({ node }) => node === id)?.state ?? 'up', withheld: false, isMaintained: maintained.includes(id), ...seen?.[id] });
  const empty = createClusterView({
    ...{ id: 'kv', name: 'kv', system: 'raft', protocol: 'raft', termKind: 'term', leadership: 'named' },
    ...{ electionTimeoutMs: 1000, staleMs: {}, peerSilenceMs: 0, restored: null },
    members: nodes.map(({ node }) => ({ node, zone: null, address: null, names: [] })),
  }).evaluate(0, liveness);
  const { quorumSize, margin: counted } = empty.writes.quorum;
  const [pessimistic, optimistic] = margin ?? [counted.pessimistic, counted.pessimistic];
  const alive = { optimistic: quorumSize + optimistic, pessimistic: quorumSize + pessimistic };
  const quorum: QuorumStatus = { ...empty.writes.quorum, rule, alive, margin: { optimistic, pessimistic } };
  const leader = { state, node: state === 'one' ? 'n1' : null, term: null, since: null, claims: [] };
  const cluster: ClusterState = {
    ...empty.cluster,
    leader,
    quorum,
    members: empty.cluster.members.map((each) => (liveness(each.node).state === 'down' ? each : { ...each, role: 'follower' })),
    brokenLinks: broken.map((link) => ({ ...link, by: 'member' })),
  };
  const view = { ...empty, cluster, leader, writes: { ...empty.writes, quorum }, everRead: nodes.length, ...more };
  return judge({ cluster, nodes, liveness, unreadable: [], view, uncounted, before, now, ...facts });
};

/** The level and the sentences of a cluster that was read completely. */
export const judged = (given: Case): string => {
  const { level, sentence, why } = statusOf(given);
  return [`${level}:`, ...[sentence, ...(why === null ? [] : [why])].map((text) => renderText(text, 'en'))].join(' ');
};
