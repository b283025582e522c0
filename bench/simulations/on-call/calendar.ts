import { Random } from '#bench/harness/random.ts';
import type { Ms } from '#lib/model/time.ts';

import { DAY, HOUR, MINUTE } from '../forecasts/disks.ts';
import { BRANCH, CHECKS, CLUSTERS, PATHS, SERVICES, SITES } from './company.ts';
import type { Target } from './company.ts';

/**
 * What happens to requests. A `dead` process refuses them, a `frozen` one accepts them and responds when it resumes, and
 * a `cut` path drops all packets, which TCP sends again. A request that is `lost` never gets a response, and a `slow`
 * one after `SLOW_MS`. A number is the status of the response.
 */
export type Effect = 'dead' | 'frozen' | 'cut' | 'lost' | 'slow' | 502 | 503;

export const SLOW_MS: Ms = 3000;

export interface Fault {
  readonly address: string;
  readonly effect: Effect;
  /** From the start of its episode. */
  readonly afterMs: Ms;
  readonly lengthMs: Ms;
}

export interface Episode {
  readonly kind: string;
  readonly at: Ms;
  /** For how long clients suffer from `at` on; 0: it is harmless. */
  readonly outageMs: Ms;
  /** The checks or the cluster that it concerns. */
  readonly subjects: readonly string[];
  readonly faults: readonly Fault[];
}

export const endOf = ({ at, faults }: Episode): Ms =>
  at + Math.max(...faults.map(({ afterMs, lengthMs }) => afterMs + lengthMs));

/** For so long around an outage, nothing else happens to its subjects, so that messages about them belong to it. */
export const APART_MS: Ms = 10 * MINUTE;
const DEPLOYS_A_DAY = 10;
const FLAKES_A_DAY = 5;
const OUTAGE_SECONDS = [30, 30, 45, 60, 90, 120, 180, 300, 480, 600, 1200, 3600];

type Plot = Omit<Episode, 'at'>;

const between = (random: Random, least: Ms, most: Ms): Ms => least + random.below(most - least + 1);

/** All checks at the targets' addresses are concerned. */
const hitting = (kind: string, targets: readonly Target[], effect: Effect, lengthMs: Ms): Plot => {
  const addresses = new Set(targets.map(({ address }) => address));
  return {
    kind,
    outageMs: 0,
    subjects: CHECKS.filter(({ address }) => addresses.has(address)).map(({ name }) => name),
    faults: [...addresses].map((address) => ({ address, effect, afterMs: 0, lengthMs })),
  };
};

const deploy = (random: Random): Plot =>
  hitting(
    'deploy',
    [random.pick(CHECKS)],
    random.pick(['dead', 502] as const),
    between(random, 2000, 15_000),
  );

const flake = (random: Random): Plot =>
  random.pick([
    hitting('lost request', [random.pick(BRANCH)], 'lost', 1000),
    hitting('slow request', [random.pick(BRANCH)], 'slow', 1000),
    hitting('burst of lost packets', BRANCH, 'cut', between(random, 1000, 5000)),
  ]);

const rollingRestart = (random: Random, { name, members }: (typeof CLUSTERS)[number]): Plot => {
  let next = 0;
  const faults = random.shuffled(members).map(({ address }): Fault => {
    const [afterMs, lengthMs] = [next, between(random, 10_000, 30_000)];
    next += lengthMs + between(random, 5000, 20_000);
    return { address, effect: 'dead', afterMs, lengthMs };
  });
  return { kind: 'rolling restart', outageMs: 0, subjects: [name], faults };
};

const ofChecks =
  (kind: string, choose: (random: Random) => readonly Target[], effect: Effect) =>
  (random: Random, outageMs: Ms): Plot => ({ ...hitting(kind, choose(random), effect, outageMs), outageMs });

/** @param leadMs how long the cluster has worked without the members that failed before the decisive one */
const ofQuorum =
  (kind: string, effect: Effect, leadMs: Ms) =>
  (random: Random, outageMs: Ms): Plot => {
    const { name, members } = random.pick(CLUSTERS);
    const failing = random.shuffled(members).slice(0, Math.ceil(members.length / 2));
    const faults = failing.map(({ address }, i): Fault => {
      const afterMs = i === 0 ? 0 : -leadMs;
      return { address, effect, afterMs, lengthMs: outageMs - afterMs + i * 10_000 };
    });
    return { kind, outageMs, subjects: [name], faults };
  };

const one = (targets: readonly Target[]) => (random: Random) => [random.pick(targets)];

const OUTAGES = [
  ofChecks('dead service', one(SERVICES), 'dead'),
  ofChecks('dead public site', one(SITES), 'dead'),
  ofChecks('service with 503', one(SERVICES), 503),
  ofChecks('public site with 503', one(SITES), 503),
  ofChecks('frozen service', one(SERVICES), 'frozen'),
  ofChecks('frozen public site', one(SITES), 'frozen'),
  ofChecks('lost host', one(SERVICES), 'cut'),
  ofChecks('dead server with six checks', () => PATHS, 'dead'),
  ofChecks('link down', () => BRANCH, 'cut'),
  ofQuorum('quorum killed at once', 'dead', 0),
  ofQuorum('quorum lost after a warning', 'dead', 3 * MINUTE),
  ofQuorum('quorum frozen', 'frozen', 0),
];

export const startOf = ({ at, faults }: Episode): Ms =>
  at + Math.min(...faults.map(({ afterMs }) => afterMs));

/** How long two episodes must stay apart; null: they may overlap. */
const distanceOf = (a: Episode, b: Episode): Ms | null => {
  if (!a.subjects.some((subject) => b.subjects.includes(subject))) return null;
  // Two deploys of one service at once would be a longer outage.
  return a.outageMs + b.outageMs > 0 ? APART_MS : MINUTE;
};

/** Draws the episodes of some days, in their order. Thirty days have all twelve outages, each with a random length. */
export const drawCalendar = (days: number, seed: number): Episode[] => {
  const random = new Random(seed);
  const episodes: Episode[] = [];
  const place = (plot: Plot, drawTime: () => Ms): void => {
    const episode = { ...plot, at: drawTime() };
    const collides = (other: Episode): boolean =>
      Math.max(startOf(episode) - endOf(other), startOf(other) - endOf(episode)) <
      (distanceOf(episode, other) ?? -Infinity);
    if (episodes.some(collides)) place(plot, drawTime);
    else episodes.push(episode);
  };
  const atWork = (day: number) => () => day * DAY + between(random, 9 * HOUR, 18 * HOUR);

  const [kinds, seconds] = [random.shuffled(OUTAGES), random.shuffled(OUTAGE_SECONDS)];
  for (let i = 0; i < Math.ceil((days * OUTAGES.length) / 30); i += 1) {
    const plot = kinds[i % kinds.length]?.(random, 1000 * (seconds[i % seconds.length] ?? 0));
    if (plot !== undefined) place(plot, () => random.below(days * DAY));
  }
  for (let day = 0; day < days; day += 1) {
    for (let i = 0; i < DEPLOYS_A_DAY; i += 1) place(deploy(random), atWork(day));
    for (let i = 0; i < FLAKES_A_DAY; i += 1) place(flake(random), () => day * DAY + random.below(DAY));
    const cluster = CLUSTERS[day % 7];
    if (cluster !== undefined) place(rollingRestart(random, cluster), atWork(day));
  }
  return episodes.sort((a, b) => startOf(a) - startOf(b));
};

/** Calm time before the first episode, in which Quorate learns how its targets respond. */
const WARM_UP_MS: Ms = 2 * MINUTE;
const CALM_MS: Ms = 10_000;
/** Cutting puts no three deploys of a service within this time, or it would turn the deploys of a week into a crash loop. */
const THREE_DEPLOYS_MS: Ms = 11 * MINUTE;

/**
 * Cuts the calm time between episodes down to 10 to 20 s. Their lengths, order and overlaps stay, and so does the distance
 * that episodes of one subject need. Quorate's clock never jumps: it sees a month's trouble in some hours.
 */
export const withoutCalm = (calendar: readonly Episode[]): Episode[] => {
  const played: Episode[] = [];
  let [cutMs, busyUntil] = [0, -Infinity];
  for (const episode of calendar) {
    const start = startOf(episode);
    const lastButOne = played
      .filter(({ kind, subjects }) => kind === 'deploy' && subjects[0] === episode.subjects[0])
      .at(-2);
    // The remainder keeps each episode's random place between two checks.
    const earliest = Math.max(
      WARM_UP_MS,
      busyUntil + CALM_MS,
      episode.kind === 'deploy' && lastButOne !== undefined ? endOf(lastButOne) + THREE_DEPLOYS_MS : 0,
      ...played.map((other) => endOf(other) + (distanceOf(episode, other) ?? -Infinity)),
    );
    const spareMs = start - cutMs - earliest;
    if (spareMs > 0 || played.length === 0) cutMs += Math.floor(spareMs / 10_000) * 10_000;
    const moved = { ...episode, at: episode.at - cutMs };
    played.push(moved);
    busyUntil = Math.max(busyUntil, endOf(moved));
  }
  return played;
};
