import { loadavg } from 'node:os';

import type { Ms } from '#lib/model/time.ts';

import { createHosts } from '../harness/hosts.ts';
import type { Product } from '../harness/product.ts';
import { startReceiver } from '../harness/receiver.ts';
import { eventually } from '../harness/wait.ts';
import { Monitor } from '../real/monitor.ts';
import { Operator } from '../real/operator.ts';
import { createSecrets } from '../real/secrets.ts';
import type { Secured } from '../real/secured-system.ts';

import { mountDisk } from './injections.ts';
import { noticesOf, notifyAtOnce } from './notices.ts';
import { criticalAt } from './outcome.ts';
import type { Stop, Watched } from './outcome.ts';

/** A running cluster to which its own client writes. */
export interface Cluster {
  readonly secured: Secured;
  readonly operator: Operator;
  /** The keys of `write_check`; undefined: the system has none. */
  readonly writeCheck: object | undefined;
  readonly stop: () => Promise<void>;
}

/** A Quorate that monitors the cluster. */
export interface Watcher extends Watched {
  readonly product: Product;
  readonly stop: () => Promise<unknown>;
}

/** A cluster during one fault. */
export interface Scene extends Pick<Cluster, 'secured' | 'operator'> {
  readonly watchers: readonly Watcher[];
  /** The members that were stopped on Quorate's word. */
  readonly stops: Stop[];
}

/** Starts a cluster whose members each have a network namespace and a small disk. */
export const startCluster = async (secured: Secured): Promise<Cluster> => {
  const secrets = createSecrets();
  const system = secured(secrets);
  const operator = new Operator(system, await createHosts(system.size), secrets, false);
  const unmounts = operator.members.map(mountDisk);
  const stop = async (): Promise<void> => {
    for (const unmount of unmounts) unmount();
    await operator.end();
  };
  try {
    await operator.begin();
    return { secured, operator, writeCheck: await system.writeCheck?.(operator.members), stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
};

/** The content of `quorate.yml`. Without a canary, a cluster that falls silent would look like a loss of our own network. */
export const configOf = (name: Watched['name'], { operator, writeCheck }: Cluster): object => ({
  clusters: [{ ...operator.clusterKeys(), ...(name === 'with' && { write_check: writeCheck }) }],
  self: { canary: operator.members.slice(0, 1).map(({ address }) => `${address.replace(/\d+$/, '254')}:1`) },
});

let started = 0;

/** Starts a Quorate that knows nothing of earlier faults. */
export const startWatcher = async (
  name: Watched['name'],
  cluster: Cluster,
  isBuilt: boolean,
): Promise<Watcher> => {
  const receiver = await startReceiver();
  const monitor = new Monitor(`${cluster.operator.secrets.folder}/quorate-${(started += 1)}`, isBuilt);
  return {
    name,
    product: await monitor.start({ ...configOf(name, cluster), notify: notifyAtOnce(receiver.url) }),
    verdicts: monitor.verdicts,
    notices: () => noticesOf(receiver.received),
    stop: () => Promise.all([monitor.stop(), receiver.stop()]),
  };
};

const CALM_MS: Ms = 5000;
/** Findings that don't hold up the suite. */
const HARMLESS = ['writes-slow', 'restarted', 'certificate-expiring'];

const isWell = ({ verdicts, notices }: Watched): boolean =>
  verdicts.at(-1)?.findings.every(({ kind, effect }) => effect === 'none' || HARMLESS.includes(kind)) ===
    true && criticalAt(notices(), Date.now()).every(({ name }) => name.startsWith('Certificate'));

/** Waits until writes succeed, the verdicts are healthy and no critical alert fires. @returns whether that happened */
export const becomesHealthy = ({ operator, watchers }: Scene, withinMs: Ms): Promise<boolean> => {
  let troubledAt = Date.now();
  const isCalm = (): boolean => {
    if (operator.writes.at(-1)?.isAccepted !== true || !watchers.every(isWell)) troubledAt = Date.now();
    return Date.now() - troubledAt > CALM_MS;
  };
  return eventually('all is well', isCalm, withinMs, 200).catch(() => false);
};

/** Prints what the suite does. */
export const say = (text: string): void =>
  console.error(`${new Date().toISOString().slice(11, 19)} ${text}; load ${loadavg()[0]}`);
