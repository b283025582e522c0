import type { Ms } from '#lib/model/time.ts';

import { Lately } from './lately.ts';
import type { Process } from './process.ts';
import { groupTruth, hearsWell, leaderOf, isInMajority, isIsolated, isSeen, votersOf } from './truth.ts';
import type { Span } from './truth.ts';
import type { Gap, Watcher } from './watcher.ts';
import type { Group, World } from './world.ts';

export interface NodeFacts {
  readonly alive: Lately<boolean>;
  readonly life: Lately<Process['life']>;
  readonly isClockRight: Lately<boolean>;
  /** Whether it exchanges messages with a majority of its group. */
  readonly isInMajority: Lately<boolean>;
  /** Whether a monitor with a working network can know that the node is alive. True for dead nodes. */
  readonly isSeen: Lately<boolean>;
  /** Whether the links between the node and the monitor are free of faults. True for dead nodes. */
  readonly isHeard: Lately<boolean>;
}

export interface GroupFacts {
  readonly members: readonly string[];
  readonly voters: Lately<readonly Process[]>;
  readonly margin: Lately<Span>;
  readonly leader: Lately<string | null>;
  readonly level: Lately<Span>;
  /** The broken links between the members. */
  readonly cuts: Lately<string>;
  /** Whether it is true for every member. */
  readonly isSeen: Lately<boolean>;
  readonly isHeard: Lately<boolean>;
}

const sameSpan = (a: Span, b: Span): boolean => a.least === b.least && a.most === b.most;

/** When the status of the node or group last changed. */
export const changedAt = (facts: NodeFacts | GroupFacts): Ms =>
  'alive' in facts
    ? facts.alive.since
    : Math.max(facts.margin.since, facts.leader.since, facts.level.since, facts.voters.since);

/** The smallest span that covers all spans. */
const hull = (spans: readonly Span[]): Span => ({
  least: Math.min(...spans.map(({ least }) => least)),
  most: Math.max(...spans.map(({ most }) => most)),
});

/** The truth, present and past, about everything in one monitor's view. */
export class Facts {
  readonly nodes = new Map<string, NodeFacts>();
  readonly groups = new Map<string, GroupFacts>();
  /** Whether the monitor has lost its own network. */
  readonly isIsolated = new Lately(false, 0);
  /** The monitor itself. */
  readonly self: NodeFacts = {
    alive: new Lately(true, 0),
    life: new Lately<Process['life']>('running', 0),
    isClockRight: new Lately(true, 0),
    isInMajority: new Lately(true, 0),
    isSeen: new Lately(true, 0),
    isHeard: new Lately(true, 0),
  };
  readonly #world: World;
  readonly #watcher: Watcher;
  readonly #monitor: string;
  /** Periods in which the monitor had no network. */
  #isolations: readonly Gap[] = [];
  #learnedAt: Ms = 0;

  constructor(world: World, watcher: Watcher) {
    this.#world = world;
    this.#watcher = watcher;
    this.#monitor = watcher.name;
  }

  /**
   * The time from which the monitor had observed for `ms` in total by `at`. Gaps don't count: during one, the
   * monitor keeps the last known status.
   */
  observedSince(ms: Ms, at: Ms): Ms {
    return [...this.#watcher.gaps, ...this.#isolations]
      .filter(({ from }) => from < at)
      .sort((a, b) => b.to - a.to)
      .reduce((since, { from, to }) => (to > since ? since - (Math.min(to, at) - from) : since), at - ms);
  }

  learn(): void {
    const { agenda, processes, groups } = this.#world;
    const { now } = agenda;
    const isLost = isIsolated(this.#world, this.#monitor);
    this.isIsolated.set(isLost, now);
    if (isLost)
      this.#isolations = [
        ...this.#isolations.filter(({ from }) => from !== this.isIsolated.since),
        { from: this.isIsolated.since, to: now },
      ];
    for (const [id, process] of processes) {
      const isAlive = process.life === 'running';
      const facts = this.nodes.get(id) ?? {
        alive: new Lately(isAlive, now),
        life: new Lately(process.life, now),
        isClockRight: new Lately(process.skewMs === 0, now),
        isInMajority: new Lately(isAlive, now),
        isSeen: new Lately(true, now),
        isHeard: new Lately(true, now),
      };
      // It may end and start again within one step.
      if (process.endedAt > this.#learnedAt) facts.alive.set(false, process.endedAt);
      facts.alive.set(isAlive, now);
      facts.life.set(process.life, now);
      facts.isClockRight.set(process.skewMs === 0, now);
      facts.isSeen.set(!isAlive || isLost || isSeen(this.#world, this.#monitor, process), now);
      facts.isHeard.set(!isAlive || hearsWell(this.#world, this.#monitor, id), now);
      this.nodes.set(id, facts);
    }
    for (const group of groups) this.#learnGroup(group, now);
    this.#learnedAt = now;
  }

  #learnGroup({ id, members }: Group, now: Ms): void {
    const voters = votersOf(members);
    for (const member of members)
      this.nodes.get(member.seat.id)?.isInMajority.set(isInMajority(this.#world, voters, member), now);
    const truth = groupTruth(this.#world, this.#monitor, voters);
    const ids = members.map(({ seat }) => seat.id);
    const facts = this.groups.get(id) ?? {
      members: ids,
      voters: new Lately(voters, now, (a, b) => a.length === b.length),
      margin: new Lately(truth.margin, now, sameSpan),
      leader: new Lately(truth.leader, now),
      level: new Lately(truth.level, now, sameSpan),
      cuts: new Lately('', now),
      isSeen: new Lately(true, now),
      isHeard: new Lately(true, now),
    };
    facts.voters.set(voters, now);
    facts.margin.set(truth.margin, now);
    // A member may win an election and fail within one step. The monitor may have seen it lead.
    const failed = leaderOf(this.#world, voters, () => true);
    if (failed !== null && this.nodes.get(failed)?.alive.since === now) facts.leader.set(failed, now);
    facts.leader.set(truth.leader, now);
    facts.level.set(truth.level, now);
    const { network } = this.#world;
    facts.cuts.set(
      ids.flatMap((a) => ids.filter((b) => network.isCut(a, b)).map((b) => `${a}>${b}`)).join(' '),
      now,
    );
    for (const aspect of ['isSeen', 'isHeard'] as const)
      facts[aspect].set(
        ids.every((member) => this.nodes.get(member)?.[aspect].value !== false),
        now,
      );
    this.groups.set(id, facts);
  }

  /**
   * The values that a monitor may report while it learns of the changes since `from` one by one. They range from
   * the truth with every member alive that was alive at some point since then, to the truth with only those alive
   * that were alive all the time. The same goes for members that were cut off from the majority.
   */
  lately({ voters, ...facts }: GroupFacts, aspect: 'margin' | 'level', from: Ms): Span {
    const was = (fact: 'alive' | 'isInMajority', wanted: boolean, { seat }: Process): boolean =>
      this.nodes.get(seat.id)?.[fact].valuesSince(from).includes(wanted) === true;
    /** Which links are broken is reported one by one, too: meanwhile, all may seem to work. */
    const ways = [
      { fact: 'alive', areLinked: false },
      { fact: 'isInMajority', areLinked: true },
      ...(facts.cuts.valuesSince(from).length > 1 ? [{ fact: 'alive', areLinked: true } as const] : []),
    ] as const;
    const between = voters
      .valuesSince(from)
      .flatMap((some) =>
        ways.flatMap(({ fact, areLinked }) => [
          this.#with(some, aspect, (process) => was(fact, true, process), areLinked),
          this.#with(some, aspect, (process) => !was(fact, false, process), areLinked),
        ]),
      );
    return hull([...facts[aspect].valuesSince(from), ...between]);
  }

  /** The same for a monitor that assumes members dead if it can't know that they are alive. */
  latelyOfSeen(group: GroupFacts, aspect: 'margin' | 'level', from: Ms): Span {
    const isSeen = ({ seat }: Process): boolean => {
      const node = this.nodes.get(seat.id);
      return node !== undefined && node.alive.value && !node.isSeen.valuesSince(from).includes(false);
    };
    return hull([this.lately(group, aspect, from), this.#with(group.voters.value, aspect, isSeen)]);
  }

  #with(
    members: readonly Process[],
    aspect: 'margin' | 'level',
    lives: (process: Process) => boolean,
    areLinked = false,
  ): Span {
    return groupTruth(this.#world, this.#monitor, members, lives, areLinked)[aspect];
  }
}
