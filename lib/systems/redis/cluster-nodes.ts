import type { GroupSeen, MemberSeen, PeerSeen } from '#lib/model/clusters/reading.ts';

/** A line of `CLUSTER NODES`. */
export interface ClusterNode {
  readonly id: string;
  /** Null: a node that has never met another one doesn't know its own. */
  readonly address: string | null;
  readonly flags: readonly string[];
  readonly master: string;
  readonly epoch: number;
  readonly isConnected: boolean;
  /** Single slots and ranges, without those that are only being imported. */
  readonly slots: readonly string[];
}

/** Parses the lines, sorted by id. Leaves out nodes that are only being met, and empty ones that have lost their address. */
export const parseNodes = (lines: readonly string[]): ClusterNode[] =>
  lines.toSorted().flatMap((line) => {
    const [id = '', place = '', flagged = '', master = '', , , epoch, link, ...owned] = line.split(' ');
    const [, host = '', port] = /^([^@,]*):(\d+)(?:[@,]|$)/.exec(place) ?? [];
    const flags = flagged.split(',');
    const slots = owned.filter((slot) => /^\d+(-\d+)?$/.test(slot));
    if (flags.includes('handshake') || (flags.includes('noaddr') && slots.length === 0)) return [];
    const address = host === '' ? null : `${host.includes(':') ? `[${host}]` : host}:${port}`;
    return {
      id,
      address,
      flags,
      master,
      epoch: Number(epoch) || 0,
      isConnected: link === 'connected',
      slots,
    };
  });

/** Each master that has slots, followed by its replicas. */
export const shardsOf = (nodes: readonly ClusterNode[]): (readonly [ClusterNode, ...ClusterNode[]])[] => {
  const replicas = Map.groupBy(nodes, ({ master }) => master);
  return nodes
    .filter(({ slots }) => slots.length > 0)
    .map((node) => [node, ...(replicas.get(node.id) ?? [])]);
};

export const membersOf = (nodes: readonly ClusterNode[]): MemberSeen[] =>
  nodes.map(({ id, address }) => ({
    id,
    otherId: null,
    name: null,
    isLearner: false,
    urls: address === null ? [] : [`http://${address}`],
    peerUrls: [],
  }));

/** `fail?` is a node's own suspicion. `fail` is the decision of the majority, and outlasts the return of a master. */
export const peersOf = (nodes: readonly ClusterNode[]): PeerSeen[] =>
  nodes
    .filter(({ flags }) => !flags.includes('myself'))
    .map(({ id, flags, isConnected }) => {
      const isFailed = flags.includes('fail');
      const isMissed = flags.includes('fail?') || (isFailed && !isConnected);
      const up = isMissed ? false : isConnected && !isFailed ? true : null;
      return { id, up, lastHeardMs: null, rttMs: null, rtts: null };
    });

export const groupsOf = (nodes: readonly ClusterNode[]): GroupSeen[] =>
  shardsOf(nodes).map((servers) => {
    const [{ id, slots, flags }] = servers;
    return {
      id: `${slots[0]}${slots.length > 1 ? ', …' : ''}`,
      leader: flags.includes('fail') ? null : id,
      replicas: servers.length,
      inSync: servers.filter((server) => !server.flags.includes('fail')).length,
      minInSync: null,
    };
  });
