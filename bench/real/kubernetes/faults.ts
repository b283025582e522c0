// Breaks pods, a node and the API server of a real Kubernetes, and checks what the chart's Quorate sends.
//   npm run prove -- kubernetes [FILE.png]    FILE.png gets the manual's picture
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { chromium } from '@playwright/test';

import type { Release } from '#bench/harness/kubernetes/chart.ts';
import { prepareKubernetes } from '#bench/harness/kubernetes/cluster.ts';
import { QUORATE, SERVERS } from '#bench/harness/kubernetes/images.ts';
import { redisSet } from '#bench/harness/kubernetes/systems.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { KubernetesDto } from '#lib/kubernetes/api/schema.ts';

import { NAMES } from './shop.ts';
import { startWatching } from './watching.ts';

/** Longer than any alert about a member waits. */
const QUIET_MS = 45_000;

const shoot = async ({ url, cookie }: Release, path: string): Promise<void> => {
  await using browser = await chromium.launch({ executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '' });
  const page = await browser.newPage({ viewport: { width: 1440, height: 760 } });
  const [name = '', value = ''] = cookie.split('=');
  await page.context().addCookies([{ name, value, url }]);
  await page.goto(url);
  await sleep(5000);
  await page.screenshot({ path });
};

const refusal = prepareKubernetes([QUORATE, SERVERS]);
if (refusal !== false) throw new Error(refusal);

void test('faults on Kubernetes', async (t) => {
  const {
    cluster,
    shop,
    quorate,
    clusters: rows,
    allHealthy,
    notify,
    takeMessages,
    paged,
  } = await startWatching(t);
  const { kubectl } = cluster;
  await notify({ return_within: '90s' });
  const found = (): Promise<KubernetesDto> => quorate.send('GET /api/kubernetes');
  const patch = (set: string, ...changes: object[]): Promise<string> =>
    kubectl('patch', `statefulset/${set}`, '--type=json', `--patch=${JSON.stringify(changes)}`);
  const rolledOut = async (set: string): Promise<void> => {
    await kubectl('rollout', 'status', `statefulset/${set}`);
    await allHealthy();
  };
  const staysQuiet = async (): Promise<void> => {
    await sleep(QUIET_MS);
    assert.deepEqual(takeMessages(), []);
  };
  const recovers = async (): Promise<void> => {
    await allHealthy();
    await eventually(
      'no alert fires',
      async () => (await quorate.send<unknown[]>('GET /api/v2/alerts')).length === 0,
    );
    await sleep(5000);
    takeMessages();
  };

  await t.test('a pod whose volume can’t be mounted pages when its time is over', async () => {
    const spec = '/spec/template/spec';
    await patch(
      'orders',
      { op: 'add', path: `${spec}/volumes`, value: [{ name: 'x', secret: { secretName: 'absent' } }] },
      { op: 'add', path: `${spec}/containers/0/volumeMounts/-`, value: { name: 'x', mountPath: '/x' } },
    );
    await staysQuiet();
    await paged(
      'NodeDown',
      /A volume of orders-2 can’t be attached or mounted.*kubectl -n default describe pod orders-2/,
    );
    const [picture] = process.argv.slice(2);
    if (picture !== undefined) await shoot(quorate, picture);
    await kubectl('create', 'secret', 'generic', 'absent');
    await kubectl('delete', 'pod/orders-2');
    await rolledOut('orders');
    await recovers();
  });

  await t.test(
    'a cluster that needs a login is listed, its commands work, and deleting it pages nobody',
    async () => {
      await kubectl('create', 'secret', 'generic', 'quorate-sessions', '--from-literal=password=secret');
      await cluster.apply(...redisSet('sessions', 'secret'));
      const { loginCommands } = await eventually('it needs a login', async () =>
        (await found()).clusters.find(({ state }) => state === 'needs-login'),
      );
      const env = { ...process.env, HOME: cluster.folder, KUBECONFIG: cluster.kubeconfig };
      for (const line of loginCommands.slice(1)) await promisify(execFile)('sh', ['-c', line], { env });
      await allHealthy([...NAMES, 'sessions']);
      await kubectl('delete', 'statefulset/sessions');
      await allHealthy();
      await staysQuiet();
    },
  );

  await t.test('a rollout and a scale-down page nobody', async () => {
    const limits = { memory: '60Mi' };
    await patch('cache', { op: 'add', path: '/spec/minReadySeconds', value: 15 });
    await patch('cache', {
      op: 'add',
      path: '/spec/template/spec/containers/0/resources',
      value: { limits },
    });
    await rolledOut('cache');
    await kubectl('scale', '--replicas=2', ...NAMES.map((name) => `statefulset/${name}`));
    await staysQuiet();
    await kubectl('scale', '--replicas=3', ...NAMES.map((name) => `statefulset/${name}`));
    await allHealthy();
    await staysQuiet();
  });

  await t.test('a container that runs out of memory is named', async () => {
    const [master = ''] = (await shop.leaders()).filter((name) => name.startsWith('cache'));
    const fill = ['redis-cli', 'SETRANGE', 'big', '300000000', 'x'];
    await kubectl('exec', master, '--container=redis', '--', ...fill).catch(() => undefined);
    await paged('NodeDown', /ran out of memory and was killed \(its limit is 60Mi\)/);
    await recovers();
  });

  await t.test('without the API server, no cluster disappears, and a dead member pages', async () => {
    const own = await kubectl(
      'get',
      '--namespace=monitoring',
      'pod/quorate-0',
      '--output=jsonpath={.spec.nodeName}',
    );
    const lost = (await shop.pods()).find(({ name, host }) => name.startsWith('store') && host !== own);
    assert.ok(lost !== undefined);
    const startApi = await cluster.kill('kube-apiserver');
    await sleep(QUIET_MS);
    const { errors, clusters } = await found();
    t.diagnostic(`meanwhile it said ${JSON.stringify([...errors, ...takeMessages()])}`);
    assert.deepEqual(
      [errors.length > 0, clusters.map(({ state }) => state)],
      [true, NAMES.map(() => 'monitored')],
    );
    await cluster.kill(lost.host);
    await paged('NodeDown', new RegExp(lost.name));
    startApi();
    await eventually(
      'the lost node is the cause',
      async () =>
        (await rows()).every(({ verdict }) =>
          verdict.why?.text.includes(`ran on ${lost.host}, which Kubernetes reports`),
        ),
      240_000,
    );
  });
});
