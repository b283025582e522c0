import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';

import { eventually } from '../harness/wait.ts';
import type { Member, RealSystem } from '../real/system.ts';

const VAULT = process.env.VAULT ?? '/usr/bin/vault';
const NODE = process.execPath;

/** The key that unseals all members, written once the cluster was initialized. */
const keyFile = ({ folder }: Member): string => path.join(path.dirname(folder), 'key.json');

/** Unseals a member whenever it is sealed, as an operator does. */
const UNSEAL = `
const { existsSync, readFileSync } = require('node:fs');
const [url, file] = process.argv.slice(1);
setInterval(async () => {
  if (!existsSync(file)) return;
  const status = await fetch(url + '/v1/sys/seal-status').then((response) => response.json()).catch(() => null);
  if (status?.sealed === true)
    await fetch(url + '/v1/sys/unseal', { method: 'PUT', body: readFileSync(file) }).catch(() => null);
}, 500);`;

/** Members that refuse connections. Standbys go on naming an active node that has stopped. */
const stopped = new Set<string>();

export const system: RealSystem = {
  id: 'vault',
  needs: { [VAULT]: 'the program of conda-forge’s package vault in VAULT' },
  version: [VAULT, 'version'],
  members: ['vault1', 'vault2', 'vault3'],
  programs: async (member, all) => {
    const { name, address, folder } = member;
    const [first] = all;
    const settings = {
      disable_mlock: true,
      api_addr: `http://${address}:8200`,
      cluster_addr: `https://${address}:8201`,
      listener: [{ tcp: { address: `${address}:8200`, tls_disable: true } }],
      storage: {
        raft: {
          path: folder,
          node_id: name,
          ...(member === first ? {} : { retry_join: [{ leader_api_addr: `http://${first?.address}:8200` }] }),
        },
      },
    };
    await writeFile(`${folder}/vault.json`, JSON.stringify(settings));
    return [
      [VAULT, 'server', `-config=${folder}/vault.json`],
      [NODE, '-e', UNSEAL, `http://${address}:8200`, keyFile(member)],
    ];
  },
  join: async (all) => {
    const [first] = all;
    if (first === undefined || existsSync(keyFile(first))) return;
    const url = `http://${first.address}:8200/v1/sys`;
    const { keys, root_token: token } = await eventually('Vault is initialized', async () => {
      const body = '{"secret_shares":1,"secret_threshold":1}';
      const response = await fetch(`${url}/init`, { method: 'PUT', body });
      return response.ok && ((await response.json()) as { keys: string[]; root_token: string }); // as documented
    });
    await writeFile(keyFile(first), JSON.stringify({ key: keys[0] }));
    // New members get their vote after ten seconds. Without it, they can't elect a leader.
    await eventually('all members have a vote', async () => {
      const response = await fetch(`${url}/storage/raft/configuration`, {
        headers: { 'x-vault-token': token },
      });
      return (await response.text()).split('"voter":true').length > all.length;
    });
  },
  restartsFrozen: true,
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:8200` })),
  }),
  ask: async ({ name, address }, all, signal) => {
    const headers = { connection: 'close' };
    const response = await fetch(`http://${address}:8200/v1/sys/leader`, { signal, headers }).catch(
      (cause: unknown) => {
        if (!signal.aborted) stopped.add(name);
        throw cause;
      },
    );
    if (!response.ok) throw new Error('it is sealed');
    stopped.delete(name);
    const { leader_address: named } = (await response.json()) as { leader_address: string }; // as documented
    return { leader: all.find((member) => named.includes(`${member.address}:`))?.name ?? null };
  },
  leaderOf: (said) => {
    const named = [...said.values()].flatMap(({ leader }) => leader ?? []);
    const isBacked = (name: string): boolean => named.filter((other) => other === name).length > 1;
    return named.find((name) => isBacked(name) && !stopped.has(name)) ?? null;
  },
};
