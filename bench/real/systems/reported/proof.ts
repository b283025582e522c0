import { rmSync } from 'node:fs';
import { loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';

import { missingFor, versionOf } from '#bench/harness/cluster/cluster.ts';
import { Monitor } from '#bench/harness/cluster/monitor.ts';
import { Operator } from '#bench/harness/cluster/operator.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import type { Secrets } from '#bench/harness/cluster/secrets.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import { createHosts, NFT } from '#bench/harness/hosts.ts';
import { isInNamespace } from '#bench/harness/namespace.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { mountDisk } from '../../conformance/injections.ts';
import { noticesOf, notifyAtOnce } from '../../conformance/notices.ts';
import { timelineOf } from '../../conformance/timeline.ts';
import type { Watched } from '../../conformance/outcome.ts';
import type { Case, Scene } from './case.ts';
import { isStaged, mistakesIn, names } from './judge.ts';

export const REPORTED_HEAD = ['system', 'fault', 'writes', 'Quorate'];
/** Quorate must be right for `RIGHT_MS` on end. The fault lasts until then, within these bounds. */
const FAULT_MS = { least: 20_000, most: 45_000 };
const RIGHT_MS = 8000;
const START_MS = 60_000;

export const sceneOf = (operator: Operator, secrets: Secrets): Promise<Scene> =>
  eventually('a leader', async () => {
    const { members: all, system } = operator;
    const leads = await Promise.all(all.map(async (member) => system.leads?.(member) ?? true));
    const leader = all[leads.indexOf(true)];
    const [follower, other] = all.filter((member) => member !== leader);
    return leader && follower && other && { leader, follower, other, all, operator, secrets };
  });

const mayStop = async ({ product }: Monitor, address: string): Promise<boolean> =>
  (await product?.get<{ answer: string }>(`/api/ok-to-stop?host=${address}`))?.answer === 'yes';

/** Whether the member that is shown as the leader denies that. */
const isLeaderWrong = async (
  { product }: Monitor,
  { all, operator: { system } }: Scene,
): Promise<boolean> => {
  // There, a member is asked whether it leads the client's stream or queue.
  if (systemOf(system.id)?.groupMajorities !== undefined) return false;
  const shown = (await product?.get<ClusterRowDto>(`/api/clusters/${system.id}`))?.leader?.node ?? '';
  const leader = all.find((member) => names(shown, member));
  return leader !== undefined && (await system.leads?.(leader).catch(() => null)) === false;
};

/** Watches a fault that has just begun. @returns Quorate's mistakes @throws Error if the client sees something else */
const observe = async (fault: Case, scene: Scene, monitor: Monitor, watcher: Watched): Promise<string[]> => {
  const { writes } = scene.operator;
  const from = Date.now();
  const isRecent = (at: number): boolean => at > Date.now() - RIGHT_MS;
  const isAsExpected = (): boolean =>
    isStaged(
      fault,
      writes.filter(({ to }) => isRecent(to)),
    );
  const mistakes = (): string[] =>
    watcher.verdicts
      .filter(({ at }, i, all) => isRecent(at) || i === all.length - 1)
      .flatMap((verdict) => mistakesIn(verdict, watcher.notices(), fault, scene));
  await pause(FAULT_MS.least);
  while (Date.now() - from < FAULT_MS.most && !(isAsExpected() && mistakes().length === 0)) await pause(500);
  console.error(timelineOf(from, [], writes, [watcher]));
  if (!isAsExpected()) throw new Error(`writes don’t ${fault.writes}`);
  const found = new Set(mistakes());
  if (fault.needed !== undefined && (await mayStop(monitor, scene[fault.needed].address)))
    found.add('wrong yes');
  if (fault.writes === 'succeed' && (await isLeaderWrong(monitor, scene))) found.add('wrong leader');
  return [...found];
};

/**
 * Stages a reported fault on a new cluster. Quorate has the write check if the system has one.
 * @returns the cells under `REPORTED_HEAD`, and whether Quorate was right
 */
export const proveReported = async (
  secured: Secured,
  fault: Case,
  isBuilt: boolean,
): Promise<{ cells: string[]; isRight: boolean }> => {
  const secrets = createSecrets();
  const system = secured(secrets);
  const missing = missingFor({ needs: { ...system.needs, [NFT]: 'nftables' } });
  if (missing.length > 0 || !isInNamespace()) {
    rmSync(secrets.folder, { recursive: true });
    return {
      cells: [system.id, fault.name, '', `skipped: needs ${missing.join(', ') || 'root'}`],
      isRight: true,
    };
  }
  console.error(`\n${new Date().toISOString()} ${system.id} ${fault.name}; load ${loadavg()[0]}`);
  if (fault.cause !== undefined) console.error(`The cause: ${fault.cause}`);
  const cells = [`${system.id} ${versionOf(system)}`, `[${fault.name}](${fault.source})`, fault.writes];
  const operator = new Operator(system, await createHosts(system.size), secrets, isBuilt);
  const receiver = await startReceiver();
  const monitor = new Monitor(`${secrets.folder}/monitor`, isBuilt);
  const cleanUps: unknown[] = [() => monitor.stop(), receiver.stop, ...operator.members.map(mountDisk)];
  try {
    await operator.begin();
    const writeCheck = await system.writeCheck?.(operator.members);
    const scene = await sceneOf(operator, secrets);
    await fault.prepare?.(scene);
    await monitor.start({
      clusters: [{ ...operator.clusterKeys(), write_check: writeCheck }],
      notify: notifyAtOnce(receiver.url),
    });
    const { verdicts } = monitor;
    await eventually(
      () => `a healthy start, not ${JSON.stringify([verdicts.at(-1), operator.writes.at(-1)])}`,
      async () =>
        verdicts.at(-1)?.level === 'healthy' &&
        operator.writes.at(-1)?.isAccepted === true &&
        mayStop(monitor, scene.other.address),
      START_MS,
      500,
    );
    console.error(`leader ${scene.leader.name}, follower ${scene.follower.name}`);
    cleanUps.unshift(await fault.inject(scene));
    const watcher: Watched = { name: 'with', verdicts, notices: () => noticesOf(receiver.received) };
    const mistakes = await observe(fault, scene, monitor, watcher);
    const isRight = mistakes.length === 0;
    return { cells: [...cells, isRight ? 'right' : `WRONG: ${mistakes.join(', ')}`], isRight };
  } catch (cause) {
    return { cells: [...cells, `NOT STAGED: ${messageOf(cause)}`], isRight: false };
  } finally {
    for (const cleanUp of cleanUps) if (typeof cleanUp === 'function') await cleanUp();
    await operator.end();
  }
};
