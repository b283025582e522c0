import { chmod, readFile, rm, writeFile } from 'node:fs/promises';

import { WRITE_MS, WRITER } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { administer } from '#bench/harness/mysql.ts';
import { passwordOfQuorate, securedOptions, SHOP, sqlClients, WRITE_CHECK } from '#bench/harness/sql-shop.ts';

import { awaitSynced, statusOf, system } from '../../systems/plain/galera.ts';

const firstOf = ([first]: readonly Member[]): Member => {
  if (first === undefined) throw new Error('no server runs');
  return first;
};

/** Three servers with the default timeouts. */
export const secured: Secured = (secrets) => {
  const { insert, ...clients } = sqlClients(secrets);
  /** The server that has taken the last write, and so has all data. */
  let written: Member | undefined;
  let founder: Member | undefined;
  return {
    ...clients,
    id: system.id,
    needs: system.needs,
    version: system.version,
    size: 3,
    programs: async (member, all) => {
      await chmod(secrets.key, 0o644); // the server doesn't run as root
      const founding = member === founder ? ['--wsrep-new-cluster'] : [];
      if (member === founder) founder = undefined;
      const options = [...securedOptions(secrets), '--require-secure-transport', ...founding];
      return (await system.programs(member, all)).map((command) => [...command, ...options]);
    },
    join: async (all) => {
      await system.join?.(all);
      await administer(firstOf(all), SHOP);
    },
    awaitStarted: (all) => Promise.all(all.map((member) => awaitSynced(member, all.length))),
    write: async (running) => {
      await insert(firstOf(running), AbortSignal.timeout(WRITE_MS));
      [written] = running;
    },
    setPassword: (password, all) => administer(firstOf(all), [passwordOfQuorate(password)]),
    reloadCertificate: (member) => administer(member, ['FLUSH LOCAL SSL']),
    replicationPort: 4567,
    writeCheck: async (all) => {
      await administer(firstOf(all), WRITE_CHECK);
      return { basic_auth: WRITER };
    },
    beforeRestart: async (killed, all) => {
      const left = all.find((member) => !killed.includes(member));
      if (left !== undefined) {
        const status = await statusOf(left, AbortSignal.timeout(WRITE_MS));
        if (status.get('wsrep_cluster_status') === 'Primary') return;
        await administer(left, ["SET GLOBAL wsrep_provider_options = 'pc.bootstrap=YES'"]);
        return;
      }
      founder = written ?? firstOf(all);
      for (const { folder } of all) await rm(`${folder}/db/data/gvwstate.dat`, { force: true });
      const state = `${founder.folder}/db/data/grastate.dat`;
      await writeFile(state, (await readFile(state, 'utf8')).replace(/(safe_to_bootstrap:) 0/, '$1 1'));
    },
  };
};
