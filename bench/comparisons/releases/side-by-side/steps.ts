import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';

import { YEAR_MS } from '#bench/harness/cluster/operator.ts';
import { forgetConnections } from '#bench/harness/forget-connections.ts';
import type { Host } from '#bench/harness/hosts.ts';
import { FAULTS } from '#bench/real/conformance/faults.ts';
import type { Fault } from '#bench/real/conformance/faults.ts';
import type { Repair } from '#bench/real/conformance/injections.ts';
import { victimsOf } from '#bench/real/conformance/trial.ts';

import type { Kind } from './differences.ts';
import { respondWith } from './web.ts';
import type { Subject, World } from './world.ts';

type Action = (world: World) => Promise<Repair | void>;

/** Something that happens to all clusters at once. */
export interface Step {
  readonly name: string;
  readonly kind: Kind;
  /** From the end of the action to its repair. */
  readonly seconds: number;
  readonly action: Action;
}

const all = ({ clusters, service }: World): Subject[] => [...clusters, service];
const onlyClusters = ({ clusters }: World): readonly Subject[] => clusters;
const databases = ({ clusters }: World): readonly Subject[] =>
  clusters.filter(({ operator }) => operator.system.blockWriters !== undefined);
const repairOf =
  (repairs: readonly (Repair | null | void)[]): Repair =>
  () =>
    Promise.all(repairs.map((repair) => repair?.()));

const inject =
  (fault: Pick<Fault, 'on' | 'inject'>, subjects: (world: World) => readonly Subject[] = all): Action =>
  async (world) => {
    const watchers = world.instances.map((each) => each.watcher());
    const injected = subjects(world).map(async (subject) => {
      const victims = victimsOf(fault, await subject.operator.leaderFirst());
      return fault.inject(victims, { ...subject, watchers, stops: [] });
    });
    return repairOf(await Promise.all(injected));
  };

/** A fault of the conformance suite. */
const fault = (name: string): Fault => FAULTS.find((each) => each.name === name) ?? assert.fail(name);

/** Drops packets from Quorate's host, except those of Patroni's store there. @param share an expression of nftables */
const cut = (host: Host, share = ''): Repair =>
  host.drop(`ip saddr ${host.address.replace(/\d+$/, '254')} tcp sport != 2379 ${share}`);

const cutPath = (on: Fault['on'], share?: string): Action =>
  inject({
    on,
    inject: async (victims, { operator }) =>
      repairOf(victims.map((member) => cut(operator.hostOf(member), share))),
  });

const inTurn =
  (...actions: readonly Action[]): Action =>
  async (world) =>
    repairOf(await Array.fromAsync(actions, (action) => action(world)));

const wait =
  (seconds: number): Action =>
  () =>
    pause(1000 * seconds);

const reload: Action = async ({ instances }) => {
  await Promise.all(instances.map((each) => each.watcher().product.change('POST /-/reload')));
};

const restart =
  (signal: NodeJS.Signals): Action =>
  async ({ instances }) => {
    await Promise.all(instances.map((each) => each.restart(signal)));
  };

const renewCertificates: Action = async ({ clusters }) => {
  const reloading = clusters.filter(({ operator }) => operator.system.reloadCertificate !== undefined);
  await Promise.all(reloading.map(({ operator }) => operator.renew(YEAR_MS)));
};

const changePasswords: Action = async ({ clusters }) => {
  for (const { operator } of clusters) {
    const password = randomUUID();
    await operator.change(async () => operator.system.setPassword?.(password, operator.members));
    await operator.storePassword(password);
  }
};

const forget: Action = async (world) =>
  forgetConnections(
    world.instances.map((each) => each.watcher().product),
    all(world).flatMap(({ operator }) => operator.members),
  ).repair;

const freezeQuorate: Action = async ({ instances }) => {
  const signal = (name: NodeJS.Signals): void =>
    instances.forEach((each) => each.watcher().product.process.kill(name));
  signal('SIGSTOP');
  return () => signal('SIGCONT');
};

const loseNetwork = inTurn(async ({ canary }) => cut(canary), cutPath('all'));
const losePackets = cutPath('all', 'numgen random mod 100 < 10');
const respond =
  (status: number): Action =>
  async ({ service }) =>
    respondWith(status, service.operator.members);
const deploy = inject({ ...fault('shut-down-leader'), on: 'all' }, ({ service }) => [service]);
const lockOrders = inject(fault('blocked-writers'), databases);
const killMajority = inject(fault('lost-quorum'));

const steps = (kind: Kind, list: Readonly<Record<string, readonly [seconds: number, Action]>>): Step[] =>
  Object.entries(list).map(([name, [seconds, action]]) => ({ name, kind, seconds, action }));

export const STEPS: readonly Step[] = [
  ...steps('harmless', {
    calm: [45, wait(0)],
    'reloaded-quorate': [5, reload],
    'restarted-quorate': [15, restart('SIGTERM')],
    'killed-quorate': [15, restart('SIGKILL')],
    'renewed-certificates': [10, renewCertificates],
    'changed-passwords': [15, inTurn(changePasswords, reload)],
    'deployed-service': [10, deploy],
    'short-migration': [8, lockOrders],
    'rolling-restart': [5, inject(fault('rolling-restart'), onlyClusters)],
  }),
  ...steps('path', {
    'forgotten-connections': [35, forget],
    'lost-packets': [60, losePackets],
    'short-cut': [2, cutPath('all')],
    'unreachable-follower': [40, cutPath('follower')],
    'unreachable-leader': [40, cutPath('leader')],
    'lost-network': [40, loseNetwork],
    'frozen-quorate': [20, freezeQuorate],
    'passing-429': [2, respond(429)],
    'revoked-login': [30, inject(fault('revoked-login'), ({ clusters }) => clusters.slice(0, 2))],
  }),
  ...steps('member', {
    'killed-follower': [35, inject({ ...fault('killed-leader'), on: 'follower' })],
    'killed-leader': [40, inject(fault('killed-leader'))],
    'frozen-leader': [45, inject(fault('frozen-leader'))],
    'cut-off-leader': [45, inject(fault('cut-off-leader'), onlyClusters)],
  }),
  ...steps('failure', {
    'lost-quorum': [40, killMajority],
    'lost-quorum-with-lost-packets': [40, inTurn(losePackets, wait(10), killMajority)],
    'lost-quorum-before-restart': [40, inTurn(killMajority, restart('SIGKILL'))],
    'lock-queue': [40, lockOrders],
    'failing-service': [20, respond(503)],
    'stalled-disks': [45, inject(fault('stalled-disk-all'), onlyClusters)],
    'killed-all': [30, inject({ ...fault('killed-leader'), on: 'all' })],
  }),
];
