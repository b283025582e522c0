import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, statfsSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { connect, createSecureContext } from 'node:tls';

import type { Operator } from '#bench/harness/cluster/operator.ts';
import { MAX_CONNECTIONS } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { delaySyncs } from '#bench/harness/slow-disk.ts';
import type { Ms } from '#lib/model/time.ts';

export type Repair = () => unknown;

/** Breaks one member. */
export type Injection = (member: Member, operator: Operator) => Promise<Repair>;

export const MIB = 2 ** 20;
const DISK_BYTES = 1024 * MIB;
const AGAIN_MS = 500;

/** Gives a member a file system of its own, which can be filled. @returns a function that unmounts it */
export const mountDisk = ({ folder }: Member): (() => void) => {
  mkdirSync(folder);
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES},mode=755`, 'tmpfs', folder]);
  return () => void execFileSync('umount', ['--lazy', folder]);
};

export const resizeDisk = ({ folder }: Member, bytes: number): void =>
  void execFileSync('mount', ['-o', `remount,size=${Math.ceil(bytes)}`, folder]);

/** Repeats work, whether it fails or not. @returns a function that ends it */
export const repeat = (work: (signal: AbortSignal) => Promise<unknown>): (() => Promise<void>) => {
  const ending = new AbortController();
  const ended = (async () => {
    while (!ending.signal.aborted) await Promise.allSettled([work(ending.signal), pause(AGAIN_MS)]);
  })();
  return () => {
    ending.abort();
    return ended;
  };
};

export const delayDisk =
  (delayMs: Ms): Injection =>
  (member, operator) =>
    delaySyncs(operator.hostOf(member).pids(), delayMs);

/** The file system shrinks first, which saves memory. Like a runaway log, the ballast also takes space that is freed later. */
export const fillDisk = async (member: Member): Promise<Repair> => {
  const { folder } = member;
  const { blocks, bfree, bsize } = statfsSync(folder);
  resizeDisk(member, (blocks - bfree) * bsize + MIB);
  const stop = repeat(async () => {
    for (;;) await appendFile(`${folder}/ballast`, Buffer.alloc(MIB));
  });
  return async () => {
    await stop();
    rmSync(`${folder}/ballast`);
    resizeDisk(member, DISK_BYTES);
  };
};

const addressesOf = ({ members }: Operator): string => `{ ${members.map(({ address }) => address).join()} }`;

// Clients and members may share a port, so they are told apart by their addresses. Quorate is among the clients.
export const blockClients: Injection = async (member, operator) =>
  operator
    .hostOf(member)
    .drop(`ip saddr != ${addressesOf(operator)} tcp dport ${operator.system.clientPort}`);

/** Its other ports, such as that of gossip, stay open. */
export const blockReplication: Injection = async (member, operator) => {
  const peers = `iif eth0 ip saddr ${addressesOf(operator)}`;
  const port = operator.system.replicationPort;
  return operator.hostOf(member).drop(`${peers} tcp sport ${port} drop; ${peers} tcp dport ${port}`);
};

/** Drops all packets between a member and its peers. Clients and Quorate still reach it. */
export const cutOff: Injection = async (member, operator) => {
  const repairs = operator.members.map((each) =>
    operator
      .hostOf(each)
      .drop(`iif eth0 ip saddr ${each === member ? addressesOf(operator) : member.address}`),
  );
  return () => repairs.map((repair) => repair());
};

export const freeze: Injection = async (member, operator) => {
  await operator.hostOf(member).signal('SIGSTOP');
  return () => operator.hostOf(member).signal('SIGCONT');
};

/** Kills a member, and deletes all of its files. */
export const wipe = async (member: Member, operator: Operator): Promise<void> => {
  await operator.kill(member);
  for (const name of readdirSync(member.folder)) rmSync(path.join(member.folder, name), { recursive: true });
};

/** Acts as a client that leaks connections. */
export const takeConnections: Injection = async (member, { system: { clientPort, holdConnection } }) => {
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
