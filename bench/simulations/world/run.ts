import { Random } from '#bench/harness/random.ts';
import { withEagerTwin } from '#lib/detection/testdata/eager-twin.ts';
import type { Ms } from '#lib/model/time.ts';

import { beginFault } from './faults.ts';
import type { Fault } from './faults.ts';
import { Judge } from './judge.ts';
import type { Delay, FalseClaim } from './judge.ts';
import { drawScenario } from './scenario.ts';
import { createTranscript } from './transcript.ts';
import { World } from './world.ts';

const EPOCH = Date.UTC(2026, 0, 1);
const WARM_UP_MS = 8000;
const END_MS = 50_000;
const JUDGE_MS = 100;
/** Clusters come to rest after 15 s without news, which is longer than the usual pauses. */
const CALMER = 3;

export interface Outcome {
  readonly seed: number;
  readonly groups: number;
  readonly faults: readonly string[];
  readonly falseClaims: readonly FalseClaim[];
  readonly delays: readonly Delay[];
  readonly counts: Judge['counts'];
  /** In a calm world: how many evaluations were skipped, and the first that would have changed something. */
  readonly skipped: { readonly count: number; readonly wrongly: string | null };
}

export interface PlayOptions {
  /** Gives each monitor an observer. */
  readonly isObserved?: boolean;
  /** Leaves more time between faults, and checks each evaluation that is skipped. */
  readonly isCalm?: boolean;
  /** When the simulation ends. Doesn't affect what happens before. */
  readonly endMs?: Ms;
  /** Receives the transcript: every fault, every change in what the monitors report, and every false claim. */
  readonly write?: (line: string) => void;
}

/** Time until the next fault or recovery. Usually long enough for the monitor to detect the previous one. */
const pauseMs = (random: Random): Ms =>
  random.chance(0.75) ? 12_000 + random.below(6000) : 300 + random.below(4000);

/** Records which fault affected which processes and monitors, and when. */
const createCauses = () => {
  const causes: { readonly at: Ms; readonly kind: string; readonly ids: readonly string[] }[] = [];
  return {
    note: (at: Ms, ids: readonly string[], kind: string): void => void causes.push({ at, ids, kind }),
    /** The last fault up to `at` that affected any of them. */
    of: (concerned: readonly string[], at: Ms): string =>
      causes.findLast((cause) => cause.at <= at && cause.ids.some((id) => concerned.includes(id)))?.kind ??
      'start',
  };
};

/** Simulates the world of a seed. The same seed gives the same world, faults and claims. */
export const play = async (
  seed: number,
  { endMs = END_MS, write, isObserved = false, isCalm = false }: PlayOptions = {},
): Promise<Outcome> => {
  const random = new Random(seed);
  const scenario = drawScenario(random);
  const stretch = isCalm ? CALMER : 1;
  const skipped = { count: 0, wrongly: null as string | null };
  const noteSkipped = (count: number, [difference]: readonly string[]): void => {
    skipped.count += count;
    if (difference !== undefined) skipped.wrongly ??= `at ${agenda.now / 1000} s ${difference}`;
  };
  using world: World = new World(
    scenario,
    new Random(random.below(2 ** 32)),
    EPOCH,
    isObserved ? new Random(seed + 2 ** 31) : undefined,
    isCalm ? (options) => withEagerTwin(options, noteSkipped) : undefined,
  );
  const { agenda } = world;
  const causes = createCauses();
  const judges = world.monitors.map(
    (monitor) => new Judge(world, monitor, (about, at) => causes.of([monitor.name, ...about], at)),
  );
  const say = (line: string): void => write?.(`${(agenda.now / 1000).toFixed(1).padStart(5)} s  ${line}`);
  const faults: string[] = [];
  let active: readonly Fault[] = [];

  const heal = (fault: Fault): void => {
    active = active.filter((each) => each !== fault);
    fault.heal?.();
    say(`HEALED ${fault.text}`);
    causes.note(agenda.now, fault.concerns, `${fault.kind} healed`);
  };
  const disturb = (): void => {
    const fault = active.length > 0 && random.chance(0.5) ? null : beginFault(world, random);
    if (fault === null) {
      if (active.length > 0) heal(random.pick(active));
    } else {
      faults.push(fault.kind);
      if (fault.heal !== null) active = [...active, fault];
      say(`FAULT ${fault.text}`);
      causes.note(agenda.now, fault.concerns, fault.kind);
    }
    agenda.after(stretch * pauseMs(random), disturb);
  };
  agenda.after(stretch * WARM_UP_MS, disturb);
  const transcribe = write === undefined ? () => undefined : createTranscript(judges, say);
  agenda.every(JUDGE_MS, () => {
    for (const judge of judges) judge.judge();
    transcribe();
  });
  for (const { id, host, group } of scenario.seats) say(`${id} on ${host}, ${group?.protocol ?? 'plain'}`);
  await agenda.runUntil(stretch * endMs);

  const counts = { right: 0, unsure: 0, late: 0, false: 0 };
  for (const judge of judges)
    for (const each of ['right', 'unsure', 'late', 'false'] as const) counts[each] += judge.counts[each];
  return {
    seed,
    groups: world.groups.length,
    faults,
    falseClaims: judges.flatMap((judge) => judge.falseClaims),
    delays: judges.flatMap((judge) => judge.delays),
    counts,
    skipped,
  };
};
