import type { ClusterConfig } from './quorate.ts';

/** One member of a real cluster. It has an address of its own, so all members can use the same ports. */
export interface Member {
  readonly name: string;
  readonly address: string;
  /** For its data and configuration; empty at first. */
  readonly folder: string;
}

/** Whom a member says leads. */
export interface Said {
  /** The name of the leader; null: it knows none. Without leaders, any text by which members agree that they serve clients. */
  readonly leader: string | null;
  readonly term?: string;
}

/** How to start a real system, where its members are, and how to ask them who leads. */
export interface RealSystem {
  /** As in `lib/systems/registry.ts`. */
  readonly id: string;
  /** Files that it needs, and the Debian package of each. */
  readonly needs: Readonly<Record<string, string>>;
  /** Prints the version. */
  readonly version: readonly string[];
  /** Names of the members, as Quorate shows them. */
  readonly members: readonly string[];
  /**
   * Prepares a member's folder, and returns the programs that run on its host, in this order. Called again when the
   * member restarts with the same folder.
   */
  readonly programs: (
    member: Member,
    all: readonly Member[],
  ) => Promise<readonly (readonly string[])[]> | readonly (readonly string[])[];
  /** Joins the members to one cluster once their programs run, if they don't do so themselves. */
  readonly join?: (all: readonly Member[]) => Promise<void>;
  /** The cluster in Quorate's configuration. */
  readonly cluster: (all: readonly Member[]) => Omit<ClusterConfig, 'name' | 'system'>;
  /** Asks a member who leads, but not as Quorate does. Throws if it doesn't answer. */
  readonly ask: (member: Member, all: readonly Member[], signal: AbortSignal) => Promise<Said>;
  /** The leader by what the members said, as far as they answered. By default, a majority must name it. */
  readonly leaderOf?: (said: ReadonlyMap<string, Said>) => string | null;
  /** The terms in which a member became the leader, by its own log. */
  readonly termsWon?: (member: Member) => number[];
  /** All members are equal. */
  readonly isLeaderless?: true;
  /** How much later than Quorate its members may name a new leader; absent: about as soon. */
  readonly aheadMs?: number;
  /** A member that was frozen takes itself for the leader for minutes, unless an operator restarts it. */
  readonly restartsFrozen?: true;
  /** How many faults the full proof injects. */
  readonly faults?: number;
}
