import type { Random } from '#bench/harness/random.ts';
import { causeOf, partitionOf } from '#lib/diagnosis/inference/cause.ts';
import type { Cause, CauseKind } from '#lib/diagnosis/inference/cause.ts';

import { restart } from './cluster.ts';
import type { Cluster, Process } from './cluster.ts';
import { CPU_SECONDS } from './monitor.ts';
import type { Monitor, Offer } from './monitor.ts';

/** An injected fault: its true causes and how it develops. */
export interface Fault {
  /** Null: the diagnosis has no name for it, so whatever it says counts as wrong. */
  readonly truth: readonly Cause[] | null;
  /** Called every second with the seconds since the injection. */
  readonly act?: (seconds: number) => void;
  /** Ends the fault, for causes that only the recovery reveals. */
  readonly heal?: () => void;
}

type Inject = (cluster: Cluster, monitors: readonly Monitor[], random: Random) => Fault;

const block = (cluster: Cluster, from: readonly string[], to: readonly string[]): void => {
  for (const a of from) for (const b of to) cluster.blocked.add(`${a} ${b}`);
};
const unblock = (cluster: Cluster): void => cluster.blocked.clear();
const idsOf = (parties: readonly { readonly id: string }[]): string[] => parties.map(({ id }) => id);
const onHost = (cluster: Cluster, { machine }: Process): Process[] =>
  cluster.processes.filter((process) => process.machine === machine);
const cutOff = (cluster: Cluster, monitors: readonly Monitor[], nodes: readonly Process[]): void => {
  const inside = idsOf(nodes);
  const outside = [...idsOf(cluster.processes), ...idsOf(monitors)].filter((id) => !inside.includes(id));
  block(cluster, inside, outside);
  block(cluster, outside, inside);
};

/** A fault in one randomly chosen process. */
const inOne =
  (change: (process: Process, cluster: Cluster, random: Random) => Fault): Inject =>
  (cluster, _monitors, random) =>
    change(random.pick(cluster.processes), cluster, random);

/** A fault of a machine, which all processes on it suffer from. */
const inMachine = (kind: CauseKind, change: (process: Process, random: Random) => void): Inject =>
  inOne((chosen, cluster, random) => {
    const all = onHost(cluster, chosen);
    for (const process of all) change(process, random);
    return { truth: all.map(({ id }) => causeOf(kind, [id])) };
  });

const kill: Inject = inOne((process) => {
  process.state = 'dead';
  return { truth: [causeOf('process-gone', [process.id])] };
});

const goHost: Inject = (cluster, _monitors, random) => {
  const process = random.pick(cluster.processes);
  const all = onHost(cluster, process);
  process.machine.isUp = false;
  return {
    truth: [causeOf('host-gone', idsOf(all))],
    heal: () => {
      process.machine.isUp = true;
      process.machine.bootedAt = cluster.now;
      for (const each of all) restart(cluster, each);
    },
  };
};

const isolate: Inject = (cluster, monitors, random) => {
  const all = onHost(cluster, random.pick(cluster.processes));
  cutOff(cluster, monitors, all);
  return { truth: [causeOf('cut-off', idsOf(all))], heal: () => unblock(cluster) };
};

const freeze: Inject = inOne((process) => {
  process.state = 'frozen';
  return {
    truth: [causeOf('frozen', [process.id])],
    heal: () => {
      process.state = 'running';
    },
  };
});

const restartOne: Inject = inOne((process, cluster, random) => {
  process.state = 'dead';
  const after = 1 + random.below(4);
  return {
    truth: [causeOf('restart', [process.id])],
    act: (seconds) => seconds === after && restart(cluster, process),
  };
});

const crashLoop: Inject = inOne((process, cluster, random) => {
  const isMemory = random.chance(0.4);
  const lives = 3 + random.below(6);
  const rests = 2 + random.below(8);
  process.state = 'dead';
  return {
    truth: [causeOf('crash-loop', [process.id])],
    act: (seconds) => {
      const phase = seconds % (lives + rests);
      if (phase === rests) restart(cluster, process);
      if (phase !== 0) return;
      process.state = 'dead';
      process.machine.hasKilledForMemory = isMemory;
    },
  };
});

const slow: Inject = inOne((process, _cluster, random) => {
  process.slowness = 40 + random.next() * 200;
  // If its CPU was already saturated, that is the reason why it is slow.
  return { truth: [causeOf(process.machine.cpuShare > 0.95 ? 'overload' : 'slow', [process.id])] };
});
const fail: Inject = inOne((process, _cluster, random) => {
  process.errorShare = 0.4 + random.next() * 0.5;
  return { truth: [causeOf('errors', [process.id])] };
});
const overload = inMachine('overload', (process, random) => {
  process.machine.cpuShare = 0.99;
  process.slowness = 40 + random.next() * 200;
  process.errorShare = random.next() * 0.15;
});
const fillDisk = inMachine('disk-full', (process, random) => {
  process.machine.isDiskFull = true;
  process.errorShare = random.next() * 0.5;
});
const skew = inMachine('clock-skew', ({ machine }, random) => {
  machine.clockOffsetMs = (random.chance(0.5) ? 1 : -1) * (1500 + random.next() * 60_000);
});
const breakCertificate: Inject = inOne((process, _cluster, random) => {
  process.certificate = random.chance(0.7) ? 'expired' : 'untrusted';
  return { truth: [causeOf('certificate', [process.id])] };
});
const rename: Inject = inOne((process) => {
  process.isRenamed = true;
  return { truth: [causeOf('dns', [process.id])] };
});
const move: Inject = inOne((process) => {
  process.isMoved = true;
  return { truth: [causeOf('rejected', [process.id])] };
});

/** A zone without a monitor that has at least two nodes, but not all of them. Null if there is none. */
const zoneOf = (cluster: Cluster, monitors: readonly Monitor[], random: Random): Process[] | null => {
  const zones = [...Map.groupBy(cluster.processes, ({ machine }) => machine.zone).entries()].filter(
    ([zone, nodes]) =>
      nodes.length >= 2 &&
      nodes.length < cluster.processes.length &&
      monitors.every((monitor) => monitor.zone !== zone),
  );
  return zones.length === 0 ? null : random.pick(zones)[1];
};
const loseZone: Inject = (cluster, monitors, random) => {
  const nodes = zoneOf(cluster, monitors, random);
  if (nodes === null) return goHost(cluster, monitors, random);
  if (random.chance(0.5)) cutOff(cluster, monitors, nodes);
  else for (const { machine } of nodes) machine.isUp = false;
  return { truth: [causeOf('zone-outage', idsOf(nodes), [], nodes[0]?.machine.zone ?? null)] };
};

const partition: Inject = (cluster, monitors, random) => {
  const nodes = random.some(cluster.processes, 1);
  const members = nodes.length === cluster.processes.length ? nodes.slice(1) : nodes;
  const rest = cluster.processes.filter((process) => !members.includes(process));
  // Monitors are on either side or on their own network.
  const sides = [idsOf(members), idsOf(rest)] as const;
  for (const { id, isApart } of monitors) if (!isApart) random.pick(sides).push(id);
  block(cluster, sides[0], sides[1]);
  block(cluster, sides[1], sides[0]);
  return { truth: [partitionOf(...sides)] };
};
const partial: Inject = (cluster, _monitors, random) => {
  const shuffled = cluster.processes.toSorted(() => random.next() - 0.5);
  const first = 1 + random.below(Math.max(1, Math.floor((shuffled.length - 1) / 2)));
  const second = 1 + random.below(Math.max(1, shuffled.length - 1 - first));
  const sides = [idsOf(shuffled.slice(0, first)), idsOf(shuffled.slice(first, first + second))] as const;
  block(cluster, sides[0], sides[1]);
  block(cluster, sides[1], sides[0]);
  return { truth: [partitionOf(...sides)] };
};
/** A partition between the monitors and the whole cluster. The monitors still reach everything else. */
const away: Inject = (cluster, monitors) => {
  const [inside, outside] = [idsOf(cluster.processes), idsOf(monitors)];
  block(cluster, inside, outside);
  block(cluster, outside, inside);
  return { truth: [partitionOf(inside, outside)] };
};
const oneWay: Inject = (cluster, _monitors, random) => {
  const from = random.pick(cluster.processes);
  const to = random.pick(cluster.processes.filter((process) => process !== from));
  block(cluster, [from.id], [to.id]);
  return { truth: [causeOf('one-way', [from.id], [to.id])] };
};
const mute: Inject = (cluster, _monitors, random) => {
  const from = random.pick(cluster.processes);
  const to = idsOf(cluster.processes).filter((id) => id !== from.id);
  block(cluster, [from.id], to);
  return { truth: [causeOf('one-way', [from.id], to)] };
};

const blind: Inject = (_cluster, monitors, random) => {
  const monitor = random.pick(monitors);
  monitor.isBlind = true;
  // Nothing arrives from an observer without a network, so the diagnosis must only blame no member.
  return { truth: monitor === monitors[0] ? [causeOf('monitor-network', [monitor.id])] : [] };
};
const stall: Inject = (_cluster, monitors, random) => {
  const monitor = random.pick(monitors);
  monitor.isStalling = true;
  return { truth: [causeOf('monitor-stall', [monitor.id])] };
};

const churn: Inject = (cluster) => {
  cluster.isImpatient = true;
  return { truth: [causeOf('leader-churn', ['C'])] };
};
const split: Inject = (cluster, _monitors, random) => {
  const half = Math.floor(cluster.processes.length / 2);
  const isSameTerm = random.chance(0.5);
  cluster.processes.forEach((process, i) => {
    process.group = i < half ? 0 : 1;
    process.leader = i < half ? 'n1' : `n${half + 1}`;
    process.term = isSameTerm || i < half ? 5 : 6;
    process.leaderAt = cluster.now;
  });
  return { truth: [causeOf('split-brain', ['C'])] };
};
const flood: Inject = (cluster, _monitors, random) => {
  cluster.load = 2 + random.next() * 4;
  for (const process of cluster.processes) {
    process.machine.cpuShare = random.chance(0.85) ? 0.98 : 0.8;
    process.slowness = 20 + random.next() * 150;
  }
  return { truth: null };
};

const killMost: Inject = (cluster) => {
  const dead = cluster.processes.slice(0, Math.floor(cluster.processes.length / 2) + 1);
  for (const process of dead) process.state = 'dead';
  return { truth: dead.map(({ id }) => causeOf('process-gone', [id])) };
};
/** Two independent faults on different machines. */
const both: Inject = (cluster, monitors, random) => {
  const inject = [kill, goHost, freeze, slow, overload, fail, fillDisk, skew, breakCertificate, rename];
  const first = random.pick(inject)(cluster, monitors, random);
  const used = new Set(first.truth?.flatMap(({ subjects }) => subjects));
  const machines = cluster.processes.filter(({ id }) => used.has(id)).map(({ machine }) => machine);
  const rest = {
    ...cluster,
    processes: cluster.processes.filter(({ machine }) => !machines.includes(machine)),
  };
  const second = random.pick(inject)(rest, monitors, random);
  return { truth: first.truth && second.truth && [...first.truth, ...second.truth] };
};

interface FaultKind {
  readonly inject: Inject;
  /** The diagnosis is evaluated after the fault is over. */
  readonly isRecovered?: true;
  /** Minimum time until the fault can be diagnosed, for faults that take longer than others to show. */
  readonly takesSeconds?: number;
  /** Evidence without which the fault can't be detected. */
  readonly needs?: readonly Offer[];
}

export const FAULTS: Readonly<Record<string, FaultKind>> = {
  'process gone': { inject: kill },
  'host gone': { inject: goHost },
  'host gone, back again': { inject: goHost, isRecovered: true },
  'cut off': { inject: isolate },
  'cut off, back again': { inject: isolate, isRecovered: true },
  frozen: { inject: freeze },
  'frozen, back again': { inject: freeze, isRecovered: true },
  restart: { inject: restartOne, needs: ['starts'] },
  'crash loop': { inject: crashLoop, takesSeconds: 50, needs: ['starts'] },
  slow: { inject: slow },
  errors: { inject: fail, takesSeconds: 30 },
  overload: { inject: overload, takesSeconds: CPU_SECONDS },
  'disk full': { inject: fillDisk },
  'clock skew': { inject: skew },
  certificate: { inject: breakCertificate },
  'name does not resolve': { inject: rename },
  'checks rejected': { inject: move },
  'zone outage': { inject: loseZone },
  partition: { inject: partition, needs: ['peers'] },
  'partial partition': { inject: partial, needs: ['peers'] },
  'whole cluster out of reach': { inject: away, needs: ['canary'] },
  'one-way link': { inject: oneWay, needs: ['peers'] },
  'one-way to all peers': { inject: mute, needs: ['peers'] },
  'monitor without network': { inject: blind },
  'monitor stalls': { inject: stall },
  'leader churn': { inject: churn, takesSeconds: 40 },
  'split brain': { inject: split },
  'cluster overload': { inject: flood, takesSeconds: CPU_SECONDS },
  'majority gone': { inject: killMost },
  'two faults': { inject: both, takesSeconds: CPU_SECONDS },
  nothing: { inject: () => ({ truth: [] }) },
};
