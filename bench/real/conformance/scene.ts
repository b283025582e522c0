import { loadavg } from 'node:os';

import { Monitor } from '#bench/harness/cluster/monitor.ts';
import { Operator } from '#bench/harness/cluster/operator.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import { createHosts } from '#bench/harness/hosts.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Ms } from '#lib/model/time.ts';

import { mountDisk } from './injections.ts';
import { noticesOf, notifyAtOnce } from './notices.ts';
import { criticalAt, isAboutCertificate, isHealthy } from './outcome.ts';
import type { Stop, Watched } from './outcome.ts';
import type { LogLine } from './recording.ts';
import { logFolderOf, startShipper } from './shipper.ts';

/** What a fault adds to Quorate's configuration. */
export interface MoreConfig {
  /** Keys of the cluster. */
  readonly keys?: object | undefined;
  readonly scrapeConfigs?: readonly object[];
}

/** A running cluster to which its own client writes. */
export interface Cluster {
  readonly secured: Secured;
  readonly operator: Operator;
  /** The keys of `write_check`; undefined: the system has none. */
  readonly writeCheck: object | undefined;
  /** What its members have logged so far. Only the Quorate `with` gets it. */
  readonly logs: readonly LogLine[];
  /** Makes one of its two Quorates monitor it under a new name, so that it knows nothing of earlier faults. */
  readonly watch: (name: Watched['name'], more?: MoreConfig) => Promise<Watcher>;
  readonly stop: () => Promise<void>;
}

/** A Quorate that monitors the cluster. */
export interface Watcher extends Watched {
  readonly product: Product;
  /** Removes the cluster from its configuration. */
  readonly stop: () => Promise<unknown>;
}

/** A cluster during one fault. */
export interface Scene extends Pick<Cluster, 'secured' | 'operator'> {
  readonly watchers: readonly Watcher[];
  /** The members that were stopped on Quorate's word. */
  readonly stops: Stop[];
}

/** The content of `quorate.yml`. Without a canary, a cluster that falls silent would look like a loss of our own network. */
export const configOf = (operator: Operator, keys: object): object => ({
  clusters: [{ ...operator.clusterKeys(), ...keys }],
  self: { canary: operator.members.slice(0, 1).map(({ address }) => `${address.replace(/\d+$/, '254')}:1`) },
});

/** A Quorate outlasts the faults, because each start would take both cores for a while. */
const createQuorate = async (name: Watched['name'], operator: Operator, isBuilt: boolean) => {
  const receiver = await startReceiver();
  const monitor = new Monitor(`${operator.secrets.folder}/quorate-${name}`, isBuilt);
  const notify = notifyAtOnce(receiver.url);
  let watches = 0;
  return {
    watch: async ({ keys, scrapeConfigs = [] }: MoreConfig): Promise<Watcher> => {
      const cluster = `${operator.system.id}-${(watches += 1)}`;
      const config = {
        ...configOf(operator, { ...keys, name: cluster }),
        scrape_configs: scrapeConfigs,
        notify,
      };
      const earlier = receiver.received.length;
      return {
        name,
        product: await monitor.reload(config),
        verdicts: monitor.verdicts,
        notices: () => noticesOf(receiver.received.slice(earlier), cluster),
        stop: () => monitor.reload({ ...config, clusters: [], scrape_configs: [] }),
      };
    },
    stop: () => Promise.all([monitor.stop(), receiver.stop()]),
  };
};

/** Starts a cluster whose members each have a network namespace and a small disk. */
export const startCluster = async (secured: Secured, isBuilt: boolean): Promise<Cluster> => {
  const secrets = createSecrets();
  const system = secured(secrets);
  const operator = new Operator(system, await createHosts(system.size, logFolderOf), secrets, false);
  const unmounts = operator.members.map(mountDisk);
  const shipper = startShipper(operator);
  const quorates = {
    with: await createQuorate('with', operator, isBuilt),
    without: await createQuorate('without', operator, isBuilt),
  };
  const stop = async (): Promise<void> => {
    shipper.stop();
    await Promise.all([quorates.with.stop(), quorates.without.stop()]);
    for (const unmount of unmounts) unmount();
    await operator.end();
  };
  try {
    await operator.begin();
    const writeCheck = await system.writeCheck?.(operator.members);
    const watch: Cluster['watch'] = async (name, more) => {
      const watcher = await quorates[name].watch({
        ...more,
        keys: { ...more?.keys, ...(name === 'with' && { write_check: writeCheck }) },
      });
      if (name === 'without') return watcher;
      shipper.pushTo(watcher.product.url);
      return { ...watcher, stop: () => (shipper.pushTo(null), watcher.stop()) };
    };
    return { secured, operator, writeCheck, logs: shipper.lines, watch, stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
};

export const CALM_MS: Ms = 5000;

/** One fault after another may make an alert flap, and it then lasts for this long. */
const FLAPPING_MS: Ms = 300_000;

const isQuiet = ({ notices }: Watched): boolean =>
  criticalAt(notices(), Date.now()).every(isAboutCertificate);

/** Waits until writes succeed, the verdicts are healthy and no critical alert fires. @returns whether that happened */
export const becomesHealthy = async ({ operator, watchers }: Scene, withinMs: Ms): Promise<boolean> => {
  let troubledAt = Date.now();
  const isCalm = (): boolean => {
    const isWell = watchers.every(({ verdicts }) => isHealthy(verdicts.at(-1)));
    if (operator.writes.at(-1)?.isAccepted !== true || !isWell) troubledAt = Date.now();
    return Date.now() - troubledAt > CALM_MS;
  };
  const isOver = (): boolean => isCalm() && watchers.every(isQuiet);
  return (
    (await eventually('all is well', isCalm, withinMs, 200).catch(() => false)) &&
    eventually('the alerts end', isOver, withinMs + FLAPPING_MS, 200).catch(() => false)
  );
};

/** Prints what the suite does. */
export const say = (text: string): void =>
  console.error(`${new Date().toISOString().slice(11, 19)} ${text}; load ${loadavg()[0]}`);
