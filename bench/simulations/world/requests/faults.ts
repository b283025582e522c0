import type { Random } from '#bench/harness/random.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Watcher } from '../watcher.ts';
import type { Interference, Server } from './server.ts';
import type { Service } from './services.ts';

/** A fault that has begun, and what the monitor may make of it. */
export interface Fault {
  readonly text: string;
  /** Absent: it is over at once. */
  readonly heal?: () => void;
  /** The longest wait that it may leave behind, as the manual states it. */
  readonly waitMs: Ms;
  /** The same together with another fault, by its kind. */
  readonly waitWith?: Readonly<Record<string, Ms>>;
  /** Critical alerts that are no false pages, by rule and subject. Absent: all are false. */
  readonly excuses?: RegExp;
  /** Clients suffer, so somebody must be paged. */
  readonly isOutage?: true;
  /** It may keep an outage from being seen. */
  readonly hides?: true;
  /** Each request that was held back may go out once more. */
  readonly endsWaits?: true;
}

interface Scene {
  readonly service: Service;
  readonly monitor: Watcher;
  readonly random: Random;
  readonly lastsMs: Ms;
}

const ANY = /./;
const names = (servers: readonly Server[]): string => servers.map(({ name }) => name).join(' ');

/** @returns what ends it */
const interfere = (
  servers: readonly Server[],
  interference: Interference,
  isAnswered = true,
): (() => void) => {
  for (const server of servers) server.interferences.add(interference);
  return () => servers.forEach((server) => server.end(interference, isAnswered));
};

const hang = (
  { service, random }: Scene,
  servers: readonly Server[],
  endpoints: readonly string[],
): Fault => {
  const isAnswered = random.chance(0.5);
  const ms = service.system === 'check' ? 15_000 : 60_000;
  return {
    text: `${endpoints.join(' ')} at ${names(servers)}, ${isAnswered ? 'answered late' : 'never answered'}`,
    heal: interfere(servers, ({ endpoint }) => (endpoints.includes(endpoint) ? 'hangs' : null), isAnswered),
    waitMs: isAnswered ? 0 : ms,
    // The late answer never arrives then, or the one request after the wait is the swallowed one.
    waitWith: { forgotten: ms, swallowed: isAnswered ? ms : 2 * ms },
  };
};

const allOf = ({ vital, ofClients, others }: Service): string[] => [
  ...new Set([...vital, ...ofClients, ...others]),
];

/** A member whose loss the others survive, if there is one, with the alerts that its loss excuses. */
const victimOf = ({ system, members }: Service) => ({
  victims: members.slice(-1),
  excuses: members.length === 1 || system === 'redis-cluster' ? ANY : /^NodeDown \w3$/,
});

/** Each begins a fault; null: the service can't have it. */
export const FAULTS = {
  forgotten: ({ service: { servers } }) => {
    for (const { sockets } of servers) for (const socket of sockets) socket.isForgotten = true;
    return { text: 'all open connections', waitMs: 0 };
  },
  swallowed: ({ service, random }) => {
    const wanted = random.pick(allOf(service));
    const end = interfere(service.servers, ({ endpoint }) => (endpoint === wanted ? (end(), 'lost') : null));
    return { text: `one request for ${wanted}`, waitMs: service.others.includes(wanted) ? 90_000 : 0 };
  },
  refused: ({ service, random }) => {
    const { system, members, vital, ofClients } = service;
    if (system === 'redis-cluster') return null;
    const status = random.pick(system === 'check' ? [403, 404, 429, 502] : [404, 429, 502]);
    const endpoints = random.chance(0.4) ? allOf(service) : random.some(allOf(service), 1);
    const servers = random.chance(0.7) ? service.servers : [random.pick(members)];
    // A check fails by any wrong answer, and a proxy says 502 to a write that it can't deliver.
    const looksReal =
      system === 'check' ||
      (status === 502 && ofClients.some((each) => each !== '/v3/kv/range' && endpoints.includes(each)));
    const blinds = vital.some((each) => endpoints.includes(each));
    return {
      text: `${status} for ${endpoints.join(' ')} at ${names(servers)}`,
      heal: interfere(servers, ({ endpoint }) => (endpoints.includes(endpoint) ? status : null)),
      waitMs: 30_000,
      // A monitor that starts meanwhile can't know that the endpoint was ever there.
      ...(status === 404 && { waitWith: { restart: 300_000 } }),
      hides: true,
      ...((looksReal || blinds) && { excuses: looksReal ? ANY : /^ClusterUnknown/ }),
    };
  },
  password: ({ service, monitor, random, lastsMs }) => {
    const end = interfere(service.members, () => 401);
    const isReloaded = random.chance(0.5);
    return {
      text: isReloaded ? 'changed, then restored with a reload' : 'changed, then restored',
      heal: () => void (end(), isReloaded && monitor.reload()),
      // The wait doubles, and a request may have to let another go first.
      waitMs: isReloaded ? 0 : 4 * lastsMs,
      // A login without an answer may have failed, so it uses up the one try that a reload grants.
      waitWith: Object.fromEntries(
        ['swallowed', 'frozen', 'clients hang', 'endpoint hangs'].map((kind) => [kind, 4 * lastsMs]),
      ),
      ...(isReloaded && { endsWaits: true }),
      hides: true,
      excuses: service.system === 'check' ? ANY : /^ClusterUnknown/,
    };
  },
  'endpoint hangs': (scene) => {
    const { members, others } = scene.service;
    return others.length === 0 ? null : hang(scene, members, scene.random.some(others, 1));
  },
  'clients hang': (scene) => ({
    ...hang(scene, scene.service.servers, scene.service.ofClients),
    isOutage: true,
    excuses: ANY,
  }),
  'clients fail': ({ service: { servers, ofClients } }) => ({
    text: 'with an error',
    heal: interfere(servers, ({ endpoint }) => (ofClients.includes(endpoint) ? 500 : null)),
    waitMs: 0,
    isOutage: true,
    excuses: ANY,
  }),
  frozen: (scene) => {
    const { victims, excuses } = victimOf(scene.service);
    return { ...hang(scene, victims, allOf(scene.service)), isOutage: true, excuses };
  },
  killed: ({ service }) => {
    const { victims, excuses } = victimOf(service);
    for (const victim of victims) victim.kill();
    const heal = (): void => victims.forEach((victim) => (victim.isRunning = true));
    return { text: names(victims), heal, waitMs: 0, isOutage: true, endsWaits: true, excuses };
  },
  reload: ({ monitor }) => (monitor.reload(), { text: 'of the monitor', waitMs: 0, endsWaits: true }),
  restart: ({ monitor }) => (
    monitor.restart(),
    { text: 'of the monitor', waitMs: 0, endsWaits: true, hides: true }
  ),
} satisfies Record<string, (scene: Scene) => Fault | null>;

export type FaultKind = keyof typeof FAULTS;
