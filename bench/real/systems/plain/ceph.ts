import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { connect } from 'node:net';

import type { Member, RealSystem } from '#bench/harness/cluster/system.ts';

const [MONITOR, MAP_TOOL] = ['/usr/bin/ceph-mon', '/usr/bin/monmaptool'];
const CLUSTER_ID = '00000000-0000-4000-8000-000000000001';

/** A key that all monitors share, in the format of `CryptoKey::encode`: type, time, length, and the key itself. */
const KEY = Buffer.concat([Buffer.from([1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 16, 0]), Buffer.alloc(16, 7)]);

const addressesOf = ({ address }: Member): string => `[v2:${address}:3300,v1:${address}:6789]`;

/** Sends a command to a monitor's admin socket. The length of the reply comes first. */
const command = async (socketPath: string, prefix: string, signal: AbortSignal): Promise<string> => {
  const socket = connect({ path: socketPath, signal });
  try {
    socket.write(`${JSON.stringify({ prefix })}\0`);
    const parts: Buffer[] = [];
    socket.on('data', (part: Buffer) => parts.push(part));
    await once(socket, 'end', { signal });
    return Buffer.concat(parts).toString('utf8', 4);
  } finally {
    socket.destroy();
  }
};

/** With logins, as by default. Timeouts are the defaults, too. */
export const system: RealSystem = {
  id: 'ceph',
  needs: { [MONITOR]: 'ceph-mon', [MAP_TOOL]: 'ceph-mon' },
  version: [MONITOR, '--version'],
  members: ['mon1', 'mon2', 'mon3'],
  programs: async ({ name, folder }, all) => {
    const file = (part: string): string => `${folder}/${part}`;
    const run = [MONITOR, '--conf', file('ceph.conf'), '--id', name];
    if (!existsSync(file('data/store.db'))) {
      const lines = [
        '[global]',
        `fsid = ${CLUSTER_ID}`,
        `mon host = ${all.map(addressesOf).join()}`,
        `mon data = ${file('data')}`,
        `admin socket = ${file('socket')}`,
        `run dir = ${folder}`,
        'log to file = false',
        'mon cluster log to file = false',
        // Ceph warns about both.
        'mon data avail warn = 1',
        'auth allow insecure global id reclaim = false',
      ];
      await writeFile(file('ceph.conf'), `${lines.join('\n')}\n`);
      await writeFile(file('keyring'), `[mon.]\nkey = ${KEY.toString('base64')}\ncaps mon = "allow *"\n`);
      const members = all.flatMap((member) => ['--addv', member.name, addressesOf(member)]);
      const map = ['--create', '--clobber', '--fsid', CLUSTER_ID, ...members, file('map')];
      execFileSync(MAP_TOOL, map, { stdio: 'pipe' });
      const [program = '', ...args] = run;
      const files = ['--monmap', file('map'), '--keyring', file('keyring')];
      execFileSync(program, [...args, '--mkfs', ...files], { stdio: 'pipe' });
    }
    return [[...run, '--foreground']];
  },
  cluster: (all) => ({ seeds: all.slice(0, 1).map(({ address }) => `${address}:6789`) }),
  // By default, the one with the lowest rank leads. Followers name a dead leader for ten seconds.
  ask: async ({ folder }, _all, signal) => {
    const status = JSON.parse(await command(`${folder}/socket`, 'mon_status', signal)) as {
      quorum: number[];
      election_epoch: number;
      monmap: { mons: { name: string }[] };
    }; // `Monitor::get_mon_status`
    const [first = -1] = status.quorum;
    return { leader: status.monmap.mons[first]?.name ?? null, term: String(status.election_epoch) };
  },
  faults: 15,
};
