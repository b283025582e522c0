import { randomUUID } from 'node:crypto';

import { MAX_CONNECTIONS, run, VALUE, WRITE_MS } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { CONSUL, consulCommand } from '#bench/harness/consul.ts';

const POLICY =
  'agent_prefix "" { policy = "read" }\noperator = "read"\nkey "quorate/read-check" { policy = "read" }';

export const secured: Secured = ({ folder, ca, cert, key, passwordFile }) => {
  const master = randomUUID();
  let accessor: string | null = null;
  const consul = (
    [at]: readonly Member[],
    command: string,
    args: readonly string[],
    timeoutMs?: number,
  ): Promise<string> =>
    run(
      [
        CONSUL,
        ...command.split(' '),
        `-http-addr=https://${at?.address}:8501`,
        `-ca-file=${ca}`,
        `-token=${master}`,
        ...args,
      ],
      timeoutMs,
    );
  return {
    id: 'consul',
    needs: { [CONSUL]: 'the program of conda-forge’s package consul in CONSUL' },
    version: [CONSUL, 'version'],
    size: 3,
    failoverMs: 10_000, // a follower misses its leader after five to ten seconds
    programs: (member, all) => [
      consulCommand(member, all, {
        ports: { http: -1, https: 8501 },
        limits: { http_max_conns_per_client: MAX_CONNECTIONS, https_handshake_timeout: '5m' },
        cert_file: cert,
        key_file: key,
        acl: { enabled: true, default_policy: 'deny', tokens: { master, agent: master } },
      }),
    ],
    join: async (all) => void (await consul(all, 'acl policy create', ['-name=quorate', `-rules=${POLICY}`])),
    cluster: ([seed]) => ({
      seeds: [`${seed?.address}:8501`],
      scheme: 'https',
      tls_config: { ca_file: ca },
      authorization: { credentials_file: passwordFile },
    }),
    write: (running) => consul(running, 'kv put', ['now', `${Date.now()}${VALUE}`], WRITE_MS),
    setPassword: async (password, all) => {
      const next = randomUUID();
      if (accessor !== null) await consul(all, 'acl token delete', [`-id=${accessor}`]);
      await consul(all, 'acl token create', [
        `-accessor=${next}`,
        `-secret=${password}`,
        '-policy-name=quorate',
      ]);
      accessor = next;
    },
    clientPort: 8501,
    replicationPort: 8300,
    leads: async (member) => (await consul([member], 'info', [])).includes('leader = true'),
    writeCheck: async (all) => {
      const credentials = randomUUID();
      await consul(all, 'acl policy create', [
        '-name=check',
        '-rules=key "quorate/write-check" { policy = "write" }',
      ]);
      await consul(all, 'acl token create', [`-secret=${credentials}`, '-policy-name=check']);
      return { authorization: { credentials } };
    },
    membership: {
      add: async () => undefined, // it joins by itself
      remove: (member, others) =>
        consul([member], 'leave', []).catch(() => consul(others, 'force-leave', ['-prune', member.name])),
    },
    restore: async (all) => {
      for (const step of ['save', 'restore']) await consul(all, `snapshot ${step}`, [`${folder}/backup`]);
    },
  };
};
