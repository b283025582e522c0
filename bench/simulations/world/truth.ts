import type { Process } from './process.ts';
import { GATEWAY } from './world.ts';
import type { World } from './world.ts';

/** The range of values that count as true. Packet loss can make the exact value undecidable. */
export interface Span {
  readonly least: number;
  readonly most: number;
}

export interface GroupTruth {
  /** How many more failures the group tolerates, whichever members fail. -1 if it can't reach agreement. */
  readonly margin: Span;
  /** The member that a majority follows in the highest term, or null. */
  readonly leader: string | null;
  /** As indexes into `SEVERITIES`. */
  readonly level: Span;
}

export const SEVERITIES = ['healthy', 'degraded', 'at-risk', 'lost'] as const;
const [HEALTHY, DEGRADED, AT_RISK, LOST] = [0, 1, 2, 3] as const;

const isAlive = ({ life }: Process): boolean => life === 'running';
const majority = (voters: number): number => Math.floor(voters / 2) + 1;

/** Whether any live member exchanges messages with a majority and can therefore lead. */
const canAgree = (
  links: readonly (readonly boolean[])[],
  alive: readonly number[],
  quorumSize: number,
): boolean => alive.some((a) => alive.filter((b) => links[a]?.[b] === true).length >= quorumSize);

/** Tries every possible set of failures. */
const marginOf = (
  links: readonly (readonly boolean[])[],
  alive: readonly number[],
  quorumSize: number,
): number => {
  if (!canAgree(links, alive, quorumSize)) return -1;
  return (
    1 +
    Math.min(
      ...alive.map((failed) =>
        marginOf(
          links,
          alive.filter((each) => each !== failed),
          quorumSize,
        ),
      ),
    )
  );
};

/** Cached by the links between the live members, which change only with faults. */
const margins = new Map<string, number>();

/** How many more failures some members tolerate; -1 if they can't agree. */
export const marginWith = (
  members: readonly Process[],
  lives: (process: Process) => boolean,
  exchange: (a: string, b: string) => boolean,
): number => {
  const links = members.map((a) => members.map((b) => a === b || exchange(a.seat.id, b.seat.id)));
  const alive = members.flatMap((member, i) => (lives(member) ? [i] : []));
  const quorumSize = majority(members.length);
  if (links.every((row) => row.every(Boolean))) return Math.max(-1, alive.length - quorumSize);
  const key = JSON.stringify([links.map((row) => row.map(Number).join('')), alive]);
  const margin = margins.get(key) ?? marginOf(links, alive, quorumSize);
  margins.set(key, margin);
  return margin;
};

/** Whether some of the voters can agree by themselves, over the links that aren't cut. */
export const hasQuorum = (
  { network }: World,
  voters: readonly Process[],
  lives: (process: Process) => boolean = isAlive,
): boolean => marginWith(voters, lives, (a, b) => !network.isCut(a, b) && !network.isCut(b, a)) >= 0;

/** @param lives which members count; by default, those that are alive now */
export const leaderOf = (
  { agenda }: World,
  members: readonly Process[],
  lives: (process: Process) => boolean = isAlive,
): string | null => {
  const said = members.filter(lives).map(({ seat, machine }) => {
    const { state, leader, term } = machine?.status(agenda.now) ?? {};
    return { id: seat.id, state, leader, term: Number(term) };
  });
  const quorumSize = majority(members.length);
  const followed = said.filter(
    ({ id, state, term }) =>
      state === 'leader' &&
      said.filter((each) => each.leader === id && each.term === term).length >= quorumSize,
  );
  return followed.sort((a, b) => b.term - a.term)[0]?.id ?? null;
};

/** A member reports a silent peer after a second, and is believed after two such reports. */
const NOTICE_MS = 3000;

/** Whether a monitor and a process exchange messages. */
const hears = ({ network }: World, monitor: string, id: string): boolean =>
  !network.isCut(monitor, id) && !network.isCut(id, monitor);

/** Whether the links between a monitor and a process are free of faults. */
export const hearsWell = ({ network }: World, monitor: string, id: string): boolean =>
  network.isClean(monitor, id);

/** The current voters of a group. */
export const votersOf = (members: readonly Process[]): readonly Process[] =>
  members.filter(({ seat, voters }) => voters.includes(seat.id));

/** Whether a running member exchanges messages with a majority of the voters. */
export const isInMajority = ({ network }: World, voters: readonly Process[], member: Process): boolean => {
  const { id } = member.seat;
  const peers = voters.filter(
    (peer) => isAlive(peer) && !network.isCut(id, peer.seat.id) && !network.isCut(peer.seat.id, id),
  );
  return isAlive(member) && peers.length >= majority(voters.length);
};

/**
 * The truth about a group, as far as a monitor could know it. For example, only the receiving end can report a
 * broken link.
 * @param members the voters
 * @param lives which members count as alive; by default, those that are alive now
 * @param areLinked assumes that the living members exchange messages, whatever the network does now
 */
export const groupTruth = (
  world: World,
  monitor: string,
  members: readonly Process[],
  lives: (process: Process) => boolean = isAlive,
  areLinked = false,
): GroupTruth => {
  const { network, agenda } = world;
  const since = new Map(members.map(({ seat, runningSince }) => [seat.id, runningSince]));
  const isKnownCut = (from: string, to: string): boolean =>
    network.isCut(from, to) &&
    hears(world, monitor, to) &&
    agenda.now - Math.max(since.get(from) ?? 0, since.get(to) ?? 0) >= NOTICE_MS;
  const either =
    (is: (from: string, to: string) => boolean) =>
    (a: string, b: string): boolean =>
      !areLinked && (is(a, b) || is(b, a));
  const isBad = either((from, to) => network.isCut(from, to) || network.isLossy(from, to));
  const isCut = either(isKnownCut);
  const margin = {
    least: marginWith(members, lives, (a, b) => !isBad(a, b)),
    most: marginWith(members, lives, (a, b) => !isCut(a, b)),
  };
  const followed = leaderOf(world, members);
  // A leader that doesn't count as alive can't be known to lead.
  const leader = members.some((member) => member.seat.id === followed && lives(member)) ? followed : null;
  const living = members.filter(lives).map(({ seat }) => seat.id);
  const isClean = living.every(
    (a) => hearsWell(world, monitor, a) && living.every((b) => network.isClean(a, b)),
  );
  const isBroken = living.length < members.length || living.some((a) => living.some((b) => isCut(a, b)));
  const ofMargin = (left: number): number =>
    left < 0 ? LOST : left === 0 && members.length > 2 ? AT_RISK : isBroken ? DEGRADED : HEALTHY;
  return {
    margin,
    leader,
    level: {
      least: ofMargin(margin.most),
      // Without a leader the group doesn't work even if it could, and link faults may affect the group.
      most: leader === null ? LOST : Math.max(isClean ? HEALTHY : DEGRADED, ofMargin(margin.least)),
    },
  };
};

/** Whether a monitor can know that a running process is alive: it hears the process or a peer that does. */
export const isSeen = (world: World, monitor: string, { seat: { id }, voters }: Process): boolean =>
  hears(world, monitor, id) ||
  voters.some((peer) => {
    const witness = world.processes.get(peer);
    const isWitness = peer !== id && witness !== undefined && isAlive(witness);
    return isWitness && hears(world, monitor, peer) && !world.network.isCut(id, peer);
  });

/** Whether a monitor has lost its own network. */
export const isIsolated = (world: World, monitor: string): boolean => !hears(world, monitor, GATEWAY);
