import assert from 'node:assert/strict';

import { startCluster } from '#bench/harness/cluster/cluster.ts';
import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { administer } from '#bench/harness/mysql.ts';

import { system as galera } from '../../systems/plain/galera.ts';
import type { HarmCase } from '../case.ts';
import { watchStandby } from '../sql-standby.ts';

/** A cluster of one server, and one of three. */
const system: RealSystem = {
  ...galera,
  members: ['source', ...galera.members],
  programs: async (member, [source, ...standby]) =>
    (await galera.programs(member, member === source ? [member] : standby)).map((command) => [
      ...command,
      '--skip-name-resolve',
      ...(member === source ? ['--log-bin=binlog', '--server-id=2'] : []),
    ]),
  join: async (all) => {
    for (const part of [all.slice(0, 1), all.slice(1)]) await galera.join?.(part);
  },
};

/** One cluster follows another, at a member that isn't the one that the write check would go to. */
export const harm: HarmCase = {
  needs: galera.needs,
  version: galera.version,
  run: async (stage) => {
    const [source, ...standby] = stage.cleanup.adopt(await startCluster(system), (each) =>
      each.stop(),
    ).members;
    const receiver = standby.at(-1);
    assert.ok(source !== undefined && receiver !== undefined);
    await administer(source, ["GRANT REPLICATION SLAVE ON *.* TO replica IDENTIFIED BY 'r'"]);
    await watchStandby(stage, {
      system,
      source,
      standby,
      receiver,
      privilege: 'SLAVE MONITOR',
      follow: [
        `CHANGE MASTER 'dr' TO MASTER_HOST='${source.address}', MASTER_USER='replica', MASTER_PASSWORD='r'`,
        "START SLAVE 'dr'",
      ],
      stop: "STOP SLAVE 'dr'",
      forget: "RESET SLAVE 'dr' ALL",
      readOnly: 'read_only',
    });
  },
};
