import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

import { startCluster } from '#bench/harness/cluster/cluster.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { administer, runSql } from '#bench/harness/mysql.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';

import { system as group } from '../../systems/plain/mysql-group-replication.ts';
import type { HarmCase } from '../case.ts';
import { nodeText, repeat } from '../observe.ts';
import { replaceFile } from '../replace-file.ts';

/** With a failed login every 5 s, the delay would exceed the check's timeout by then. */
const SECONDS = 130;
const [MYSQLD = ''] = group.version;
const USERS = ['app', 'plain', 'secure', 'outdated'];
const as = (username: string, password = 'q'): object => ({ basic_auth: { username, password } });

/** The settings of each check, and what Quorate must say. */
const WAYS: Readonly<Record<string, readonly [tcp: object, says: RegExp]>> = {
  'no-login': [{}, /^unknown: MySQL delays/],
  login: [as('plain'), /^up$/],
  'tls-login': [{ ...as('secure'), tls_config: { insecure_skip_verify: true } }, /^up$/],
  'old-password': [as('outdated', 'old'), /^unknown: Access denied/],
};

const programs = async ({ address, folder }: Member): Promise<string[][]> => {
  const common = ['--no-defaults', '--user=root', `--datadir=${folder}/data`];
  if (!existsSync(`${folder}/data`))
    execFileSync(MYSQLD, [...common, '--initialize-insecure'], { stdio: 'pipe' });
  const own = [
    `--bind-address=${address}`,
    `--socket=${folder}/socket`,
    '--mysqlx=OFF',
    '--log-error-verbosity=3',
  ];
  return [[MYSQLD, ...common, ...own]];
};

const firing = async (product: Product): Promise<string[]> => {
  type Alerts = { data: { alerts: { state: string; labels: Record<string, string> }[] } };
  const { alerts } = (await product.get<Alerts>('/api/v1/alerts')).data;
  return alerts.flatMap(({ state, labels }) =>
    state === 'firing' ? `${labels.severity} ${labels.alertname}` : [],
  );
};

/** MySQL's connection control, with its defaults, answers each failed login of a user a second later than the last. */
export const harm: HarmCase = {
  needs: group.needs,
  version: group.version,
  run: async ({ cleanup, startQuorate, report }) => {
    const system = { ...group, members: ['db'], programs, join: async () => undefined };
    const cluster = cleanup.adopt(await startCluster(system), (started) => started.stop());
    const [server] = cluster.members;
    if (server === undefined) return;
    const ask = async (...statements: string[]): Promise<string> =>
      String(await administer(server, statements));
    const heldThreads = async () =>
      Number(
        await ask("SELECT count(*) FROM information_schema.processlist WHERE user LIKE 'quorate-check%'"),
      );
    const started = () => eventually('MySQL runs', () => ask('SELECT 1'), 120_000);
    // It counts unfinished handshakes only for addresses that have a name.
    const own = server.address.replace(/\d+$/, '254');
    cleanup.use(replaceFile('/etc/hosts', `127.0.0.1 localhost\n${own} monitor.test\n`));
    await started();
    await ask(
      ...USERS.map((user) => `CREATE USER ${user} IDENTIFIED BY 'q'`),
      'ALTER USER secure REQUIRE SSL',
      "INSTALL COMPONENT 'file://component_connection_control'",
    );
    const watch = (names: readonly string[]) =>
      startQuorate({
        heartbeats: names.map((name) => ({
          name,
          tcp: WAYS[name]?.[0],
          static_configs: [{ targets: [`${server.address}:3306`] }],
        })),
      });
    const expect = async (product: Product, name: string, when: string, says = WAYS[name]?.[1]) => {
      const isShown = async () => says?.test(await nodeText(product, name)) === true;
      const isRight = await eventually('it is shown', isShown, 50_000).catch(() => false);
      report(`${name}, ${when}`, await nodeText(product, name), isRight);
    };
    const observe = async (product: Product, seconds: number): Promise<void> => {
      const alerts = new Set<string>();
      let delayed = 0;
      const app = { host: server.address, user: 'app', password: 'q', ssl: { rejectUnauthorized: false } };
      const client = await repeat(seconds, 1, async () => {
        for (const alert of await firing(product)) alerts.add(alert);
        delayed = Math.max(delayed, await heldThreads());
        await runSql(app, ['SELECT 1'], AbortSignal.timeout(10_000));
      });
      report('logins of a client', ...client);
      report('delayed threads, at most', String(delayed), delayed >= 1 && delayed <= 2);
      const all = [...alerts].join(', ');
      report('alerts', all, alerts.has('warning CheckNeedsLogin') && !all.includes('critical'));
      const denied =
        readFileSync(`${server.folder}/mysqld.log`, 'utf8').match(/(?<=Access denied for user ')[^']*/g) ??
        [];
      const counts = [...Map.groupBy(denied, String)].map(([user, { length }]) => `${length} of ${user}`);
      report('failed logins in its log so far', counts.join(', '), denied.length <= 12);
      const errors = await ask('SELECT sum(count_handshake_errors) FROM performance_schema.host_cache');
      report('unfinished handshakes', errors, Number(errors) <= 1);
    };

    const first = await watch(['no-login']);
    await observe(first, SECONDS);
    await expect(first, 'no-login', `after ${SECONDS} s`);
    await first.stop();

    const names = Object.keys(WAYS);
    const product = await watch(names);
    await observe(product, 50);
    for (const name of names) await expect(product, name, 'in a new Quorate');
    const endPauses = () => fetch(`${product.url}/-/reload`, { method: 'POST' });
    // Between two tries: a server that freezes while it holds a login stays unknown.
    await endPauses();
    await eventually('a try begins', async () => (await heldThreads()) > 0, 180_000, 500);
    await eventually('it ends', async () => (await heldThreads()) === 0, 60_000, 500);
    await cluster.freeze('db');
    await endPauses();
    for (const name of names) await expect(product, name, 'frozen', /^down/);
    const served = await administer(server, ["SELECT 'served'"], AbortSignal.timeout(3000)).then(
      String,
      String,
    );
    report('a client, frozen', served, served !== 'served');
    await cluster.kill('db');
    await cluster.restart('db');
    await started();
    for (const name of names) await expect(product, name, 'after its restart');
    await cluster.kill('db');
    await endPauses();
    for (const name of names) await expect(product, name, 'killed', /^down/);
  },
};
