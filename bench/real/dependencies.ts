import { execFile, execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { etcdCommand, etcdOn } from '#bench/harness/etcd-command.ts';
import { createHosts } from '#bench/harness/hosts.ts';
import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { prepare, settingsOf } from '#bench/harness/patroni.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { IncidentsDto } from '#lib/incidents/api/schema.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

/**
 * Runs Patroni on etcd on three hosts that also have checks by name. Each fault must give one incident and one page that
 * names its cause, and no host may then stop. A second Quorate has no `depends_on`.
 */

enterNamespace(true);
if (!isInNamespace()) throw new Error('this needs network namespaces; run it as root');

/** The default `group_wait` and more. */
const FAULT_MS = 55_000;
/** Patroni's `ttl`, two loops and the promotion. */
const FAILOVER_MS = 35_000;

const folder = await mkdtemp(`${tmpdir()}/quorate-dependencies-`);
const hosts = await createHosts(3);
const members = hosts.all.map((host, i) => ({
  host,
  hostname: `db${i + 1}`,
  name: `pg${i + 1}`,
  address: host.address,
  folder: `${folder}/${i + 1}`,
}));
type Member = (typeof members)[number];
await writeFile(
  `${folder}/hosts`,
  ['127.0.0.1 localhost', ...members.map(({ address, hostname }) => `${address} ${hostname}`), ''].join('\n'),
);
execFileSync('mount', ['--bind', `${folder}/hosts`, '/etc/hosts']);

const etcdOf = (member: Member) => etcdOn({ ...member, name: member.name.replace('pg', 'etcd') });
const startEtcd = (member: Member): void =>
  member.host.start([...etcdCommand(etcdOf(member), members.map(etcdOf)), '--pre-vote'], member.folder);
const boot = async (member: Member): Promise<void> => {
  await mkdir(member.folder, { recursive: true });
  startEtcd(member);
  member.host.start(
    [process.execPath, '-e', 'http.createServer((_, response) => response.end()).listen(80)'],
    member.folder,
  );
  member.host.start(
    await prepare(
      member,
      settingsOf(
        member,
        members.map(({ address }) => `${address}:2379`),
      ),
    ),
    member.folder,
  );
};
for (const member of members) await boot(member);

const DATABASE = `host=${members.map(({ address }) => address).join()} user=postgres target_session_attrs=read-write connect_timeout=2`;
const canWrite = (): Promise<boolean> =>
  promisify(execFile)('psql', [DATABASE, '-c', 'select txid_current()'], { timeout: 8000 }).then(
    () => true,
    () => false,
  );
await eventually('a primary', canWrite);

const receiver = await startReceiver();
const configOf = (dependsOn: readonly string[]): object => ({
  clusters: [
    { name: 'dcs', system: 'etcd', seeds: members.map(({ address }) => `${address}:2379`) },
    {
      name: 'db',
      system: 'patroni',
      seeds: members.map(({ address }) => `${address}:8008`),
      depends_on: dependsOn,
    },
  ],
  heartbeats: [
    { name: 'hosts', static_configs: [{ targets: members.map(({ hostname }) => `${hostname}:80`) }] },
  ],
});
const notify = {
  route: { receiver: 'pager', group_by: ['alertname', 'cluster'], group_by_incident: true },
  receivers: [{ name: 'pager', webhook_configs: [{ url: receiver.url }] }],
};
const quorate = await startProduct({ config: JSON.stringify({ ...configOf(['dcs']), notify }) });
const unlinked = await startProduct({ config: JSON.stringify(configOf([])) });

const answerTo = async (query: string, product = quorate): Promise<string> =>
  (await product.get<{ answer: string }>(`/api/ok-to-stop?${query}`)).answer;
const db = (product: Product): Promise<ClusterRowDto> => product.get('/api/clusters/db');
const incidents = async (state: string): Promise<IncidentsDto['incidents']> =>
  (await quorate.get<IncidentsDto>(`/api/incidents?state=${state}`)).incidents;
const settle = async (): Promise<void> => {
  await eventually(
    'everything has recovered',
    async () => {
      const answers = await Promise.all(members.map(({ hostname }) => answerTo(`host=${hostname}`)));
      return (
        answers.every((answer) => answer === 'yes') &&
        (await db(quorate)).quorum?.voters === 3 &&
        (await incidents('open')).length === 0
      );
    },
    240_000,
  );
  for (const { id, summary } of await incidents('ending')) {
    console.log(
      `- afterwards: ${[summary.title, ...summary.impact, ...summary.cause].map(({ text }) => text).join(' ')}`,
    );
    await quorate.change(`POST /api/incidents/${id}/close`);
  }
};

/** @param unsafe the questions that must get no yes during the fault */
const observe = async (
  name: string,
  cause: RegExp,
  unsafe: readonly string[],
  allowedGapMs: number,
): Promise<void> => {
  receiver.received.length = 0;
  const began = Date.now();
  let wroteAt = began;
  let gapMs = 0;
  let yeses = 0;
  while (Date.now() - began < FAULT_MS) {
    const [isWritten, ...answers] = await Promise.all([
      canWrite(),
      ...unsafe.map((query) => answerTo(query)),
    ]);
    yeses += answers.filter((answer) => answer === 'yes').length;
    gapMs = Math.max(gapMs, Date.now() - wroteAt);
    if (isWritten) wroteAt = Date.now();
    await sleep(1000);
  }
  const open = await incidents('open');
  const pages = receiver.received.flatMap(({ body }) => (body.status === 'firing' ? body : []));
  console.log(
    `\n${name}: ${open.length} incidents, ${pages.length} pages, ${yeses} wrong yeses, ${Math.round(gapMs / 1000)} s between writes at most`,
  );
  for (const { commonAnnotations: said, alerts } of pages)
    console.log(
      `- page: ${[said.summary, said.impact, said.cause, said.next_step, alerts.map(({ labels }) => labels.alertname).join()].join(' | ')}`,
    );
  for (const product of [quorate, unlinked]) {
    const { verdict, quorum } = await db(product);
    console.log(
      `- ${product === quorate ? 'with' : 'without'} depends_on: ${verdict.sentence.text} Margin ${quorum?.margin.pessimistic}; ${await answerTo(unsafe[0] ?? '', product)}.`,
    );
  }
  const isRight =
    open.length === 1 && pages.length === 1 && cause.test(pages[0]?.commonAnnotations.summary ?? '');
  if (!isRight || yeses > 0 || gapMs > allowedGapMs) process.exitCode = 1;
};

try {
  await settle();
  for (const isFailsafe of [false, true]) {
    await fetch('http://db1:8008/config', {
      method: 'PATCH',
      body: JSON.stringify({ failsafe_mode: isFailsafe }),
    });
    await sleep(12_000);
    await Promise.all(members.slice(1).map(({ host }) => host.signal('SIGKILL', '--initial-cluster')));
    const unsafe = members.flatMap(({ name, hostname }) => [`node=${name}`, `host=${hostname}`]);
    await observe(
      `etcd loses quorum, failsafe_mode: ${isFailsafe}`,
      /^dcs has lost quorum/,
      unsafe,
      isFailsafe ? FAILOVER_MS : Infinity,
    );
    members.slice(1).forEach(startEtcd);
    await settle();
  }
  // `settle` has just got a yes for this host.
  const primary = (await db(quorate)).leader?.node;
  for (const { host, hostname } of members.filter(({ name }) => name === primary)) {
    host.drop('meta l4proto tcp');
    await host.signal('SIGSTOP');
    const others = members.flatMap((other) => (other.host === host ? [] : `host=${other.hostname}`));
    await observe(
      'the host of the primary is lost',
      new RegExp(`^Host ${hostname} is down`),
      others,
      FAILOVER_MS,
    );
  }
} finally {
  await Promise.all([quorate.stop(), unlinked.stop(), receiver.stop(), hosts.stop()]);
  await rm(folder, { recursive: true });
}
