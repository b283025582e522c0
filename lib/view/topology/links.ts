import { cutsOf } from '#lib/model/clusters/cuts.ts';

import type { Wiring } from './wiring.ts';

/** In the order in which they are drawn. `unconfirmed`: the member isn't known to follow the leader. */
export const LINK_KINDS = ['peer', 'watches', 'unconfirmed', 'lagging', 'follows', 'broken'] as const;
export type LinkKind = (typeof LINK_KINDS)[number];

export interface Link {
  readonly kind: LinkKind;
  readonly from: string;
  readonly to: string;
  readonly isDirected: boolean;
}

/** Among more members, all working links would hide the broken ones. */
const MAX_MESH = 5;

const pairOf = ({ from, to }: Pick<Link, 'from' | 'to'>): string => [from, to].sort().join(' ');

const leaderLinks = ({ members, leader }: Wiring): Link[] => {
  const leaders = new Set(members.filter(({ role }) => role === 'leader').map(({ node }) => node));
  const agreed = leader?.state === 'one' ? leader.node : null;
  return members.flatMap(({ node: to, role, leader: named, source, agrees, isLagging }): Link[] => {
    if (leaders.has(to) || to === agreed) return [];
    if (role === 'sentinel')
      return named === null ? [] : [{ kind: 'watches', from: to, to: named, isDirected: false }];
    const from =
      agrees === true ? (source ?? agreed) : named !== agreed && leaders.has(named ?? '') ? named : null;
    if (from !== null)
      return [{ kind: isLagging === true ? 'lagging' : 'follows', from, to, isDirected: true }];
    return agreed === null ? [] : [{ kind: 'unconfirmed', from: agreed, to, isDirected: false }];
  });
};

/**
 * The lines of the picture, at most one for two members. The gap between sides stands for the links that are broken in
 * both directions across it.
 * @param showsPeers whether to draw the working links of a member; a small cluster without a leader shows all
 */
export const linksOf = (cluster: Wiring, showsPeers: (node: string) => boolean): Link[] => {
  const { members, peers, brokenLinks, leader, sides } = cluster;
  const isCut = cutsOf(brokenLinks);
  const sideOf = new Map(sides.flatMap((side) => side.nodes.map((node) => [node, side] as const)));
  const isAcross = ({ from, to }: Link): boolean => sideOf.get(from) !== sideOf.get(to);
  const running = new Set(members.filter(({ state }) => state !== 'down').map(({ node }) => node));
  const isMesh = members.length <= MAX_MESH && (leader?.state !== 'one' || sides.length > 0);
  const working = peers
    .filter(({ from, to, up }) => up === true && from !== to && running.has(from) && running.has(to))
    .filter(({ from, to }) => isMesh || showsPeers(from) || showsPeers(to))
    .map(({ from, to }): Link => ({ kind: 'peer', from, to, isDirected: false }));
  const lost = new Set(brokenLinks.map(({ from, to }) => `${from} ${to}`));
  // Nobody hears a frozen member. Its ring says so, and broken links would blame the network.
  const isSilent = (node: string): boolean =>
    members.some(
      (member) => member.node === node && (member.state === 'suspect' || member.state === 'down'),
    ) && !peers.some(({ from, to, up }) => to === node && from !== node && up === true);
  const broken = brokenLinks
    .filter(({ by, from }) => by === 'member' && !isSilent(from))
    .map(({ from, to }): Link => ({ kind: 'broken', from, to, isDirected: !lost.has(`${to} ${from}`) }))
    .filter((link) => link.isDirected || !isAcross(link));
  const whole = [...working, ...leaderLinks(cluster)].filter(
    (link) => (link.kind === 'unconfirmed' || !isCut(link.from, link.to)) && !isAcross(link),
  );
  return [...new Map([...whole, ...broken].map((link) => [pairOf(link), link])).values()].sort(
    (a, b) => LINK_KINDS.indexOf(a.kind) - LINK_KINDS.indexOf(b.kind),
  );
};
