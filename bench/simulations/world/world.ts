import type { Random } from '#bench/harness/random.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Config } from '#lib/settings/config.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { addressedSeats } from './addresses.ts';
import { Agenda } from './agenda.ts';
import { createConnections } from './connection.ts';
import { useVirtualTimers } from './timers.ts';
import { createWatcher } from './watcher.ts';
import type { Watcher, WatcherOptions } from './watcher.ts';
import { Network } from './network.ts';
import { OBSERVER, startObserver } from './observer.ts';
import { Process } from './process.ts';
import type { Scenario } from './scenario.ts';

/** Members need a tick at least this often. */
const TICK_MS = 25;
const WRITE_MS = 500;

export interface Group {
  readonly id: string;
  readonly members: readonly Process[];
}

/** Canary that the monitor probes when all nodes go silent at once. Responds while the monitor has a network. */
export const GATEWAY = 'gateway';
const GATEWAY_ADDRESS = '10.255.0.1';

const configOf = (scenario: Scenario, observers: readonly string[]): Config => {
  const entries = addressedSeats(scenario);
  const clusters = Map.groupBy(
    entries.filter(({ group }) => group !== null),
    ({ group }) => group?.id ?? '',
  );
  const plain = entries.filter(({ group }) => group === null);
  const loaded = loadConfig(
    JSON.stringify({
      clusters: [...clusters].map(([name, members]) => ({
        observers,
        name,
        depends_on: scenario.dependencies?.get(name),
        system: members[0]?.group?.protocol,
        members: members.map(({ id, zone, host, at }) => ({ node: id, address: at, zone, host })),
      })),
      heartbeats: [
        {
          name: 'web',
          observers,
          interval: '1s',
          pull: { path: '/heartbeat' },
          static_configs: plain.map(({ id, zone, host, at }) => ({
            targets: [at],
            labels: { node: id, zone, host },
          })),
        },
      ].filter(() => plain.length > 0),
      detection: { max_silence: '8s' },
      self: { canary: [`${GATEWAY_ADDRESS}:80`] },
    }),
    'world.yml',
  );
  if (!loaded.ok) throw new Error(`the world's configuration is wrong: ${JSON.stringify(loaded.problems)}`);
  return loaded.config;
};

/** The ground truth: processes on hosts, the links between them, and the monitors. */
export class World implements Disposable {
  readonly agenda = new Agenda();
  readonly network: Network;
  readonly processes: ReadonlyMap<string, Process>;
  readonly groups: readonly Group[];
  readonly monitors: readonly Watcher[];
  readonly hostsDown = new Set<string>();
  readonly #running = new DisposableStack();

  /** @param observed gives each monitor an observer, and draws its troubles */
  constructor(
    scenario: Scenario,
    random: Random,
    epoch: Ms,
    observed?: Random,
    monitorOf?: WatcherOptions['monitorOf'],
  ) {
    const { agenda } = this;
    this.#running.use(useVirtualTimers(agenda));
    const next = (): number => random.next();
    this.network = new Network(random);
    const { network } = this;
    const { seats } = scenario;
    const votersOf = (id: string | undefined): string[] =>
      seats.filter(({ group }) => group?.id === id).map((seat) => seat.id);
    const processes = new Map<string, Process>();
    const isHostUp = (host: string): boolean => !this.hostsDown.has(host);
    const process = (id: string): Process | undefined => processes.get(id);
    const around = { agenda, network, random: next, epoch, process, isHostUp };
    for (const seat of seats)
      processes.set(seat.id, new Process(seat, seat.group === null ? [] : votersOf(seat.group.id), around));
    this.processes = processes;
    this.groups = [...Map.groupBy(processes.values(), ({ seat }) => seat.group?.id ?? '')]
      .filter(([id]) => id !== '')
      .map(([id, members]) => ({ id, members }));
    for (const process of processes.values()) process.start();
    agenda.every(TICK_MS, () => {
      for (const process of processes.values()) process.tick();
    });
    agenda.every(WRITE_MS, () => {
      for (const process of processes.values()) process.write();
    });
    const addressed = addressedSeats(scenario);
    const resolved = new Map(addressed.flatMap(({ name, ip }) => (name === ip ? [] : [[name, [ip]]])));
    const at = new Map(addressed.map((seat) => [seat.at, processes.get(seat.id)]));
    const gateway = new Process({ id: GATEWAY, host: GATEWAY, zone: '', group: null }, [], around);
    gateway.start();
    at.set(`${GATEWAY_ADDRESS}:80`, gateway);
    const config = configOf(scenario, observed === undefined ? [] : [OBSERVER]);
    const watcher = (name: string, own: Config): Watcher =>
      this.#running.use(
        createWatcher({
          name,
          config: own,
          resolved,
          monitorOf,
          agenda,
          epoch,
          random: next,
          peerAt: createConnections({
            agenda,
            network,
            from: name,
            processAt: (address) => at.get(address),
            isHostUp,
          }),
        }),
      );
    this.monitors = scenario.monitors.map((name) => watcher(name, config));
    if (observed === undefined) return;
    for (const monitor of this.monitors) {
      const observer = watcher(`${OBSERVER} of ${monitor.name}`, { ...config, clusters: [], heartbeats: [] });
      const isLinked = (): boolean => !network.isCut(monitor.name, GATEWAY);
      startObserver({
        agenda,
        network,
        random: observed,
        monitor,
        observer,
        isLinked,
        nodes: [...processes.keys()],
      });
    }
  }

  [Symbol.dispose](): void {
    this.#running.dispose();
  }
}
