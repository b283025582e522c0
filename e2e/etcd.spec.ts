import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { expect, test } from '@playwright/test';

import { makeCertificates, noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import type { EtcdCluster } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterDto, NodesDto } from '#lib/status/schema.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import type { TargetsDto } from '#lib/metrics/api/schema.ts';

import { openPage } from './open-page.ts';

test.skip(noEtcd !== null, noEtcd ?? '');

/** Three members without TLS, one with TLS, and one that is down when Quorate starts. */
let etcd: EtcdCluster;
let secure: EtcdCluster;
let late: EtcdCluster;
let product: Product;
let folder: string;

test.beforeAll(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'quorate-tls-'));
  const foreign = await makeCertificates(folder);
  [etcd, secure, late] = await Promise.all([
    startEtcd(),
    startEtcd({ tls: true, names: ['secure-1'] }),
    startEtcd({ names: ['late-1'] }),
  ]);
  await Promise.all([etcd, secure, late].map(truth));
  late.kill('late-1');
  const own = secure.certificates ?? foreign;
  const [seed, secureSeed, lateSeed] = [etcd, secure, late].map(({ members }) => `"${members[0]?.address}"`);
  const tls = (ca: string) => `{ ca_file: ${ca}, cert_file: ${own.cert}, key_file: ${own.key} }`;
  const scrape = (name: string, ca: string): string =>
    `  - { job_name: ${name}, scrape_interval: 1s, scheme: https, tls_config: ${tls(ca)}, static_configs: [{ targets: [${secureSeed}] }] }`;
  product = await startProduct({
    config: `
scrape_configs:
${scrape('etcd', own.ca)}
${scrape('foreign', foreign.ca)}
clusters:
  - { name: orders, seeds: [${seed}] }
  - { name: late, system: etcd, seeds: [${lateSeed}] }
  - { name: secure, system: etcd, scheme: https, seeds: [${secureSeed}], tls_config: ${tls(own.ca)} }
  - { name: unknown-ca, system: etcd, scheme: https, members: [{ node: x, address: ${secureSeed} }], tls_config: ${tls(foreign.ca)} }
  - { name: no-cert, scheme: https, seeds: [${secureSeed}], tls_config: { ca_file: ${own.ca} } }
`,
  });
});
test.afterAll(async () => {
  await product.stop();
  await Promise.all([etcd, secure, late].map((cluster) => cluster.stop()));
  await rm(folder, { recursive: true, force: true });
});

const read = (cluster: string) => product.get<ClusterDto>(`/api/clusters/${cluster}`);
/** Waits until a cluster is as described. */
const when = (what: string, isIt: (cluster: ClusterDto) => unknown, name = 'orders'): Promise<ClusterDto> =>
  eventually(what, async () => {
    const cluster = await read(name);
    return Boolean(isIt(cluster)) && cluster;
  });
const healthy = () =>
  when(
    'orders is healthy with three members up',
    ({ verdict, members }) =>
      verdict.level === 'healthy' && members.length === 3 && members.every(({ state }) => state === 'up'),
  );
/** The leader and term that all members report. */
const truth = (cluster: EtcdCluster) =>
  eventually('a leader by the members', async () => {
    const statements = await Promise.all(cluster.members.map((member) => cluster.statement(member)));
    const [first] = statements;
    return first?.leader != null && statements.every((statement) => statement?.leader === first.leader)
      ? first
      : null;
  });
/** Waits until Quorate shows the leader and term that the members report. An election may come between two reads. */
const agreeing = (cluster: EtcdCluster, name = 'orders'): Promise<ClusterDto> =>
  eventually(`${name} has the leader and term of its members`, async () => {
    const [{ leader, term }, shown] = [await truth(cluster), await read(name)];
    return shown.leader?.node === leader && shown.leader.term?.text === String(term) && shown;
  });
const nodesOf = async (cluster: string): Promise<string[]> =>
  (await product.get<NodesDto>(`/api/nodes?cluster=${cluster}`)).nodes.map(({ id }) => id).toSorted();
const kindsSince = async (from: string): Promise<Set<string>> => {
  const { events } = await product.get<EventsDto>(`/api/events?limit=1000&cluster=orders&from=${from}`);
  return new Set(events.map(({ kind }) => kind));
};

test('finds three members with roles, indexes and peers from one seed', async () => {
  await healthy();
  expect((await agreeing(etcd)).system).toBe('etcd');
  await when(
    'one member leads',
    ({ members }) => members.filter(({ role }) => role === 'leader').length === 1,
  );
  const full = await when(
    'peers, round trips and fsync',
    ({ peers, members }) =>
      peers.length === 6 &&
      peers.every(({ up }) => up === true) &&
      members.every(({ performance, lag }) => performance?.fsyncP99Ms != null && lag !== null),
  );
  expect(full.members.every(({ aliases, commitIndex }) => aliases.length === 2 && commitIndex !== null)).toBe(
    true,
  );
  expect(full.headings.performance.unit).toBe('ms');
  expect(await nodesOf('orders'), 'the seed is its member, no node of its own').toEqual(['n1', 'n2', 'n3']);
});

test('draws the leader above its followers, which the keyboard selects', async ({ page }) => {
  await healthy();
  await openPage(page, `${product.url}/topology?cluster=orders`);
  const map = page.getByTestId('map');
  await expect(map.locator('[data-link="follows"]')).toHaveCount(2);
  await expect(map.getByRole('button', { name: 'follower' })).toHaveCount(2);
  await expect(map.getByRole('button', { name: `${(await truth(etcd)).leader} leader` })).toBeVisible();
  await map.locator('[data-member]').first().press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(map.locator('[data-member]').nth(1)).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByTestId('side-panel')).toBeVisible();
});

test('follows a killed and a frozen leader', async ({ page }) => {
  await healthy();
  const { leader: old = '' } = await truth(etcd);
  await openPage(page, product.url);
  const shown = page.getByTestId('leader-orders');
  await expect(shown).toContainText(`${old}`);
  const leaderAfter = async (gone: string | null): Promise<string> => {
    const isNew = ({ leader }: ClusterDto) => leader?.state === 'one' && leader.node !== gone;
    return (await when('another leader', isNew)).leader?.node ?? '';
  };

  const from = new Date().toISOString();
  etcd.kill(`${old}`);
  const next = await leaderAfter(old);
  await expect(shown).toContainText(next);
  const { members } = await when('a member is down', (now) =>
    now.members.some(({ state }) => state === 'down'),
  );
  expect(members.flatMap(({ node, state }) => (state === 'down' ? node : []))).toEqual([old]);
  etcd.restart(`${old}`);
  await healthy();
  await eventually('the story', async () => {
    const kinds = await kindsSince(from);
    return ['node.down', 'leader.lost', 'leader.elected', 'margin.changed', 'node.restarted'].every((kind) =>
      kinds.has(kind),
    );
  });

  etcd.freeze(next);
  expect(await leaderAfter(next)).not.toBe(next);
  await when('the frozen one is down', (now) =>
    now.members.some(({ node, state }) => node === next && state === 'down'),
  );
  etcd.thaw(next);
  await healthy();
  await agreeing(etcd);
});

test('reads etcd over TLS with client certificates; if certificates are missing or untrusted, members show why they can’t be read', async () => {
  await when('its member is up', ({ members }) => members[0]?.state === 'up', 'secure');
  await agreeing(secure, 'secure');
  const readError = async (name: string): Promise<string | null | undefined> => {
    const { members } = await when('an unreadable member', (now) => now.members[0]?.readError != null, name);
    return members[0]?.readError;
  };
  expect(await readError('unknown-ca')).toMatch(/certificate/);
  expect(await readError('no-cert')).toMatch(/certificate|alert|SSL/i);
  const targets = await eventually('scrapes', async () => {
    const { activeTargets } = (await product.get<TargetsDto>('/api/v1/targets')).data;
    return activeTargets.every(({ health }) => health !== 'unknown') && activeTargets;
  });
  expect(Object.fromEntries(targets.map(({ scrapePool, health }) => [scrapePool, health]))).toEqual({
    etcd: 'up',
    foreign: 'down',
  });
  expect(targets.find(({ scrapePool }) => scrapePool === 'foreign')?.lastError).toMatch(/certificate/);
});

test('an unreachable seed is shown as a member, and replaced by the actual member once it responds', async () => {
  const seed = late.members[0]?.address ?? '';
  const before = await read('late');
  expect(before.members.map(({ node }) => node)).toEqual([seed]);
  expect(before.members[0]?.state).toMatch(/unknown|down/);
  late.restart('late-1');
  await when(
    'its member is up, and leads',
    ({ members: [member], leader }) =>
      member?.node === 'late-1' && member.state === 'up' && leader?.node === 'late-1',
    'late',
  );
});

test('a member that is added is unknown until it starts, becomes a voter when it is promoted, and disappears when it is removed', async () => {
  const [first] = etcd.members;
  if (first === undefined) throw new Error('no member');
  await healthy();
  const from = new Date().toISOString();
  // etcd rejects this until its members have been connected for five seconds.
  const joining = await eventually('the members accept a learner', etcd.announce);
  const hex = BigInt(joining.id).toString(16);
  await when('a learner that was never heard', ({ members }) =>
    members.some(
      ({ node, membership, state }) => node === hex && membership === 'learner' && state === 'unknown',
    ),
  );
  joining.begin();
  await when('n4 is up, a learner', ({ members }) =>
    members.some(
      ({ node, membership, state, role }) =>
        node === 'n4' && membership === 'learner' && state === 'up' && role === 'learner',
    ),
  );
  await eventually('n4 is promoted', () =>
    etcd.post(first, '/v3/cluster/member/promote', { ID: joining.id }),
  );
  await when('four voters', ({ members, quorum }) => quorum?.voters === 4 && members.length === 4);
  await etcd.post(first, '/v3/cluster/member/remove', { ID: joining.id });
  await when(
    'three voters, all well',
    ({ members, quorum, verdict }) =>
      quorum?.voters === 3 && members.length === 3 && verdict.level === 'healthy',
  );
  await eventually('n4 is no longer monitored', async () => (await nodesOf('orders')).join() === 'n1,n2,n3');
  await eventually('both changes in the log', async () => {
    const kinds = await kindsSince(from);
    return kinds.has('member.added') && kinds.has('member.removed');
  });
});
