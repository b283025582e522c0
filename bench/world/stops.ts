import { Random } from '#bench/random.ts';
import type { ClusterAnswer } from '#lib/maintenance/answer.ts';
import { okToStop } from '#lib/maintenance/ok-to-stop.ts';
import type { Ms } from '#lib/model/time.ts';

import { beginFault } from './faults.ts';
import type { Fault } from './faults.ts';
import type { Process } from './process.ts';
import { drawScenario } from './scenario.ts';
import { hasQuorum, hearsWell, leaderOf, votersOf } from './truth.ts';
import { World } from './world.ts';
import type { Group } from './world.ts';

/** A member reports a silent peer after a second, and is polled twice a second. */
const UNSEEN_MS: Ms = 1500;
const SETTLED_MS: Ms = 10_000;
const STEP_MS: Ms = 100;
/** For an election, also one that is repeated. */
const ELECTED_MS: Ms = 8000;

/** What became of one cluster when the nodes of a question stopped. */
export interface Stop extends Pick<ClusterAnswer, 'answer' | 'reason'> {
  /** The voters that were left could agree. */
  readonly isSafe: boolean;
  /** A majority of them followed a leader afterwards. */
  readonly isLed: boolean;
  /** It had been safe until a moment before. */
  readonly isUnseen: boolean;
  /** Nothing had changed for ten seconds, it had a leader, and the monitor could read all running members. */
  readonly isSettled: boolean;
  readonly text: string;
}

/** Breaks a world, asks whether a node, host or zone may stop, and stops it whatever the answer is. @returns one list per question */
export const playStops = (seed: number, rounds: number): Stop[][] => {
  const random = new Random(seed);
  const world = new World(drawScenario(random), new Random(random.below(2 ** 32)), Date.UTC(2026, 0, 1));
  const { agenda } = world;
  const all = [...world.processes.values()];
  const monitor = random.pick(world.monitors);
  const wait = (ms: Ms): void => agenda.runUntil(agenda.now + ms);
  const isRunning = ({ life }: Process): boolean => life === 'running';
  let faults: Fault[] = [];
  let [disturbedAt, lastFault] = [0, 'none'];

  const disturb = (): void => {
    const fault = faults.length > 0 && random.chance(0.6) ? null : beginFault(world, random);
    if (fault === null) faults.shift()?.heal?.();
    else if (fault.heal !== null) faults = [...faults, fault];
    [disturbedAt, lastFault] = [agenda.now, fault?.kind ?? 'healed'];
  };
  const isSettled = ({ members }: Group): boolean =>
    agenda.now -
      Math.max(
        disturbedAt,
        monitor.gaps.at(-1)?.to ?? 0,
        ...members.flatMap((each) => [each.runningSince, each.endedAt]),
      ) >=
      SETTLED_MS &&
    leaderOf(world, votersOf(members)) !== null &&
    members.filter(isRunning).every(({ seat }) => hearsWell(world, monitor.name, seat.id));

  const round = (): Stop[] | null => {
    const [kind, key] = random.pick([
      ['node', 'id'],
      ['node', 'id'],
      ['host', 'host'],
      ['zone', 'zone'],
    ] as const);
    const names = Array.from({ length: random.chance(0.2) ? 2 : 1 }, () => random.pick(all).seat[key]);
    // Another caller has reserved it, and stops it at the same moment.
    const maintained = new Set(random.chance(0.2) ? [random.pick(all).seat.id] : []);
    const stops = ({ seat }: Process): boolean => names.includes(seat[key]) || maintained.has(seat.id);
    const isSafe = ({ members }: Group): boolean =>
      hasQuorum(world, votersOf(members), (each) => isRunning(each) && !stops(each));
    const safeAt = new Map<Group, Ms>();
    const watch = (ms: Ms): void => {
      for (const end = agenda.now + ms; agenda.now < end; wait(STEP_MS))
        for (const group of world.groups.filter(isSafe)) safeAt.set(group, agenda.now);
    };
    watch(UNSEEN_MS + random.below(2000));
    if (random.chance(0.7)) disturb();
    watch(random.chance(0.4) ? SETTLED_MS : random.below(4000));
    const state = monitor.state();
    if (state === null) return null;
    const { clusters } = okToStop(
      state,
      { node: [], host: [], rack: [], zone: [], [kind]: names },
      maintained,
      agenda.now,
    );
    const asked = world.groups.flatMap((group) => {
      const found = clusters.find(({ id }) => id === group.id);
      if (found === undefined) return [];
      const { answer, reason, notCounted } = found;
      const text = `seed ${seed}, ${agenda.now} ms, ${group.id} of ${group.members.length} without ${[...names, ...maintained].join(' ')}: ${reason.code} ${JSON.stringify(notCounted)}; ${lastFault} ${agenda.now - disturbedAt} ms before; ${faults.map((fault) => fault.text).join('; ')}`;
      const isUnseen = agenda.now - (safeAt.get(group) ?? -Infinity) <= UNSEEN_MS + STEP_MS;
      return { group, answer, reason, text, isSafe: isSafe(group), isUnseen, isSettled: isSettled(group) };
    });

    const stopped = all.filter((each) => stops(each) && each.life !== 'gone');
    for (const each of stopped) each.end();
    const led = new Set<Group>();
    const end = agenda.now + ELECTED_MS;
    wait(1000);
    do {
      for (const { group } of asked) if (leaderOf(world, votersOf(group.members)) !== null) led.add(group);
      wait(STEP_MS);
    } while (agenda.now < end && asked.some((each) => each.isSafe && !led.has(each.group)));
    for (const each of stopped) each.start();
    return asked.map(({ group, ...stop }) => ({ ...stop, isLed: led.has(group) }));
  };
  wait(6000);
  return Array.from({ length: rounds }, round).filter(
    (stops): stops is Stop[] => stops !== null && stops.length > 0,
  );
};

/** Sorts the stops into those that the answers are judged by. */
export const judgeStops = (stops: readonly Stop[]) => {
  const allowed = stops.filter(({ answer }) => answer === 'yes');
  const settled = stops.filter(({ isSafe, isLed, isSettled }) => isSafe && isLed && isSettled);
  return {
    allowed,
    wrong: allowed.filter(({ isSafe, isUnseen }) => !isSafe && !isUnseen),
    unseen: allowed.filter(({ isSafe, isUnseen }) => !isSafe && isUnseen),
    leaderless: allowed.filter(({ isSafe, isLed }) => isSafe && !isLed),
    settled,
    refused: settled.filter(({ answer }) => answer !== 'yes'),
  };
};
