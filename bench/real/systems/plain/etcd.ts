import { readFileSync } from 'node:fs';
import path from 'node:path';

import { versionOf } from '#bench/harness/cluster/cluster.ts';
import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { ETCD as DEBIAN_ETCD, etcdOn, etcdCommand } from '#bench/harness/etcd-command.ts';
import type { Ms } from '#lib/model/time.ts';

const ETCD = process.env.ETCD ?? DEBIAN_ETCD;
const VERSION = [ETCD, '--version'];

/** etcd 3.6 has removed that API and its flag. */
const hasV2 = (): boolean => /^3\.[45]\./.test(versionOf({ version: VERSION }));

/** Member names by id, learned from their answers. */
const names = new Map<string, string>();

/** etcd with this election timeout. */
export const etcdWith = (electionMs: Ms): RealSystem => ({
  id: 'etcd',
  needs: { [ETCD]: 'etcd-server' },
  version: VERSION,
  members: ['n1', 'n2', 'n3'],
  programs: (member, all) => [
    [
      ...etcdCommand(etcdOn(member), all.map(etcdOn), ETCD),
      '--pre-vote',
      ...(hasV2() ? ['--enable-v2=true'] : []),
      '--logger=zap',
      `--election-timeout=${electionMs}`,
      `--heartbeat-interval=${electionMs / 10}`,
    ],
  ],
  cluster: ([first]) => ({ seeds: first === undefined ? [] : [`${first.address}:2379`] }),
  ask: async (member, _all, signal) => {
    const response = await fetch(`${etcdOn(member).client}/v3/maintenance/status`, {
      method: 'POST',
      body: '{}',
      signal,
      headers: { connection: 'close' },
    });
    const status = (await response.json()) as {
      header: { member_id: string };
      leader?: string;
      raftTerm: string;
    }; // etcd's API reference, `StatusResponse`
    names.set(status.header.member_id, member.name);
    return { leader: names.get(status.leader ?? '') ?? null, term: status.raftTerm };
  },
  termsWon: ({ folder }) =>
    Array.from(
      readFileSync(`${folder}/${path.basename(ETCD)}.log`, 'utf8').matchAll(/became leader at term (\d+)/g),
      ([, term]) => Number(term),
    ),
});

export const system = etcdWith(1000);
