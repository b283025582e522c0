import { randomUUID } from 'node:crypto';

import { CHORE_MS, run, VALUE, WRITE_MS } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { initVault, runVault, VAULT, vaultCommands } from '#bench/harness/vault.ts';

const POLICY = [
  'sys/storage/raft/configuration',
  'sys/in-flight-req',
  'sys/metrics',
  'sys/storage/raft/autopilot/state',
  'sys/config/state/sanitized',
]
  .map((path) => `path "${path}" { capabilities = ["read"] }`)
  .join('\n');

export const secured: Secured = (tls) => {
  const { folder, ca, passwordFile } = tls;
  let root = '';
  let current: string | null = null;
  const vault = ([at]: readonly Member[], args: readonly string[], timeoutMs?: number): Promise<string> =>
    runVault(at, args, { token: root, tls, timeoutMs });
  // Tokens also get the policy `default`, as in the manual.
  const createToken = (all: readonly Member[], id: string, policy: string): Promise<string> =>
    vault(all, ['token', 'create', `-id=${id}`, `-policy=${policy}`, '-orphan', '-period=24h']);
  return {
    id: 'vault',
    needs: { [VAULT]: 'the program of conda-forge’s package vault in VAULT' },
    version: [VAULT, 'version'],
    size: 3,
    failoverMs: 10_000, // a follower misses its leader after five to ten seconds
    programs: (member, all) => vaultCommands(member, all, tls),
    join: async (all) => {
      root = await initVault(all, tls);
      await vault(all, ['write', 'sys/policies/acl/quorate', `policy=${POLICY}`]);
      if (!(await vault(all, ['secrets', 'list'])).includes('kv/'))
        await vault(all, ['secrets', 'enable', 'kv']);
      // Each server runs in its own folder, so its audit log is on its own disk.
      await vault(all, ['audit', 'enable', 'file', 'file_path=audit.log']);
    },
    cluster: (all) => ({
      members: all.map(({ name, address }) => ({ node: name, address: `${address}:8200` })),
      scheme: 'https',
      tls_config: { ca_file: ca },
      authorization: { credentials_file: passwordFile },
    }),
    // Vault's own program needs half a second of a core to start. Like it, curl follows a standby's redirect.
    write: ([at]) => {
      const options = `-sS --fail --location-trusted --noproxy * --cacert ${ca} -H X-Vault-Token:${root}`;
      const secret = JSON.stringify({ value: `${Date.now()}${VALUE}` });
      return run(
        ['curl', ...options.split(' '), '-d', secret, `https://${at?.address}:8200/v1/kv/now`],
        WRITE_MS,
      );
    },
    setPassword: async (password, all) => {
      if (current !== null) await vault(all, ['token', 'revoke', current]);
      await createToken(all, password, 'quorate');
      current = password;
    },
    chores: (all) => {
      const makeKey = (): Promise<string> =>
        vault(all, ['write', `transit/keys/${randomUUID()}`, 'type=rsa-4096'], CHORE_MS);
      const enabled = vault(all, ['secrets', 'enable', 'transit']);
      return [
        () => enabled.then(() => Promise.all([makeKey(), makeKey()])),
        () => vault(all, ['write', `kv/${randomUUID()}`, `value=${VALUE.repeat(10)}`], CHORE_MS),
        () => vault(all, ['operator', 'raft', 'snapshot', 'save', `${folder}/backup`], CHORE_MS),
      ];
    },
    clientPort: 8200,
    replicationPort: 8201,
    leads: async (member) => (await vault([member], ['status', '-format=json'])).includes('"is_self": true'),
    writeCheck: async (all) => {
      const credentials = randomUUID();
      await createToken(all, credentials, 'default');
      return { authorization: { credentials } };
    },
    restore: async (all) => {
      for (const step of ['save', 'restore'])
        await vault(all, ['operator', 'raft', 'snapshot', step, `${folder}/backup`]);
    },
  };
};
