import { Random } from '#bench/harness/random.ts';
import type { ClusterAnswer } from '#lib/maintenance/answer.ts';
import { CONFIRM_MS, createConfirmation } from '#lib/maintenance/confirmation.ts';
import type { StopAnswer } from '#lib/maintenance/ok-to-stop.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import type { Ms } from '#lib/model/time.ts';

import { addressedSeats } from './addresses.ts';
import { beginFault } from './faults.ts';
import type { Fault } from './faults.ts';
import type { Process } from './process.ts';
import { drawLinkedScenario } from './scenario.ts';
import { hasQuorum, hearsWell, leaderOf, votersOf } from './truth.ts';
import { World } from './world.ts';
import type { Group } from './world.ts';

const SETTLED_MS: Ms = 10_000;
/** They are asked at the same moment, and one of them is carried out. */
const QUESTIONS = 4;
const STEP_MS: Ms = 100;
/** For an election, also one that is repeated. */
const ELECTED_MS: Ms = 8000;

/** What became of one cluster when the nodes of a question stopped. */
export interface Stop extends Pick<ClusterAnswer, 'answer'> {
  /** The voters that were left could agree, here and in all groups that it needs. */
  readonly isSafe: boolean;
  /** A majority of them followed a leader afterwards, or the stop wasn't carried out. */
  readonly isLed: boolean;
  /** The question ended no process of a group that is unsafe, so it isn't to blame. */
  readonly isUnaffected: boolean;
  /** Nothing had changed for ten seconds, it had a leader, and the monitor could read all running members. */
  readonly isSettled: boolean;
  readonly text: string;
}

/** Breaks a world, asks whether a node, host or zone may stop, and stops it whatever the answer is. @returns one list per question */
export const playStops = async (seed: number, rounds: number): Promise<Stop[][]> => {
  const random = new Random(seed);
  const scenario = drawLinkedScenario(random);
  const seats = addressedSeats(scenario);
  using world = new World(scenario, new Random(random.below(2 ** 32)), Date.UTC(2026, 0, 1));
  const { agenda } = world;
  const all = [...world.processes.values()];
  const monitor = random.pick(world.monitors);
  const wait = (ms: Ms): Promise<void> => agenda.runUntil(agenda.now + ms);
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

  /** A group and all that it needs. */
  const chainOf = (group: Group): Group[] => [
    group,
    ...world.groups.filter(({ id }) => scenario.dependencies?.get(group.id)?.includes(id)).flatMap(chainOf),
  ];
  /** Waits for readings for as long as one request does. There are no answers while the monitor is frozen. */
  const ask = async (questions: readonly ReturnType<typeof draw>[]) => {
    const state = monitor.state();
    if (state === null) return [];
    const confirm = createConfirmation(state, monitor.reread, monitor.ask);
    const settled = new Set(world.groups.filter(isSettled));
    const askedAt = agenda.now;
    const open = new Set(questions);
    const answered = [];
    for (;;) {
      for (const question of open) {
        const found = confirm(question.selection, question.maintained, askedAt, agenda.now);
        if (found.isPending === true && agenda.now - askedAt < CONFIRM_MS) continue;
        open.delete(question);
        answered.push({ question, judged: question.judge(found, settled, askedAt - disturbedAt) });
      }
      if (open.size === 0) return answered;
      await wait(STEP_MS);
    }
  };

  const draw = () => {
    const [kind, key] = random.pick([
      ['node', 'id'],
      ['node', 'id'],
      ['host', 'host'],
      ['zone', 'zone'],
    ] as const);
    const chosen = Array.from({ length: random.chance(0.2) ? 2 : 1 }, () => random.pick(seats));
    const names = chosen.map((seat) => seat[key] ?? seat.name);
    const places = chosen.map(({ id }) => world.processes.get(id)?.seat[key]);
    // Another caller has reserved it, and stops it at the same moment.
    const maintained = new Set(random.chance(0.2) ? [random.pick(all).seat.id] : []);
    const isChosen = ({ seat }: Process): boolean => places.includes(seat[key]);
    const stops = (each: Process): boolean => isChosen(each) || maintained.has(each.seat.id);
    const isSafe = ({ members }: Group): boolean =>
      hasQuorum(world, votersOf(members), (each) => isRunning(each) && !stops(each));
    const loses = ({ members }: Group): boolean =>
      members.some((each) => isChosen(each) && each.life !== 'gone');
    // The truth decides which groups are concerned, so that one that the answer overlooks is judged too.
    const judge = (given: StopAnswer, settled: ReadonlySet<Group>, faultMs: Ms) =>
      world.groups.flatMap((group) => {
        const chain = chainOf(group);
        if (!chain.some(({ members }) => members.some(isChosen))) return [];
        const objection = given.clusters.find(
          ({ id, answer }) => answer !== 'yes' && chain.some((each) => each.id === id),
        );
        // Nothing is confirmed while another cluster objects, so that isn't a yes that anybody could act on.
        if (objection === undefined && given.answer !== 'yes' && given.isPending !== true) return [];
        const text = `seed ${seed}, ${agenda.now} ms, ${chain.map(({ id, members }) => `${id} of ${members.length}`).join(' needs ')} without ${[...names, ...maintained].join(' ')}: ${objection?.reason.code} ${JSON.stringify(objection?.notCounted)}; ${lastFault} ${faultMs} ms before; ${faults.map((fault) => fault.text).join('; ')}`;
        return {
          chain,
          answer: objection?.answer ?? 'yes',
          text,
          isSafe: chain.every(isSafe),
          isUnaffected: !chain.some((each) => loses(each) && !chainOf(each).every(isSafe)),
          isSettled: chain.every((each) => settled.has(each)),
        };
      });
    const selection: NodeSelection = { node: [], host: [], rack: [], zone: [], [kind]: names };
    return { selection, maintained, stops, judge };
  };

  const round = async (): Promise<Stop[][]> => {
    await wait(1500 + random.below(2000));
    monitor.maintain([]);
    if (random.chance(0.7)) disturb();
    await wait(random.chance(0.4) ? SETTLED_MS : random.below(4000));
    const executed = draw();
    const answered = await ask([executed, ...Array.from({ length: QUESTIONS - 1 }, draw)]);
    const asked = answered.find(({ question }) => question === executed)?.judged;
    if (asked === undefined) return [];
    const stopped = all.filter((each) => executed.stops(each) && each.life !== 'gone');
    // As `maintenance run` does. Otherwise these stops, several in a minute, would be a crash loop.
    monitor.maintain(stopped.map(({ seat }) => seat.id));
    for (const each of stopped) each.end();
    const led = new Set<Group>();
    const end = agenda.now + ELECTED_MS;
    await wait(1000);
    do {
      for (const group of world.groups) if (leaderOf(world, votersOf(group.members)) !== null) led.add(group);
      await wait(STEP_MS);
    } while (agenda.now < end && asked.some((each) => each.isSafe && !led.isSupersetOf(new Set(each.chain))));
    for (const each of stopped) each.start();
    return answered.map(({ judged }) =>
      judged.map(({ chain, ...stop }) => ({
        ...stop,
        isLed: judged !== asked || led.isSupersetOf(new Set(chain)),
      })),
    );
  };
  await wait(6000);
  return (await Array.fromAsync({ length: rounds }, round)).flat().filter((stops) => stops.length > 0);
};

/** Sorts the stops into those that the answers are judged by. */
export const judgeStops = (stops: readonly Stop[]) => {
  const allowed = stops.filter(({ answer }) => answer === 'yes');
  const settled = stops.filter(({ isSafe, isLed, isSettled }) => isSafe && isLed && isSettled);
  return {
    allowed,
    wrong: allowed.filter(({ isSafe, isUnaffected }) => !isSafe && !isUnaffected),
    leaderless: allowed.filter(({ isSafe, isLed }) => isSafe && !isLed),
    settled,
    refused: settled.filter(({ answer }) => answer !== 'yes'),
  };
};
