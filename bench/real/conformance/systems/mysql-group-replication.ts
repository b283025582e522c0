import { existsSync } from 'node:fs';

import { WRITE_MS, WRITER } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { administer } from '#bench/harness/mysql.ts';
import { passwordOfQuorate, securedOptions, SHOP, sqlClients, WRITE_CHECK } from '#bench/harness/sql-shop.ts';

import { awaitState, groupOf, joinGroup, system } from '../../systems/plain/mysql-group-replication.ts';

const leads = async (member: Member): Promise<boolean> =>
  (await groupOf(member)).some(({ address, role }) => address === member.address && role === 'PRIMARY');

/** Three servers with one primary, and the default timeouts. */
export const secured: Secured = (secrets) => {
  const { insert, ...clients } = sqlClients(secrets);
  const atPrimary = async (all: readonly Member[], statements: readonly string[]): Promise<unknown> => {
    for (const member of all) if (await leads(member)) return administer(member, statements);
    throw new Error('no server is the primary');
  };
  /** The server that has taken the last write, and so has all data. */
  let written: Member | undefined;
  let founder: Member | undefined;
  return {
    ...clients,
    id: system.id,
    needs: system.needs,
    version: system.version,
    size: 3,
    // Five seconds until a member is suspected, five more until it is expelled, and that is checked every 15 s.
    failoverMs: 25_000,
    programs: async (member, all) => {
      const isReplacement = written !== undefined && !existsSync(`${member.folder}/data`);
      const commands = await system.programs(member, all);
      if (isReplacement) joinGroup(member, false).catch(console.error);
      const founding = member === founder ? ['--loose-group-replication-bootstrap-group=ON'] : [];
      if (member === founder) founder = undefined;
      // Members exchange data without TLS, so the server can't require it.
      return commands.map((command) => [...command, ...securedOptions(secrets), ...founding]);
    },
    join: async (all) => {
      await system.join?.(all);
      await atPrimary(all, SHOP);
    },
    awaitStarted: async (all) => {
      for (const member of all) {
        await awaitState(member, 'ONLINE');
        await administer(member, ['SET GLOBAL group_replication_bootstrap_group = OFF']);
      }
    },
    // As a router does, it passes over the servers that are read-only.
    write: async (running) => {
      const signal = AbortSignal.timeout(WRITE_MS);
      const insertAt = (member: Member): Promise<Member> => insert(member, signal).then(() => member);
      const [first, ...others] = running.toSorted((a, b) => Number(b === written) - Number(a === written));
      if (first === undefined) throw new Error('no server runs');
      try {
        written = await others.reduce(
          (before, member) => before.catch(() => insertAt(member)),
          insertAt(first),
        );
      } finally {
        if (signal.aborted) written = others[0] ?? written;
      }
    },
    setPassword: (password, all) => atPrimary(all, [passwordOfQuorate(password)]),
    reloadCertificate: (member) => administer(member, ['ALTER INSTANCE RELOAD TLS']),
    replicationPort: 33_061,
    leads,
    writeCheck: async (all) => {
      const grant = `GRANT SELECT ON performance_schema.replication_group_members TO ${WRITER.username}`;
      await atPrimary(all, [...WRITE_CHECK, grant]);
      return { basic_auth: WRITER };
    },
    beforeRestart: async (killed, all) => {
      if (killed.length === all.length) founder = written;
    },
  };
};
