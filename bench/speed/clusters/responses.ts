import { startEtcd } from '#bench/harness/etcd.ts';
import { eventually } from '#bench/harness/wait.ts';
import { etcd as system } from '#lib/systems/etcd/etcd.ts';

import type { Member } from './fleet.ts';

/** The body for a path of one member. @param lostZone null: none is */
export type Respond = (
  members: readonly Member[],
  index: number,
  path: string,
  lostZone: string | null,
) => string | Buffer;

/** Every cluster commits a hundred entries a second, so no two status responses are the same. */
const logIndex = (): number => Math.floor(performance.now() / 10);
const startedAt = new Date().toISOString();

export const respondAsRaft: Respond = (members, index, path, lostZone) => {
  if (path !== '/status') return '{}';
  const leader = members.findIndex(({ zone }) => zone !== lostZone);
  return JSON.stringify({
    id: members[index]?.node,
    startedAt,
    state: index === leader ? 'leader' : 'follower',
    term: leader + 1,
    leader: members[leader]?.node,
    voters: members.map(({ node }) => node),
    learners: [],
    commitIndex: logIndex(),
    appliedIndex: logIndex(),
    lastIndex: logIndex(),
    peers: members.toSpliced(index, 1).map(({ node, zone }) => ({
      id: node,
      up: zone !== lostZone,
      lastHeardMs: zone === lostZone ? 60_000 : Math.floor(100 * Math.random()),
      rttMs: Math.ceil(20 * Math.random()) / 10,
    })),
  });
};

/** The read check of etcd. */
export const ETCD_READ = { path: '/v3/kv/range', body: '{"key":"aw==","count_only":true}' };

/** Records a real etcd of three members, and replays it with each cluster's addresses and a growing log. */
export const respondAsEtcd = async (port: number): Promise<Respond> => {
  const etcd = await startEtcd();
  const recorded = new Map<string, Buffer>();
  for (const member of etcd.members)
    await eventually('a write', () => etcd.post(member, '/v3/kv/put', { key: 'aw==' }));
  for (const [index, { address }] of etcd.members.entries())
    for (const endpoint of [...Object.values(system.endpoints), ETCD_READ])
      if ('path' in endpoint) {
        const { path, body } = endpoint;
        const response = await fetch(
          `http://${address}${path}`,
          body === undefined ? {} : { method: 'POST', body },
        );
        recorded.set(`${index} ${path}`, Buffer.from(await response.arrayBuffer()));
      }
  await etcd.stop();
  return (members, index, path) => {
    const body = recorded.get(`${index} ${path}`) ?? '{}';
    if (path.endsWith('/status'))
      return body.toString().replaceAll(/(?<=(?:Index|revision)":")\d+/g, String(logIndex()));
    if (!path.endsWith('/list')) return body;
    return etcd.members.reduce(
      (text, { name, address }, i) =>
        text.replace(address, `${members[i]?.host}:${port}`).replace(`"${name}"`, `"${members[i]?.node}"`),
      body.toString(),
    );
  };
};
