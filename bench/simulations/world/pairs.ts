import { Random } from '#bench/harness/random.ts';
import type { Account } from '#lib/diagnosis/explain/account.ts';
import { explain } from '#lib/diagnosis/explain/explain.ts';
import { disagreements, surfacesOf } from '#lib/embeds/testdata/surfaces.ts';
import { renderText } from '#lib/messages/render.ts';
import type { Ms } from '#lib/model/time.ts';

import { HARMFUL, IRRELEVANT } from './pair-faults.ts';
import type { PairFault } from './pair-faults.ts';
import type { Process } from './process.ts';
import { hasQuorum, isSeen, marginWith } from './truth.ts';
import { World } from './world.ts';

const EPOCH = Date.UTC(2026, 0, 1);
const GROUP = 'g';
const MONITOR = 'monitor';
const WARM_UP_MS: Ms = 8000;
/** Long enough for a silent member to be down, and for the diagnosis to be confirmed. */
const SETTLED_MS: Ms = 18_000;

/** What the simulator does to repair something. */
interface Repair {
  /** They come back connected: nothing shows Quorate on which side of a partition a silent member is. */
  readonly members?: readonly string[];
  readonly isMended?: (a: string, b: string) => boolean;
}

/** How well the group would be after a repair; more is better. With a member to spare, each fault that is gone counts. */
const healthAfter = (
  world: World,
  members: readonly Process[],
  { members: back = [], isMended }: Repair,
): number => {
  const lives = ({ life, seat }: Process): boolean => life === 'running' || back.includes(seat.id);
  const isLinked = (a: string, b: string): boolean =>
    !world.network.isCut(a, b) || back.includes(a) || back.includes(b) || isMended?.(a, b) === true;
  const living = members.filter(lives).map(({ seat }) => seat.id);
  const reached = living.map((a) => living.filter((b) => isLinked(a, b)).length);
  const margin = marginWith(members, lives, isLinked);
  if (margin < 0) return Math.max(0, ...reached) - members.length;
  return margin === 0 ? 0 : margin + reached.reduce((sum, each) => sum + each, 0);
};

/** The repair that a named cause asks for. It is empty if that fault doesn't exist. */
const repairOf = (world: World, { kind, subjects }: Account): Repair => {
  const where = (has: (member: Process) => boolean): Repair => ({
    members: subjects.filter((id) => [world.processes.get(id) ?? []].flat().some(has)),
  });
  const isUnreachable = (member: Process): boolean =>
    member.life !== 'running' || !isSeen(world, MONITOR, member);
  if (kind === 'links') return { isMended: () => true };
  if (kind === 'partition' || kind === 'one-way')
    return { ...where(isUnreachable), isMended: (a, b) => subjects.includes(a) && subjects.includes(b) };
  if (kind === 'limit-reached') return where(({ isDiskFull }) => isDiskFull);
  if (kind === 'process-gone') return where(({ life }) => life === 'gone');
  if (kind === 'frozen') return where(({ life }) => life === 'frozen');
  return ['unreachable', 'silent', 'host-gone', 'cut-off', 'zone-outage'].includes(kind)
    ? where(isUnreachable)
    : {};
};

export interface PairOutcome {
  readonly seed: number;
  readonly faults: readonly string[];
  readonly said: string;
  readonly causes: number;
  readonly mistakes: readonly string[];
}

/** Causes two faults in one group, the second of which may be irrelevant or come first, and judges their explanation. */
export const playPair = async (seed: number): Promise<PairOutcome> => {
  const random = new Random(seed);
  const group = { id: GROUP, protocol: random.pick(['raft', 'paxos'] as const) };
  const seats = Array.from({ length: random.pick([3, 3, 4, 5, 5, 5, 7]) }, (_, i) => ({
    id: `g-${i + 1}`,
    host: `h${i + 1}`,
    zone: 'abc'.charAt(i % 3),
    group,
  }));
  using world = new World({ seats, monitors: [MONITOR] }, new Random(random.below(2 ** 32)), EPOCH);
  const { agenda, network } = world;
  const members = [...world.processes.values()];
  const faults: PairFault[] = [];
  const pair = random.shuffled([
    random.pick(HARMFUL),
    random.pick(random.chance(0.4) ? IRRELEVANT : HARMFUL),
  ]);
  await agenda.runUntil(WARM_UP_MS);
  for (const [i, begin] of pair.entries()) {
    faults.push(begin(world, members, random));
    for (const monitor of world.monitors) monitor.reach(faults.flatMap(({ limit }) => limit ?? []));
    await agenda.runUntil(agenda.now + (i === 0 ? random.pick([0, 3000, SETTLED_MS]) : SETTLED_MS));
  }

  const projection = world.monitors[0]?.projection();
  const cluster = projection?.clusters.get(GROUP);
  if (projection == null || cluster === undefined) throw new Error(`seed ${seed} has no verdict`);
  const { causes, cause, next } = explain(cluster, (id) => projection.nodes.get(id));
  const step = next === null ? '' : renderText(next, 'en');
  const health = healthAfter(world, members, {});
  const mistakes: string[] = [];

  for (const each of causes) {
    // That Quorate can't reach a member is what is wrong with a cluster that has one to spare.
    const isOfPath = health > 0 && each.subjects.every((id) => network.isCut(MONITOR, id));
    if (!isOfPath && healthAfter(world, members, repairOf(world, each)) <= health)
      mistakes.push(`repairing ${each.kind} of ${each.subjects.join()} wouldn't help`);
  }
  if (causes.length === 0 && cluster.level !== 'healthy') mistakes.push('no cause is named');
  const repairs = causes.map((each) => repairOf(world, each));
  for (const { text, stops = [], cuts: [left, right] = [[], []] } of faults) {
    const isAcross = (a: string, b: string): boolean =>
      (left.includes(a) && right.includes(b)) || (left.includes(b) && right.includes(a));
    const own = { members: stops.map(({ seat }) => seat.id), isMended: isAcross };
    const isNamed = repairs.some(({ members: back = [], isMended }) =>
      stops.length > 0
        ? back.some((id) => own.members.includes(id))
        : isMended !== undefined || (back.length > 0 && cluster.brokenLinks.length === 0),
    );
    if (health < 0 && healthAfter(world, members, own) >= 0 && !isNamed)
      mistakes.push(`it would be enough to undo "${text}"`);
  }

  const restarted = /^Next: (?:restart|stop) /.test(step) ? String(next?.params.nodes).split(', ') : [];
  const hadQuorum = hasQuorum(world, members);
  for (const id of restarted) {
    const member = world.processes.get(id);
    if (member?.isDiskFull === true) mistakes.push(`${id} would be restarted into its full disk`);
    member?.end();
  }
  if (hadQuorum && !hasQuorum(world, members)) mistakes.push('the step costs the quorum');
  const differences = disagreements(surfacesOf(projection, GROUP, EPOCH + agenda.now));
  if (Object.keys(differences).length > 0) mistakes.push(`surfaces disagree: ${JSON.stringify(differences)}`);

  const said = [cluster.sentence, ...cause].map((text) => renderText(text, 'en')).join(' ');
  return {
    seed,
    faults: faults.map(({ text }) => text),
    said: `${said} ${step}`,
    causes: causes.length,
    mistakes,
  };
};

export const pairText = ({ seed, faults, said, mistakes }: PairOutcome): string =>
  [`seed ${seed}: ${faults.join(', then ')}`, said, ...mistakes].join('\n  ');
