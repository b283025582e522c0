import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { createConnection } from 'mysql2/promise';

import { startCluster } from '#bench/harness/cluster/cluster.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';

import { system as galera } from '../../systems/plain/galera.ts';
import type { HarmCase, Stage } from '../case.ts';
import { clusterText, nodeText } from '../observe.ts';
import { replaceFile } from '../replace-file.ts';

/** At one a second, unfinished handshakes would reach the default limit of 100. */
const SECONDS = 130;
const as = (password: string): object => ({ basic_auth: { username: 'quorate', password } });

/** What Quorate is given, and what it must say. Each has a server of its own. */
const WAYS: Readonly<Record<string, readonly [keys: object, says: RegExp]>> = {
  'tcp-check': [{ tcp: {} }, /^up$/],
  'http-check': [{ pull: {} }, /^down: .*a MySQL or MariaDB server listens there/],
  'old-password': [as('old'), /^unknown: .*Access denied/],
  'no-tls-there': [{ system: 'galera', scheme: 'https', ...as('q') }, /^unknown: .*secure connection/],
  galera: [{ system: 'galera', ...as('q') }, /^(?:healthy|at-risk)/],
};

const run = async (options: object, sql: string): Promise<string> => {
  const connection = await createConnection({ ...options, rowsAsArray: true });
  return connection
    .query(sql)
    .then(([rows]) => String(rows))
    .finally(() => connection.end());
};
const asRoot = ({ folder }: Member, sql: string): Promise<string> =>
  run({ socketPath: `${folder}/socket`, user: 'root' }, sql);
const asClient = ({ address: host }: Member): Promise<string> =>
  run({ host, user: 'quorate', password: 'q' }, "SELECT 'it is served'").catch(String);

const startServers = async ({ cleanup }: Stage): Promise<readonly Member[]> => {
  const cluster = await startCluster({
    ...galera,
    members: Object.keys(WAYS),
    programs: (member) => galera.programs(member, [member]),
    join: async (all) => void (await Promise.all(all.map((member) => galera.join?.([member])))),
  });
  cleanup.defer(() => cluster.stop());
  // MariaDB counts only for addresses that have a name.
  const own = cluster.members[0]?.address.replace(/\d+$/, '254');
  cleanup.use(replaceFile('/etc/hosts', `127.0.0.1 localhost\n${own} monitor.test\n`));
  return cluster.members;
};

/** A client logs in from Quorate's address only at the end, since a login that succeeds resets the count. */
export const harm: HarmCase = {
  needs: galera.needs,
  version: galera.version,
  run: async (stage) => {
    const { startQuorate, report } = stage;
    const members = await startServers(stage);
    const entries = members.map(({ name, address }) => ({
      name,
      at: [`${address}:3306`],
      keys: WAYS[name]?.[0],
    }));
    const { checks = [], clusters = [] } = Object.groupBy(entries, ({ name }) =>
      name.endsWith('-check') ? 'checks' : 'clusters',
    );
    const product = await startQuorate({
      heartbeats: checks.map(({ name, at, keys }) => ({ name, static_configs: [{ targets: at }], ...keys })),
      clusters: clusters.map(({ name, at, keys }) => ({ name, seeds: at, ...keys })),
    });
    await sleep(SECONDS * 1000);
    for (const member of members) {
      const { name, folder } = member;
      const says = await (name.endsWith('-check') ? nodeText : clusterText)(product, name);
      report(`${name}: Quorate says`, says, WAYS[name]?.[1].test(says) === true);
      const log = readFileSync(path.join(folder, 'mariadbd.log'), 'utf8');
      const [lines, unfinished] = [
        /\[Warning\] (?:Access denied|Aborted connection)/g,
        /Aborted connection/g,
      ].map((pattern) => log.match(pattern)?.length ?? 0);
      const served = await asClient(member);
      report(
        `${name}: a client after ${SECONDS} s`,
        `${served}; ${lines} warnings in the log, ${unfinished} of aborted connections`,
        served === 'it is served',
      );
    }

    const [checked] = members;
    if (checked === undefined) return;
    for (let i = 0; i < 110; i += 1) await once(connect(3306, checked.address).resume().end(), 'close');
    const isShown = async (pattern: RegExp): Promise<boolean> =>
      pattern.test(await nodeText(product, checked.name));
    const shown = (pattern: RegExp): Promise<boolean> =>
      eventually('it is shown', () => isShown(pattern), 40_000).catch(() => false);
    const isBanShown = await shown(/^down: .*banned Quorate’s address/);
    report('another program gets the address banned', await nodeText(product, checked.name), isBanShown);
    await asRoot(checked, 'FLUSH HOSTS');
    const isUp = await shown(/^up$/);
    report('after FLUSH HOSTS', await nodeText(product, checked.name), isUp);
  },
};
