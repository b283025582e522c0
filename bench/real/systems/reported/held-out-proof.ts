import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { missingFor, versionOf } from '#bench/harness/cluster/cluster.ts';
import { Monitor } from '#bench/harness/cluster/monitor.ts';
import { Operator } from '#bench/harness/cluster/operator.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import { createHosts } from '#bench/harness/hosts.ts';
import { isInNamespace } from '#bench/harness/namespace.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import { mountDisk } from '../../conformance/injections.ts';
import type { LogLine } from '../../conformance/recording.ts';
import { logFolderOf, startShipper } from '../../conformance/shipper.ts';
import type { HeldOutCase } from './case.ts';
import { incidentIds, readIncident } from './incident.ts';
import type { ShownIncident } from './incident.ts';
import { isStaged } from './judge.ts';
import { sceneOf } from './proof.ts';

export const HELD_OUT_HEAD = ['system', 'fault', 'true cause', 'Quorate’s cause and next step'];

/** Quorate sees the healthy cluster for this long first. */
const CALM_MS: Ms = 20_000;
/** A fault lasts until an incident is this old, or for `LONGEST_MS` without one. */
const INCIDENT_MS: Ms = 40_000;
const LONGEST_MS: Ms = 120_000;
const STAGING_MS: Ms = 25_000;
const JUDGED_MS: Ms = 10_000;

export interface HeldOutOptions {
  /** Starts no Quorate, so that a new case can be debugged without seeing what it says. */
  readonly isBlind: boolean;
  /** Gets the incidents of each case as `NAME.json`. */
  readonly folder: string | undefined;
}

const watch = async (monitor: Monitor, operator: Operator): Promise<Product> => {
  const product = await monitor.start({ clusters: [operator.clusterKeys()] });
  const { verdicts } = monitor;
  await eventually(
    () => `a healthy start, not ${verdicts.at(-1)?.sentence}`,
    () => verdicts.at(-1)?.level === 'healthy',
  );
  return product;
};

/** @param known the incidents from before the fault */
const awaitIncidents = async (product: Product, known: readonly string[]): Promise<ShownIncident[]> => {
  const opened = async (): Promise<string[]> =>
    (await incidentIds(product)).filter((id) => !known.includes(id));
  const until = Date.now() + LONGEST_MS;
  while (Date.now() < until && (await opened()).length === 0) await pause(1000);
  if ((await opened()).length > 0) await pause(INCIDENT_MS);
  return Array.fromAsync(await opened(), (id) => readIncident(product, id));
};

/** @throws Error unless the system's own client and log show the fault */
const assertStaged = (fault: HeldOutCase, { writes }: Operator, lines: readonly LogLine[]): void => {
  const recent = writes.filter(({ to }) => to > Date.now() - JUDGED_MS);
  const isLogged = fault.logged === undefined || lines.some(({ line }) => fault.logged?.test(line));
  if (isStaged(fault, recent) && isLogged) return;
  for (const { host, line } of lines.slice(-30)) console.error(host, line);
  throw new Error(isLogged ? `writes don’t ${fault.writes}` : `no member logs ${fault.logged}`);
};

const said = ({ incident: { summary } }: ShownIncident): string =>
  [...summary.cause, summary.next].flatMap((each) => each?.text ?? []).join(' ');

/**
 * Stages a fault on a new cluster. Quorate has its default settings, and gets the members' logs.
 * @returns the cells under `HELD_OUT_HEAD`, and whether the fault was staged. Whoever reads them grades the cause.
 */
export const proveHeldOut = async (
  secured: Secured,
  fault: HeldOutCase,
  { isBlind, folder }: HeldOutOptions,
): Promise<{ cells: string[]; isStaged: boolean }> => {
  const secrets = createSecrets();
  const system = secured(secrets);
  const missing = missingFor(system);
  if (missing.length > 0 || !isInNamespace()) {
    await rm(secrets.folder, { recursive: true });
    return {
      cells: [system.id, fault.name, '', `skipped: needs ${missing.join(', ') || 'root'}`],
      isStaged: true,
    };
  }
  const { name, source, cause } = fault;
  const cells = [`${system.id} ${versionOf(system)}`, `[${name}](${source})`, cause];
  const operator = new Operator(system, await createHosts(system.size, logFolderOf), secrets, true);
  const monitor = new Monitor(`${secrets.folder}/monitor`, true);
  const unmounts = operator.members.map(mountDisk);
  const shipper = startShipper(operator);
  const cleanUps: unknown[] = [shipper.stop, () => monitor.stop(), ...unmounts];
  try {
    await operator.begin();
    await operator.awaitWrites();
    const scene = await sceneOf(operator, secrets);
    await fault.prepare?.(scene);
    const product = isBlind ? null : await watch(monitor, operator);
    shipper.pushTo(product?.url ?? null);
    await pause(product === null ? 0 : CALM_MS);
    const known = product === null ? [] : await incidentIds(product);
    const before = shipper.lines.length;
    cleanUps.unshift(await fault.inject(scene));
    const incidents = product === null ? await pause(STAGING_MS, []) : await awaitIncidents(product, known);
    if (folder !== undefined) {
      const kept = {
        name,
        source,
        cause,
        follower: scene.follower.address,
        verdict: monitor.verdicts.at(-1),
        incidents,
      };
      await mkdir(folder, { recursive: true });
      await writeFile(path.join(folder, `${name}.json`), JSON.stringify(kept, null, 2));
    }
    assertStaged(fault, operator, shipper.lines.slice(before));
    return {
      cells: [...cells, isBlind ? 'staged' : incidents.map(said).join(' / ') || 'no incident'],
      isStaged: true,
    };
  } catch (error) {
    return { cells: [...cells, `NOT STAGED: ${messageOf(error)}`], isStaged: false };
  } finally {
    for (const cleanUp of cleanUps) if (typeof cleanUp === 'function') await cleanUp();
    await operator.end();
  }
};
