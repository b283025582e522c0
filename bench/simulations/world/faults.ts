import type { Random } from '#bench/harness/random.ts';

import type { Trouble } from './network.ts';
import type { Process } from './process.ts';
import type { Watcher } from './watcher.ts';
import { GATEWAY } from './world.ts';
import type { Group, World } from './world.ts';

/** An injected fault. */
export interface Fault {
  readonly kind: string;
  /** For the transcript. */
  readonly text: string;
  /** Affected processes and monitors. */
  readonly concerns: readonly string[];
  /** Ends the fault. Null if it ends by itself. */
  readonly heal: (() => void) | null;
}

type Begin = (world: World, random: Random) => Fault | null;

const ids = (processes: readonly Process[]): string[] => processes.map(({ seat }) => seat.id);

const pickProcess = (world: World, random: Random): Process | null => {
  const running = [...world.processes.values()].filter(({ life }) => life === 'running');
  return running.length === 0 ? null : random.pick(running);
};
const pickGroup = (world: World, random: Random, least: number): Group | null => {
  const groups = world.groups.filter(({ members }) => members.length >= least);
  return groups.length === 0 ? null : random.pick(groups);
};
const pickMonitor = (world: World, random: Random): Watcher => random.pick(world.monitors);

/** Directions in which a link between two sides can fail. */
const DIRECTIONS = ['both', 'both', 'to', 'from'] as const;

/** Disturbs every link between two sides. @returns a function that ends the disturbance */
export const between = (
  { network }: World,
  left: readonly string[],
  right: readonly string[],
  trouble: Trouble,
  direction: (typeof DIRECTIONS)[number] = 'both',
): (() => void) => {
  const ends = left.flatMap((a) =>
    right.flatMap((b) => [
      ...(direction === 'from' ? [] : [network.trouble(a, b, trouble)]),
      ...(direction === 'to' ? [] : [network.trouble(b, a, trouble)]),
    ]),
  );
  return () => ends.forEach((end) => end());
};

const one =
  (kind: string, begin: (process: Process, world: World, random: Random) => () => void): Begin =>
  (world, random) => {
    const process = pickProcess(world, random);
    if (process === null) return null;
    const { id } = process.seat;
    return { kind, text: `${kind} ${id}`, concerns: [id], heal: begin(process, world, random) };
  };

const othersOf = (process: Process): string[] => process.voters.filter((id) => id !== process.seat.id);

const kill = one('kill', (process) => {
  process.end();
  return () => process.start();
});

const freeze = one('freeze', (process) => {
  process.freeze();
  return () => process.thaw();
});

const START_MS = 200;
const restartNow = (process: Process, { agenda }: World): void => {
  process.end();
  agenda.after(START_MS, () => process.start());
};

const restart: Begin = (world, random) => {
  const process = pickProcess(world, random);
  if (process === null) return null;
  restartNow(process, world);
  const { id } = process.seat;
  return { kind: 'restart', text: `restart ${id}`, concerns: [id], heal: null };
};

const crashLoop = one('crash-loop', (process, { agenda }, random) => {
  let isOver = false;
  const crash = (): void => {
    process.end();
    agenda.after(500 + random.below(2500), () => {
      if (isOver) return;
      process.start();
      agenda.after(500 + random.below(2500), () => isOver || crash());
    });
  };
  crash();
  return () => {
    isOver = true;
    process.start();
  };
});

const diskFull = one('disk-full', (process) => {
  process.isDiskFull = true;
  return () => {
    process.isDiskFull = false;
    process.start();
  };
});

/** Sets the wall clock of a process wrong and restarts it. */
const clockSkew = one('clock-skew', (process, world, random) => {
  process.skewMs = (random.next() - 0.5) * 7_200_000;
  restartNow(process, world);
  return () => {
    process.skewMs = 0;
  };
});

/** The machines read the list of voters only at startup, so every member is restarted. */
const restartWith = (world: World, { members }: Group, voters: readonly string[]): void => {
  for (const member of members) {
    member.voters = voters;
    restartNow(member, world);
  }
};

/** Removes one member from its group until the fault is healed. */
const membership: Begin = (world, random) => {
  const group = pickGroup(world, random, 2);
  if (group === null) return null;
  const all = ids(group.members);
  const [, ...left] = random.shuffled(all);
  restartWith(world, group, left.toSorted());
  const text = `membership of ${group.id}: ${left.toSorted().join(', ')}`;
  return { kind: 'membership', text, concerns: all, heal: () => restartWith(world, group, all) };
};

const hostCrash: Begin = (world, random) => {
  const victim = pickProcess(world, random);
  if (victim === null) return null;
  const { host } = victim.seat;
  const processes = [...world.processes.values()].filter(({ seat }) => seat.host === host);
  world.hostsDown.add(host);
  for (const process of processes) process.end();
  return {
    kind: 'host-crash',
    text: `host-crash ${host} with ${ids(processes).join(', ')}`,
    concerns: ids(processes),
    heal: () => {
      world.hostsDown.delete(host);
      for (const process of processes) process.start();
    },
  };
};

/** Cuts one member off from its peers, in one direction or both. The monitor still hears it. */
const isolate = one('isolate', (process, world, random) =>
  between(world, [process.seat.id], othersOf(process), { isCut: true }, random.pick(DIRECTIONS)),
);

const cutLink: Begin = (world, random) => {
  const group = pickGroup(world, random, 2);
  if (group === null) return null;
  const [a = '', b = ''] = random.shuffled(ids(group.members));
  const direction = random.pick(DIRECTIONS);
  const arrow = direction === 'both' ? '↔' : direction === 'to' ? '→' : '←';
  const heal = between(world, [a], [b], { isCut: true }, direction);
  return { kind: 'cut-link', text: `cut-link ${a} ${arrow} ${b}`, concerns: [a, b], heal };
};

const partition: Begin = (world, random) => {
  const group = pickGroup(world, random, 2);
  if (group === null) return null;
  const members = random.shuffled(ids(group.members));
  const size = 1 + random.below(members.length - 1);
  const [left, right] = [members.slice(0, size), members.slice(size)];
  const heal = between(world, left, right, { isCut: true });
  return {
    kind: 'partition',
    text: `partition ${left.join(', ')} | ${right.join(', ')}`,
    concerns: members,
    heal,
  };
};

/** Delays all traffic to and from a process. */
const slow = one('slow', (process, world, random) => {
  const everybody = [...othersOf(process), ...world.monitors.map(({ name }) => name)];
  return between(world, [process.seat.id], everybody, { delayMs: 20 + random.below(180) });
});

const lossy = one('lossy', (process, world, random) => {
  const everybody = [...othersOf(process), ...world.monitors.map(({ name }) => name)];
  return between(world, [process.seat.id], everybody, { loss: 0.05 + random.next() * 0.25 });
});

// Faults of the monitor

/** Cuts only the monitor off from some processes: one, all in a zone, or a random subset. */
const monitorPath: Begin = (world, random) => {
  const { name } = pickMonitor(world, random);
  const victim = pickProcess(world, random);
  if (victim === null) return null;
  const all = [...world.processes.values()];
  const lost = ids(
    random.pick([
      [victim],
      [victim],
      all.filter(({ seat }) => seat.zone === victim.seat.zone),
      random.some(all, 1),
    ]),
  );
  const direction = random.pick(DIRECTIONS);
  const heal = between(world, [name], lost, { isCut: true }, direction);
  const text = `monitor-path ${name} does not reach ${lost.join(', ')} (${direction})`;
  return { kind: 'monitor-path', text, concerns: lost, heal };
};

const ofMonitor =
  (kind: string, begin: (monitor: Watcher, world: World, random: Random) => (() => void) | null): Begin =>
  (world, random) => {
    const monitor = pickMonitor(world, random);
    const { name } = monitor;
    return { kind, text: `${kind} ${name}`, concerns: [name], heal: begin(monitor, world, random) };
  };

const monitorIsolated = ofMonitor('monitor-isolated', ({ name }, world) =>
  between(world, [name], [...world.processes.keys(), GATEWAY], { isCut: true }),
);

const monitorStall = ofMonitor('monitor-stall', (monitor, { agenda }, random) => {
  monitor.freeze();
  agenda.after(200 + random.below(9800), () => monitor.thaw());
  return null;
});

const monitorRestart = ofMonitor('monitor-restart', (monitor) => {
  monitor.restart();
  return null;
});

const monitorClock = ofMonitor('monitor-clock', (monitor, _world, random) => {
  monitor.jump((random.next() - 0.5) * random.pick([2000, 60_000, 7_200_000]));
  return null;
});

const KINDS: readonly (readonly [weight: number, begin: Begin])[] = [
  [4, kill],
  [4, freeze],
  [2, restart],
  [1, crashLoop],
  [2, diskFull],
  [1, clockSkew],
  [1, membership],
  [3, hostCrash],
  [4, isolate],
  [3, cutLink],
  [4, partition],
  [2, slow],
  [2, lossy],
  [4, monitorPath],
  [2, monitorIsolated],
  [2, monitorStall],
  [1, monitorRestart],
  [1, monitorClock],
];

/** Injects a fault of a random kind. Returns null if there is nothing left to break that way. */
export const beginFault: Begin = (world, random) => {
  const begins = KINDS.flatMap(([weight, begin]) => Array.from({ length: weight }, () => begin));
  return random.pick(begins)(world, random);
};
