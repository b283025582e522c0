import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, statfsSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { connect, createSecureContext } from 'node:tls';

import type { Ms } from '#lib/model/time.ts';

import { delaySyncs, STALLED_MS } from '../harness/slow-disk.ts';
import type { Operator } from '../real/operator.ts';
import { MAX_CONNECTIONS } from '../real/secured-system.ts';
import type { SecuredSystem } from '../real/secured-system.ts';
import type { Member } from '../real/system.ts';

/** Breaks one member. @returns the repair */
type Inject = (member: Member, operator: Operator, target: SecuredSystem) => Promise<() => unknown>;

/** A gray failure: no process is killed or frozen, but clients may not get through. */
export interface Fault {
  readonly name: string;
  readonly on: 'leader' | 'follower' | 'all';
  readonly inject: Inject;
}

const SLOW_MS = 500;
const DISK_SIZE = 'size=1g';
const AGAIN_MS = 500;
const MIB = 2 ** 20;

/** Gives a member a file system of its own, which can be filled. @returns a function that unmounts it */
export const mountDisk = ({ folder }: Member): (() => void) => {
  mkdirSync(folder);
  execFileSync('mount', ['-t', 'tmpfs', '-o', `${DISK_SIZE},mode=755`, 'tmpfs', folder]);
  return () => void execFileSync('umount', ['--lazy', folder]);
};

/** Repeats work, whether it fails or not. @returns a function that ends it */
const repeat = (work: (signal: AbortSignal) => Promise<unknown>): (() => Promise<void>) => {
  const ending = new AbortController();
  const ended = (async () => {
    while (!ending.signal.aborted) await Promise.allSettled([work(ending.signal), pause(AGAIN_MS)]);
  })();
  return () => {
    ending.abort();
    return ended;
  };
};

const delayDisk =
  (delayMs: Ms): Inject =>
  (member, operator) =>
    delaySyncs(operator.hostOf(member).pids(), delayMs);

/** The file system shrinks first, which saves memory. Like a runaway log, the ballast also takes space that is freed later. */
export const fillDisk = async ({ folder }: Member): ReturnType<Inject> => {
  const resize = (size: string): void => void execFileSync('mount', ['-o', `remount,${size}`, folder]);
  const { blocks, bfree, bsize } = statfsSync(folder);
  resize(`size=${(blocks - bfree) * bsize + MIB}`);
  const stop = repeat(async () => {
    for (;;) await appendFile(`${folder}/ballast`, Buffer.alloc(MIB));
  });
  return async () => {
    await stop();
    rmSync(`${folder}/ballast`);
    resize(DISK_SIZE);
  };
};

const addressesOf = ({ members }: Operator): string => `{ ${members.map(({ address }) => address).join()} }`;

// Clients and members may share a port, so they are told apart by their addresses. Quorate is among the clients.
const blockClients: Inject = async (member, operator, { clientPort }) =>
  operator.hostOf(member).drop(`ip saddr != ${addressesOf(operator)} tcp dport ${clientPort}`);

const blockReplication: Inject = async (member, operator, { replicationPort }) =>
  operator.hostOf(member).drop(`iif eth0 ip saddr ${addressesOf(operator)} tcp dport ${replicationPort}`);

/** Acts as a client that leaks connections. */
const takeConnections: Inject = async (member, _operator, { clientPort, holdConnection }) => {
  const secureContext = createSecureContext({ ecdhCurve: 'X25519:P-256' }); // the cheapest handshakes
  const holdIdle = (signal: AbortSignal): Promise<unknown> =>
    new Promise((resolve) => {
      const options = {
        host: member.address,
        port: clientPort,
        rejectUnauthorized: false,
        secureContext,
        signal,
      };
      connect(options).on('error', resolve).on('close', resolve).resume();
    });
  const stops = Array.from({ length: MAX_CONNECTIONS + 2 }, () =>
    repeat((signal) => holdConnection?.(member, signal) ?? holdIdle(signal)),
  );
  return () => Promise.all(stops.map((stop) => stop()));
};

const faultsOf = (kind: string, inject: Inject, ...places: Fault['on'][]): Fault[] =>
  places.map((on) => ({ name: `${kind}-${on}`, on, inject }));

/** Full disks come last, because a cluster may not recover from them. */
export const GRAY_FAULTS: readonly Fault[] = [
  ...faultsOf('stalled-disk', delayDisk(STALLED_MS), 'leader', 'follower', 'all'),
  ...faultsOf('slow-disk', delayDisk(SLOW_MS), 'leader', 'follower', 'all'),
  ...faultsOf('client-port', blockClients, 'leader', 'all'),
  ...faultsOf('replication-port', blockReplication, 'all'),
  ...faultsOf('no-connections', takeConnections, 'all'),
  ...faultsOf('full-disk', fillDisk, 'leader', 'all'),
];
