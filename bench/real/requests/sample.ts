import { mkdirSync } from 'node:fs';
import path from 'node:path';

import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { ELECTION_MS, HEARTBEAT_MS } from '#demo/supervisor/roster.ts';
import { ROOT } from '#lib/runtime/installation.ts';

const MEMBER = path.join(ROOT, 'demo/member.ts');
const PORTS: Readonly<Record<string, number>> = { n1: 7001, n2: 7002, n3: 7003 };

/** Three Raft members of the sample cluster. They expect each other on their own host, so they differ by port. */
export const sample: RealSystem = {
  id: 'raft',
  needs: {},
  version: ['echo', 'sample'],
  members: ['all'],
  programs: ({ address, folder }) =>
    Object.entries(PORTS).map(([id, port]) => {
      const dir = path.join(folder, id);
      mkdirSync(dir, { recursive: true });
      const identity = JSON.stringify({
        id,
        group: 'raft',
        protocol: 'raft',
        port,
        host: address,
        dir,
        peers: Object.fromEntries(Object.entries(PORTS).filter(([peer]) => peer !== id)),
        heartbeatMs: HEARTBEAT_MS,
        electionMs: ELECTION_MS,
      });
      // A member exits when its input ends.
      const script = 'sleep infinity | "$0" "$1"';
      return ['env', `QUORATE_DEMO_MEMBER=${identity}`, 'sh', '-c', script, process.execPath, MEMBER];
    }),
  cluster: ([host]) => ({
    members: Object.entries(PORTS).map(([node, port]) => ({ node, address: `${host?.address}:${port}` })),
  }),
  ask: () => Promise.reject(new Error('the sample is only started to count requests')),
};
