import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { z } from 'zod';

import { run } from './cluster/secured-system.ts';
import type { Secrets } from './cluster/secrets.ts';
import type { Member } from './cluster/system.ts';

import { eventually } from './wait.ts';

export const VAULT = process.env.VAULT ?? '/usr/bin/vault';

type Tls = Pick<Secrets, 'ca' | 'cert' | 'key'>;

const KeysSchema = z.object({ unseal_keys_hex: z.array(z.string()), root_token: z.string() });

const urlOf = ({ address }: Member, tls?: Tls): string => `http${tls ? 's' : ''}://${address}:8200`;

/** The keys of a cluster are beside the folder of its first member. */
const keysFile = ([first]: readonly Member[]): string => `${path.resolve(first?.folder ?? '')}.keys.json`;

/** Unseals a member whenever it is sealed, as an operator does. */
const UNSEAL = `
const { existsSync, readFileSync } = require('node:fs');
const [url, file] = process.argv.slice(1);
setInterval(async () => {
  if (!existsSync(file)) return;
  const status = await fetch(url + '/v1/sys/seal-status').then((response) => response.json()).catch(() => null);
  if (status?.sealed !== true) return;
  const body = JSON.stringify({ key: JSON.parse(readFileSync(file)).unseal_keys_hex[0] });
  await fetch(url + '/v1/sys/unseal', { method: 'PUT', body }).catch(() => null);
}, 500);`;

/** Writes the configuration of a server. @returns its command, and that of a helper that unseals it */
export const vaultCommands = (member: Member, all: readonly Member[], tls?: Tls): string[][] => {
  const { name, address, folder } = member;
  const others = all.filter((other) => other.name !== name);
  const settings = {
    disable_mlock: true,
    api_addr: urlOf(member, tls),
    cluster_addr: `https://${address}:8201`,
    listener: [
      {
        tcp: {
          address: `${address}:8200`,
          ...(tls ? { tls_cert_file: tls.cert, tls_key_file: tls.key } : { tls_disable: true }),
        },
      },
    ],
    storage: {
      raft: {
        path: folder,
        node_id: name,
        ...(name === all[0]?.name
          ? {}
          : {
              retry_join: others.map((other) => ({
                leader_api_addr: urlOf(other, tls),
                leader_ca_cert_file: tls?.ca,
              })),
            }),
      },
    },
  };
  writeFileSync(`${folder}/vault.json`, JSON.stringify(settings));
  const trust = tls ? ['env', `NODE_EXTRA_CA_CERTS=${tls.ca}`] : [];
  return [
    [VAULT, 'server', `-config=${folder}/vault.json`],
    [...trust, process.execPath, '-e', UNSEAL, urlOf(member, tls), keysFile(all)],
  ];
};

/** Runs Vault's own client at a member, without retries. @returns its output */
export const runVault = (
  at: Member | undefined,
  args: readonly string[],
  { token = '', tls, timeoutMs }: { token?: string; tls?: Tls | undefined; timeoutMs?: number | undefined },
): Promise<string> => {
  if (at === undefined) throw new Error('there is no member to ask');
  const environment = [
    `VAULT_ADDR=${urlOf(at, tls)}`,
    `VAULT_CACERT=${tls?.ca ?? ''}`,
    `VAULT_TOKEN=${token}`,
  ];
  return run(['env', ...environment, 'VAULT_MAX_RETRIES=0', VAULT, ...args], timeoutMs);
};

/** Initializes a cluster unless that was done, and waits until all members have a vote. @returns the root token */
export const initVault = async (all: readonly Member[], tls?: Tls): Promise<string> => {
  const [first] = all;
  if (!existsSync(keysFile(all))) {
    const init = ['operator', 'init', '-key-shares=1', '-key-threshold=1', '-format=json'];
    const keys = await eventually('Vault is initialized', () =>
      runVault(first, init, { tls, timeoutMs: 60_000 }),
    );
    writeFileSync(keysFile(all), keys);
  }
  const { root_token: token } = KeysSchema.parse(JSON.parse(readFileSync(keysFile(all), 'utf8')));
  // New members get their vote after ten seconds. Without it, they can't elect a leader.
  await eventually('all members have a vote', async () => {
    const peers = await runVault(first, ['operator', 'raft', 'list-peers', '-format=json'], { token, tls });
    return peers.split('"voter": true').length > all.length;
  });
  return token;
};
