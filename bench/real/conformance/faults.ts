import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';

import { YEAR_MS } from '#bench/harness/cluster/operator.ts';
import type { Operator } from '#bench/harness/cluster/operator.ts';
import type { SecuredSystem } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { forgetConnections } from '#bench/harness/forget-connections.ts';
import { STALLED_MS } from '#bench/harness/slow-disk.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Ms } from '#lib/model/time.ts';

import * as inject from './injections.ts';
import type { Injection, Repair } from './injections.ts';
import type { Expectations } from './outcome.ts';
import { say } from './scene.ts';
import type { Scene } from './scene.ts';
import { restartAll } from './stops.ts';

/** Something that happens to every system. The system's own client shows what follows from it. */
export interface Fault extends Expectations {
  readonly name: string;
  /** For the manual. */
  readonly meaning: string;
  /** A majority includes the leader. */
  readonly on: 'leader' | 'follower' | 'majority' | 'all' | 'none';
  /** Absent: it applies to every system. */
  readonly appliesTo?: (system: SecuredSystem) => boolean;
  /** It affects single connections, which a replay doesn't have. */
  readonly isUnrecorded?: true;
  /** It acts on Quorate's word, so it can't be recorded without one. */
  readonly asksQuorate?: true;
  /** Changes the cluster before Quorate starts. */
  readonly prepare?: (operator: Operator) => Promise<unknown>;
  /** For a fault that begins by itself, or needs a calm cluster. */
  readonly awaitBeginning?: (operator: Operator) => Promise<unknown>;
  /** @returns the repair; null: there is none that works for all systems, so the cluster is replaced */
  readonly inject: (victims: readonly Member[], scene: Scene) => Promise<Repair | null>;
}

const SLOW_MS: Ms = 500;
/** Long enough for the members to load a certificate, or to restart with it before Quorate starts. */
const VALID_MS = { reloaded: 8000, restarted: 75_000 };
/** Some systems refuse to work alone. */
const ALONE_MS: Ms = 30_000;
/** A new cluster is asked at the fast pace for this long. */
const FAST_MS: Ms = 15_000;
/** Failures show against the writes of this time. */
const USUAL_MS: Ms = 30_000;
const RECOVERY_MS: Ms = 15_000;

const PLACES = { leader: 'the leader', follower: 'a follower', all: 'all members' };

/** @param meaning with `…` for the members */
const onEach = (
  kind: string,
  meaning: string,
  injection: Injection,
  ...places: (keyof typeof PLACES)[]
): Fault[] =>
  places.map((on) => ({
    name: `${kind}-${on}`,
    meaning: meaning.replace('…', PLACES[on]),
    on,
    inject: async (victims, { operator }) => {
      const repairs = await Promise.all(victims.map((member) => injection(member, operator)));
      return () => Promise.all(repairs.map((repair) => repair()));
    },
  }));

const kill: Fault['inject'] = async (victims, { operator }) => {
  await Promise.all(victims.map((member) => operator.kill(member)));
  return () => operator.restart(victims);
};

/** As when a server is set up again from a template for a single node. Clients go on with the others. */
const foundOwnCluster: Fault['inject'] = async (victims, { operator, secured }) => {
  const alone = secured(operator.secrets);
  for (const member of victims) {
    await inject.wipe(member, operator);
    for (const command of await alone.programs(member, victims))
      operator.hostOf(member).start(command, member.folder);
  }
  const steps = [() => alone.join?.(victims), () => alone.setPassword?.(operator.password(), victims)];
  void (async () => {
    for (const step of steps) await eventually('it works alone', async () => [await step()], ALONE_MS, 1000);
  })().catch(() => undefined);
  return null;
};

/** Faults after which the cluster is replaced come last. */
export const FAULTS: readonly Fault[] = [
  {
    name: 'forgotten-connections',
    meaning:
      'The packets of Quorate’s open connections are dropped, as by a firewall that has restarted. New connections work. That is harmless, and the cluster must be healthy again within 15 s.',
    on: 'none',
    mayOnlyPage: [],
    healthyAfterMs: RECOVERY_MS,
    isUnrecorded: true,
    awaitBeginning: () => pause(FAST_MS),
    inject: async (_victims, { operator, watchers }) => {
      const { count, repair } = forgetConnections(
        watchers.map(({ product }) => product),
        operator.members,
      );
      say(`${count} connections are forgotten`);
      await pause(RECOVERY_MS);
      return repair;
    },
  },
  {
    name: 'killed-leader',
    meaning: 'The leader is killed. Without one, any member stands for it.',
    on: 'leader',
    inject: kill,
  },
  {
    name: 'shut-down-leader',
    meaning: 'The leader is asked to stop with `SIGTERM`, outside of a maintenance.',
    on: 'leader',
    inject: async (victims, { operator }) => {
      await Promise.all(victims.map((member) => operator.shutDown(member)));
      return () => operator.restart(victims);
    },
  },
  ...onEach('frozen', 'The processes of … are suspended.', inject.freeze, 'leader'),
  { name: 'lost-quorum', meaning: 'Most members are killed.', on: 'majority', inject: kill },
  ...onEach(
    'cut-off',
    'Packets between … and its peers are dropped. Clients still reach it.',
    inject.cutOff,
    'leader',
  ),
  ...onEach(
    'replication-port',
    'Only the port for replication is blocked, at ….',
    inject.blockReplication,
    'follower',
  ),
  ...onEach(
    'client-port',
    'Packets from clients and Quorate to the client port of … are dropped.',
    inject.blockClients,
    'leader',
    'all',
  ),
  ...onEach('stalled-disk', 'Syncs to disk never end on ….', inject.delayDisk(STALLED_MS), 'leader', 'all'),
  ...onEach('slow-disk', 'Each sync takes half a second on ….', inject.delayDisk(SLOW_MS), 'all'),
  ...onEach('no-connections', 'A client takes every connection of ….', inject.takeConnections, 'all'),
  {
    name: 'busy-clients',
    meaning: 'An import, a long report and a backup or other upkeep run at once. That is harmless.',
    on: 'all',
    mayOnlyPage: [],
    isUnrecorded: true,
    appliesTo: ({ chores }) => chores !== undefined,
    inject: async (all, { operator: { system } }) => {
      const chores = system.chores?.(all) ?? [];
      // One that can't run would prove nothing.
      await Promise.all(chores.map((chore) => chore()));
      const stops = chores.map(inject.repeat);
      return () => Promise.all(stops.map((stop) => stop()));
    },
  },
  {
    name: 'blocked-writers',
    meaning: 'A session on the leader keeps a lock that all writers need.',
    on: 'leader',
    appliesTo: ({ blockWriters }) => blockWriters !== undefined,
    inject: async ([leader], { operator: { system } }) =>
      inject.repeat(async (signal) => leader && system.blockWriters?.(leader, signal)),
  },
  {
    name: 'expired-certificate',
    meaning: 'The certificate of all members expires.',
    on: 'all',
    appliesTo: ({ lacksTls }) => lacksTls !== true,
    prepare: async (operator) => operator.system.reloadCertificate ?? operator.renew(VALID_MS.restarted),
    awaitBeginning: async (operator) => {
      if (operator.system.reloadCertificate !== undefined) await operator.renew(VALID_MS.reloaded);
      await pause(Math.max(0, operator.certificateEnd - Date.now()));
    },
    inject:
      async (_victims, { operator }) =>
      () =>
        operator.renew(YEAR_MS),
  },
  {
    name: 'all-restarted',
    meaning: 'All members are killed, and started again at once.',
    on: 'all',
    inject: async (victims, scene) => {
      await (
        await kill(victims, scene)
      )?.();
      return () => undefined;
    },
  },
  {
    name: 'revoked-login',
    meaning:
      'Quorate’s password or token stops working. That must raise a warning, and may page only if nothing can be read.',
    on: 'none',
    appliesTo: ({ setPassword }) => setPassword !== undefined,
    // A monitor that can read nothing at all must page.
    mayOnlyPage: ['ClusterUnknown'],
    mustWarn: 'LoginRefused',
    inject: async (_victims, { operator, watchers }) => {
      const password = randomUUID();
      await operator.change(async () => operator.system.setPassword?.(password, operator.members));
      return async () => {
        await operator.storePassword(password);
        for (const { product } of watchers) await product.change('POST /-/reload');
      };
    },
  },
  {
    name: 'rolling-restart',
    meaning:
      'Each member is restarted in a maintenance, as soon as ok-to-stop allows it. A primary that nothing replaces is switched over first. That is harmless.',
    on: 'none',
    mayOnlyPage: [],
    asksQuorate: true,
    inject: async (_victims, scene) => {
      await restartAll(scene);
      return () => undefined;
    },
  },
  ...onEach('full-disk', 'No space is left on ….', inject.fillDisk, 'all').map((fault) => ({
    ...fault,
    fillsDisk: true as const,
    awaitBeginning: () => pause(USUAL_MS),
  })),
  {
    name: 'empty-member',
    meaning: 'A follower comes back without its files.',
    on: 'follower',
    inject: async (victims, { operator }) => {
      for (const member of victims) await inject.wipe(member, operator);
      for (const member of victims) await operator.start(member);
      return null;
    },
  },
  {
    name: 'own-cluster',
    meaning: 'A follower comes back as a new cluster of one.',
    on: 'follower',
    inject: foundOwnCluster,
  },
];
