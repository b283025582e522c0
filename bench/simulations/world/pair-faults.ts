import type { Random } from '#bench/harness/random.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';

import { between } from './faults.ts';
import type { Process } from './process.ts';
import type { World } from './world.ts';

/** A fault of a pair. One that stops no member and cuts no link between members is irrelevant. */
export interface PairFault {
  readonly text: string;
  readonly stops?: readonly Process[];
  readonly cuts?: readonly [readonly string[], readonly string[]];
  readonly limit?: ReachedLimit;
}

type Begin = (world: World, members: readonly Process[], random: Random) => PairFault;

const ids = (processes: readonly Process[]): string[] => processes.map(({ seat }) => seat.id);
const CUT = { isCut: true };

const inOne =
  (begin: (member: Process, world: World) => PairFault): Begin =>
  (world, members, random) =>
    begin(random.pick(members.filter(({ life }) => life === 'running')), world);

const cutting =
  (sides: (shuffled: string[], random: Random) => [string[], string[]]): Begin =>
  (world, members, random) => {
    const cuts = sides([...random.shuffled(ids(members))], random);
    between(world, ...cuts, CUT);
    return { text: `cut ${cuts[0].join()} | ${cuts[1].join()}`, cuts };
  };

/** Each stops members or cuts links. */
export const HARMFUL: readonly Begin[] = [
  inOne((member) => {
    member.end();
    return { text: `kill ${member.seat.id}`, stops: [member] };
  }),
  inOne((member) => {
    member.freeze();
    return { text: `freeze ${member.seat.id}`, stops: [member] };
  }),
  inOne((member, { hostsDown }) => {
    hostsDown.add(member.seat.host);
    member.end();
    return { text: `crash the host of ${member.seat.id}`, stops: [member] };
  }),
  inOne((member) => {
    const { id: node } = member.seat;
    member.isDiskFull = true;
    member.end();
    return {
      text: `fill the disk of ${node}`,
      stops: [member],
      limit: { node, resource: 'disk', part: '/data' },
    };
  }),
  (_world, members, random) => {
    const { zone } = random.pick(members).seat;
    const stops = members.filter(({ seat }) => seat.zone === zone);
    for (const member of stops) member.end();
    return { text: `kill zone ${zone}: ${ids(stops).join()}`, stops };
  },
  cutting((all) => [all.slice(0, 1), all.slice(1, 2)]),
  cutting((all) => [all.slice(0, 1), all.slice(1)]),
  cutting((all, random) => {
    const size = 1 + random.below(all.length - 1);
    return [all.slice(0, size), all.slice(size)];
  }),
];

/** The cluster works through each as if nothing had happened. */
export const IRRELEVANT: readonly Begin[] = [
  (_world, members, random) => {
    const { id: node } = random.pick(members).seat;
    const limit = { node, resource: 'disk', part: '/mnt/backup', isCoincident: true } as const;
    return { text: `fill a backup share on the host of ${node}`, limit };
  },
  inOne((member) => {
    member.skewMs = 60_000;
    return { text: `set the clock of ${member.seat.id} ahead` };
  }),
  inOne(({ seat: { id } }, world) => {
    between(
      world,
      [id],
      world.monitors.map(({ name }) => name),
      CUT,
    );
    return { text: `cut the monitor off from ${id}` };
  }),
];
