import { Random } from '#bench/harness/random.ts';
import { emptyProjection } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Config } from '#lib/settings/config.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { Agenda } from '../agenda.ts';
import { Alerts } from '../alerts.ts';
import { useVirtualTimers } from '../timers.ts';
import { createWatcher } from '../watcher.ts';
import { FAULTS } from './faults.ts';
import type { Fault, FaultKind } from './faults.ts';
import { PROPERTIES, unrecovered } from './judge.ts';
import type { Episode, Moment } from './judge.ts';
import { Server } from './server.ts';
import { drawServices } from './services.ts';
import type { Service } from './services.ts';

const EPOCH = Date.UTC(2026, 0, 1);
const WARM_UP_MS: Ms = 10_000;
/** Long enough for a false page that comes after its fault. */
const AFTERMATH_MS: Ms = 30_000;
const CANARY = 'gateway.invalid:80';
/** These concern every service. */
const OF_THE_MONITOR: readonly FaultKind[] = ['forgotten', 'reload', 'restart'];

const configOf = (services: readonly Service[]): Config => {
  const key = services[0]?.system === 'check' ? 'heartbeats' : 'clusters';
  const entries = services.map(({ name, entry }) => ({ name, ...entry }));
  const loaded = loadConfig(JSON.stringify({ [key]: entries, self: { canary: [CANARY] } }), 'world.yml');
  if (!loaded.ok) throw new Error(`the world's configuration is wrong: ${JSON.stringify(loaded.problems)}`);
  return loaded.config;
};

/** The product remembers some things by address, so no two worlds share one. */
let worlds = 0;

/**
 * Gives the services of a seed up to three faults, which may overlap, and runs until all is as before.
 * @param write gets every fault, and every change in what the monitor says
 * @returns the first violation of a property; null: there was none
 */
export const playRequests = async (seed: number, write?: (line: string) => void): Promise<string | null> => {
  const random = new Random(seed);
  const agenda = new Agenda();
  using _timers = useVirtualTimers(agenda);
  const services = drawServices(random, agenda, `w${(worlds += 1)}.invalid`);
  const gateway = new Server('gateway', CANARY, agenda, () => null);
  const servers = new Map(services.flatMap((service) => service.servers).map((each) => [each.address, each]));
  const own = new Random(random.below(2 ** 32));
  using monitor = createWatcher({
    name: 'monitor',
    config: configOf(services),
    agenda,
    epoch: EPOCH,
    random: () => own.next(),
    peerAt: (address) => servers.get(address) ?? gateway,
  });
  const say = (line: string): void => write?.(`${(agenda.now / 1000).toFixed(1).padStart(5)} s  ${line}`);
  await agenda.runUntil(WARM_UP_MS);
  const usual = new Map(monitor.projection()?.clusters);

  const begun: (Episode & { readonly service: Service })[] = [];
  const kinds = random.shuffled(Object.keys(FAULTS) as FaultKind[]).slice(0, 1 + random.below(3));
  let waiting = kinds.length;
  for (const kind of kinds)
    agenda.after(random.below(30_000), () => {
      waiting -= 1;
      const service = random.pick(services);
      const lastsMs = 1000 + random.below(random.pick([10_000, 40_000, 60_000, 150_000]));
      const fault: Fault | null = FAULTS[kind]({ service, monitor, random, lastsMs });
      if (fault === null) return;
      const to = agenda.now + (fault.heal === undefined ? 0 : lastsMs);
      begun.push({ ...fault, kind, service, from: agenda.now, to });
      say(`FAULT of ${service.system} ${service.name} until ${to / 1000}, ${kind}: ${fault.text}`);
      agenda.after(lastsMs, () => fault.heal?.());
    });

  const alerts = new Alerts();
  const momentOf = (service: Service): Moment => ({
    now: agenda.now,
    service,
    episodes: begun.filter((each) => each.service === service || OF_THE_MONITOR.includes(each.kind)),
    status: monitor.projection()?.clusters.get(service.name),
    usual: usual.get(service.name),
    pages: alerts.firing().filter(({ subject }) => subject === '' || subject.startsWith(service.name)),
  });
  for (;;) {
    await agenda.runUntil(agenda.now + Alerts.intervalMs);
    alerts.write(monitor.written());
    alerts.evaluate(EPOCH + agenda.now, monitor.projection() ?? emptyProjection);
    const moments = services.map(momentOf);
    for (const moment of moments) {
      const { service, status, pages } = moment;
      say(
        `${service.name}: ${status?.level} ${status?.findings?.map(({ kind }) => kind)} ${pages.map(({ rule }) => rule)}`,
      );
      for (const [property, violation] of Object.entries(PROPERTIES)) {
        const found = violation(moment);
        if (found !== null)
          return `seed ${seed}, ${service.system} (${begun.map(({ kind }) => kind).join(', ')}): ${property}: ${found}`;
      }
    }
    const isOver =
      waiting === 0 && begun.every(({ from, to }) => agenda.now >= Math.max(to, from + AFTERMATH_MS));
    if (isOver && moments.every((moment) => unrecovered(moment) === null)) return null;
  }
};
