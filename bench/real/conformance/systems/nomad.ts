import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';

import { z } from 'zod';

import { MAX_CONNECTIONS, run, VALUE, WRITE_MS } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { NOMAD, nomadCommand } from '#bench/harness/nomad.ts';

const POLICY = 'agent { policy = "read" }';
const WRITE_POLICY = `namespace "default" {
  variables {
    path "quorate/write-check" { capabilities = ["write"] }
  }
}`;

const TokenSchema = z.object({ AccessorID: z.string(), SecretID: z.string() });

export const secured: Secured = ({ folder, ca, cert, key, passwordFile }) => {
  const management = randomUUID();
  let token: z.infer<typeof TokenSchema> | null = null;
  const nomad = ([at]: readonly Member[], args: readonly string[], timeoutMs?: number): Promise<string> => {
    const environment = [`NOMAD_ADDR=https://${at?.address}:4646`, `NOMAD_CACERT=${ca}`];
    return run(['env', ...environment, `NOMAD_TOKEN=${management}`, NOMAD, ...args], timeoutMs);
  };
  const fileWith = (name: string, text: string): string => {
    writeFileSync(`${folder}/${name}`, text);
    return `${folder}/${name}`;
  };
  const createToken = async (
    all: readonly Member[],
    name: string,
    policy: string,
  ): Promise<z.infer<typeof TokenSchema>> => {
    await nomad(all, ['acl', 'policy', 'apply', name, fileWith(`${name}.hcl`, policy)]);
    return TokenSchema.parse(
      JSON.parse(await nomad(all, ['acl', 'token', 'create', '-json', `-policy=${name}`])),
    );
  };
  return {
    id: 'nomad',
    needs: { [NOMAD]: 'the program of conda-forge’s package nomad in NOMAD' },
    version: [NOMAD, 'version'],
    size: 3,
    programs: (member, all) => [
      nomadCommand(member, all, {
        acl: { enabled: true },
        tls: { http: true, rpc: true, ca_file: ca, cert_file: cert, key_file: key },
        limits: { http_max_conns_per_client: MAX_CONNECTIONS, https_handshake_timeout: '5m' },
      }),
    ],
    join: async (all) => void (await nomad(all, ['acl', 'bootstrap', fileWith('management', management)])),
    cluster: ([seed]) => ({
      seeds: [`${seed?.address}:4646`],
      scheme: 'https',
      tls_config: { ca_file: ca },
      authorization: { credentials_file: passwordFile },
    }),
    write: (running) =>
      nomad(running, ['var', 'put', '-force', 'now', `value=${Date.now()}${VALUE}`], WRITE_MS),
    setPassword: async (_password, all) => {
      const next = await createToken(all, 'quorate', POLICY);
      if (token !== null) await nomad(all, ['acl', 'token', 'delete', token.AccessorID]);
      token = next;
    },
    chosenPassword: () => token?.SecretID,
    clientPort: 4646,
    replicationPort: 4647,
    leads: async (member) => (await nomad([member], ['agent-info'])).includes('leader = true'),
    writeCheck: async (all) => ({
      authorization: { credentials: (await createToken(all, 'check', WRITE_POLICY)).SecretID },
    }),
    restore: async (all) => {
      for (const step of ['save', 'restore'])
        await nomad(all, ['operator', 'snapshot', step, `${folder}/backup`]);
    },
  };
};
