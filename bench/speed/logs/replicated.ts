import { Random } from '#bench/harness/random.ts';
import type { Process } from '#bench/simulations/world/process.ts';
import { World } from '#bench/simulations/world/world.ts';
import { parseRecord } from '#demo/raft/messages.ts';
import type { Truncation } from '#lib/consensus/view/log/truncation.ts';
import { sameTerm } from '#lib/model/clusters/term.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * Seeded faults of the sample cluster's Raft in simulated time, watched by the real monitor. The truth comes from the
 * members' journals and state machines, never from their responses.
 */

const EPOCH = Date.UTC(2026, 0, 1);
const GROUP = 'kv';
const WARM_UP_MS = 5000;
const SETTLE_MS = 4000;
const SAMPLE_MS = 10;
const BUSY_WRITE_MS = 50;

const statusOf = (world: World, { machine }: Process) => machine?.status(world.agenda.now) ?? {};

/** A group that has elected a leader, and the means to disturb it. */
const startGroup = (random: Random) => {
  const seats = Array.from({ length: random.pick([3, 5, 5, 7]) }, (_, i) => ({
    id: `${GROUP}-${i + 1}`,
    host: `host-${i + 1}`,
    zone: 'a',
    group: { id: GROUP, protocol: 'raft' } as const,
  }));
  const world = new World({ seats, monitors: ['monitor'] }, new Random(random.below(2 ** 32)), EPOCH);
  const members = [...world.processes.values()];
  const leaders = (): Process[] =>
    members
      .filter((member) => statusOf(world, member).state === 'leader')
      .toSorted((a, b) => Number(statusOf(world, b).term) - Number(statusOf(world, a).term));
  const wait = (ms: Ms): Promise<void> => world.agenda.runUntil(world.agenda.now + ms);
  return {
    [Symbol.dispose]: () => world[Symbol.dispose](),
    world,
    members,
    leaders,
    wait,
    /** Waits until there is a leader. */
    leader: async (): Promise<Process> => {
      for (; ; await wait(SAMPLE_MS)) {
        const [newest] = leaders();
        if (newest !== undefined) return newest;
      }
    },
    /** Cuts some members off from the others, but not from the monitor. @returns a function that ends this */
    cutOff: (part: readonly Process[]): (() => void) => {
      const ends = members
        .filter((member) => !part.includes(member))
        .flatMap((other) =>
          part.flatMap(({ seat: { id } }) => [
            world.network.trouble(id, other.seat.id, { isCut: true }),
            world.network.trouble(other.seat.id, id, { isCut: true }),
          ]),
        );
      return () => {
        for (const end of ends) end();
      };
    },
    /** Whether the monitor reports two members that claim to lead in the same term. */
    isTwoReported: (): boolean => {
      const claims = world.monitors[0]?.projection()?.clusters.get(GROUP)?.leader?.claims ?? [];
      return claims.some((a) => claims.some((b) => a !== b && sameTerm(a.term, b.term)));
    },
  };
};
type Group = ReturnType<typeof startGroup>;

/** Cuts off the leader, alone or with a minority, while it keeps accepting writes. */
const strandLeader = async (group: Group, random: Random, others = 0) => {
  const leader = await group.leader();
  const followers = random.shuffled(group.members.filter((member) => member !== leader));
  const heal = group.cutOff([leader, ...followers.slice(0, others)]);
  for (let writes = 1 + random.below(30); writes > 0; writes -= 1) leader.write();
  return { leader, heal };
};

const minorityOf = ({ members }: Group): number => Math.floor(members.length / 2);

/** Faults after which members may have to discard entries. Each ends with all members running and connected. */
export const FAULTS = {
  'a leader is cut off for 5–9 s': async (group, random) => {
    const { heal } = await strandLeader(group, random, random.below(minorityOf(group)));
    await group.wait(5000 + random.below(4000));
    heal();
  },
  'two leaders in a row are cut off': async (group, random) => {
    const first = await strandLeader(group, random);
    await group.wait(3000 + random.below(2000));
    const second = await strandLeader(group, random);
    for (const { heal } of [first, second]) {
      await group.wait(3000 + random.below(2000));
      heal();
    }
  },
  'a leader is cut off for 1–3 s': async (group, random) => {
    const { heal } = await strandLeader(group, random, random.below(minorityOf(group)));
    await group.wait(1000 + random.below(2000));
    heal();
  },
  'a leader crashes and restarts': async (group, random) => {
    const { leader, heal } = await strandLeader(group, random);
    await group.wait(random.below(1000));
    leader.end();
    heal();
    await group.wait(4000 + random.below(3000));
    leader.start();
  },
  'a follower only falls behind': async (group, random) => {
    const leader = await group.leader();
    const heal = group.cutOff([random.pick(group.members.filter((member) => member !== leader))]);
    await group.wait(2000);
    leader.end();
    leader.start();
    await group.wait(3000 + random.below(3000));
    heal();
  },
} as const satisfies Record<string, (group: Group, random: Random) => Promise<void>>;

/** The terms of a member's entries from a time on. */
interface Version {
  readonly at: Ms;
  readonly terms: readonly number[];
  /** Whether entries of the previous version were discarded. */
  readonly isTruncated: boolean;
}

/** Follows a member's journal. The simulations are too short for snapshots. */
const followLog = ({ agenda }: World, { journal }: Process): readonly Version[] => {
  const versions: Version[] = [];
  let read = 0;
  agenda.every(1, () => {
    for (; read < journal.length; read += 1) {
      const record = parseRecord(journal[read] ?? null);
      if (record.t !== 'append') continue;
      const before = versions.at(-1)?.terms ?? [];
      const terms = [...before.slice(0, record.from - 1), ...record.entries.map(({ term }) => term)];
      versions.push({ at: agenda.now, terms, isTruncated: record.from <= before.length });
    }
  });
  return versions;
};

interface Prediction extends Truncation {
  readonly node: string;
  readonly lastIndex: number;
  /** When the member's response arrived. */
  readonly observedAt: Ms;
  readonly shownFrom: Ms;
  shownUntil: Ms;
}

const followPredictions = ({ agenda, monitors }: World): ReadonlyMap<string, Prediction> => {
  const predictions = new Map<string, Prediction>();
  agenda.every(SAMPLE_MS, () => {
    const { now } = agenda;
    for (const { node, truncation, lastIndex, observedAt } of monitors[0]?.members(GROUP) ?? []) {
      if (truncation === null || observedAt === null) continue;
      const made = { ...truncation, node, lastIndex: Number(lastIndex), observedAt: observedAt - EPOCH };
      const key = JSON.stringify(made);
      predictions.set(key, { shownFrom: now, ...made, ...predictions.get(key), shownUntil: now });
    }
  });
  return predictions;
};

export interface TruncationOutcome {
  /** How often a member discarded entries. */
  readonly truncations: number;
  /** How many of these were shown before. */
  readonly predicted: number;
  readonly predictions: number;
  readonly exactPredictions: number;
  /** Predictions of more entries than the member discarded in the end, or of an exact number that was another one. */
  readonly falsePredictions: number;
  /** The longest that a prediction was still shown after the entries were gone. */
  readonly lingeredMs: Ms;
  /** Whether two leaders were reported in one term, which these faults never cause. */
  readonly isTwoReported: boolean;
}

/** Compares the predictions about one member with the history of its log. */
const judgeMember = (versions: readonly Version[], predictions: readonly Prediction[]) => {
  const final = versions.at(-1)?.terms ?? [];
  const truncatedAt = versions.filter(({ isTruncated }) => isTruncated).map(({ at }) => at);
  const judged = predictions.map((prediction) => {
    const { observedAt, lastIndex, entries, isExact } = prediction;
    const reported = versions.findLast(({ at, terms }) => at <= observedAt && terms.length === lastIndex);
    const discarded = reported?.terms.filter((term, i) => term !== final[i]).length ?? 0;
    const dueAt = truncatedAt.find((at) => at > (reported?.at ?? Infinity));
    return { ...prediction, dueAt, isTrue: isExact ? entries === discarded : entries <= discarded };
  });
  return {
    truncations: truncatedAt.length,
    predicted: truncatedAt.filter((at) =>
      judged.some(({ isTrue, dueAt, shownFrom }) => isTrue && dueAt === at && shownFrom < at),
    ).length,
    falsePredictions: judged.filter(({ isTrue }) => !isTrue).length,
    lingeredMs: Math.max(0, ...judged.map(({ shownUntil, dueAt }) => shownUntil - (dueAt ?? shownUntil))),
  };
};

/**
 * Simulates a fault, and compares what the monitor predicted with what members discarded.
 * @param unreported the fields that members leave out of their status
 */
export const playTruncation = async (
  seed: number,
  fault: (group: Group, random: Random) => Promise<void>,
  unreported: readonly string[] = [],
): Promise<TruncationOutcome> => {
  const random = new Random(seed);
  using group = startGroup(random);
  const { world, members } = group;
  for (const member of members) member.unreported = unreported;
  if (random.chance(0.5))
    world.agenda.every(BUSY_WRITE_MS, () => {
      for (const member of members) member.write();
    });
  const logs = members.map((member) => ({ node: member.seat.id, versions: followLog(world, member) }));
  const shown = followPredictions(world);
  let isTwoReported = false;
  world.agenda.every(SAMPLE_MS, () => (isTwoReported ||= group.isTwoReported()));
  await group.wait(WARM_UP_MS + random.below(500));
  await fault(group, random);
  await group.wait(SETTLE_MS);
  await group.leader();
  await group.wait(1000);
  const predictions = [...shown.values()];
  const judged = logs.map(({ node, versions }) =>
    judgeMember(
      versions,
      predictions.filter((each) => each.node === node),
    ),
  );
  const sum = (name: keyof (typeof judged)[number]): number =>
    judged.reduce((total, each) => total + each[name], 0);
  return {
    truncations: sum('truncations'),
    predicted: sum('predicted'),
    predictions: predictions.length,
    exactPredictions: predictions.filter(({ isExact }) => isExact).length,
    falsePredictions: sum('falsePredictions'),
    lingeredMs: Math.max(...judged.map(({ lingeredMs }) => lingeredMs)),
    isTwoReported,
  };
};

/**
 * Restarts a minority with only itself as voters, as a botched recovery does, and makes the others hold an election.
 * @returns how long two members led in the same term until the monitor reported both: infinite if it never did, and null
 * if their terms differed
 */
export const playTwoLeaders = async (seed: number): Promise<Ms | null> => {
  const random = new Random(seed);
  using group = startGroup(random);
  const { world } = group;
  await group.wait(WARM_UP_MS + random.below(500));
  const leader = await group.leader();
  const strays = random
    .shuffled(group.members.filter((member) => member !== leader))
    .slice(0, 1 + random.below(minorityOf(group)));
  world.agenda.after(random.below(4000), () => {
    for (const stray of strays) {
      stray.end();
      stray.voters = strays.map(({ seat }) => seat.id);
      stray.start();
    }
  });
  world.agenda.after(3000, group.cutOff([leader]));
  let since: Ms | null = null;
  for (const end = world.agenda.now + 15_000; world.agenda.now < end; await group.wait(SAMPLE_MS)) {
    const terms = group.leaders().map((member) => statusOf(world, member).term);
    // It may have begun right after the previous sample.
    if (new Set(terms).size < terms.length) since ??= world.agenda.now - SAMPLE_MS;
    if (since !== null && group.isTwoReported()) return world.agenda.now - since;
  }
  return since === null ? null : Infinity;
};
