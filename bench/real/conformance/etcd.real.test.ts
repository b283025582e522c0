import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { missingFor } from '#bench/harness/cluster/cluster.ts';
import { Monitor } from '#bench/harness/cluster/monitor.ts';
import { Operator } from '#bench/harness/cluster/operator.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import { WRITER } from '#bench/harness/cluster/secured-system.ts';
import { createHosts } from '#bench/harness/hosts.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { delaySyncs, STALLED_MS, STRACE } from '#bench/harness/slow-disk.ts';
import { eventually } from '#bench/harness/wait.ts';

import { secured } from './systems/etcd.ts';
import { noticesOf, notifyAtOnce } from './notices.ts';
import { criticalAt } from './outcome.ts';

const missing = missingFor({
  needs: { '/usr/bin/etcd': 'etcd-server', '/usr/bin/etcdctl': 'etcd-client', [STRACE]: 'strace' },
});
const skip = missing.length > 0 && `it needs ${missing.join(', ')}`;
const notRoot = process.getuid?.() !== 0 && 'attaching to a process needs root';

/** Starts an etcd with authentication, and a Quorate whose write check has this password. */
const start = async (t: TestContext, password: string) => {
  const secrets = createSecrets();
  const system = secured(secrets);
  const operator = new Operator(system, await createHosts(system.size), secrets, false);
  const monitor = new Monitor(`${secrets.folder}/monitor`, false);
  const receiver = await startReceiver();
  t.after(async () => {
    await monitor.stop();
    await Promise.all([receiver.stop(), operator.end()]);
  });
  await operator.begin();
  await system.writeCheck?.(operator.members);
  const check = { interval: '1s', slow_after: '4s', basic_auth: { ...WRITER, password } };
  await monitor.start({
    clusters: [{ ...operator.clusterKeys(), write_check: check }],
    notify: notifyAtOnce(receiver.url),
  });
  const { verdicts } = monitor;
  const shows = (level: string) => eventually(`it is ${level}`, () => verdicts.at(-1)?.level === level);
  await shows('healthy');
  // A busy machine may raise alerts about Quorate itself.
  const notices = () => noticesOf(receiver.received).filter(({ name }) => !name.startsWith('Monitor'));
  return { operator, verdicts, shows, notices };
};

void test('stalled disks reach a receiver as a critical alert', { skip: skip || notRoot }, async (t) => {
  const { operator, shows, notices } = await start(t, WRITER.password);
  const critical = (): string[] => criticalAt(notices(), Date.now()).map(({ name }) => name);
  assert.deepEqual(critical(), []);

  const pids = operator.members.flatMap((member) => operator.hostOf(member).pids());
  const repair = await delaySyncs(pids, STALLED_MS);
  try {
    await assert.rejects(operator.system.write(operator.members));
    await eventually('the alert arrives', () => critical().includes('WritesFailing'));
    await shows('lost');
  } finally {
    await repair();
  }
  await eventually('the alert resolves', () => critical().length === 0);
  await shows('healthy');
});

void test('a wrong password of the write check gives one warning, and no outage', { skip }, async (t) => {
  const { verdicts, shows, notices } = await start(t, 'wrong');
  await eventually('the warning arrives', () => notices().some(({ name }) => name === 'WriteCheckFailing'));
  await shows('healthy');
  assert.deepEqual(
    notices().map(({ name, severity, isFiring }) => [name, severity, isFiring]),
    [['WriteCheckFailing', 'warning', true]],
  );
  assert.deepEqual(
    verdicts.flatMap(({ findings }) => findings).filter(({ effect }) => effect.startsWith('stops-')),
    [],
  );
});
