import { once } from 'node:events';
import { connect } from 'node:net';

import type { Operator } from '#bench/harness/cluster/operator.ts';
import type { Secrets } from '#bench/harness/cluster/secrets.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';

/** A member by its role before the fault. Where clients write to any member, `leader` is just the first. */
export type Role = 'leader' | 'follower' | 'other';

/** A healthy cluster to which a client writes. */
export interface Scene extends Readonly<Record<Role, Member>> {
  readonly all: readonly Member[];
  readonly operator: Operator;
  readonly secrets: Secrets;
}

/** What a client sees during a fault, and what Quorate should say. */
export interface Expected {
  /** `fail` needs a verdict that says so and a critical alert. `succeed` forbids that verdict. None allows `healthy`. */
  readonly writes: 'succeed' | 'fail' | 'vary';
  /** The verdict or an alert must name this member. */
  readonly suspect?: Role;
  /** A backup or a usual setup looks the same, so the verdict may stay `healthy`. */
  readonly isRoutine?: true;
  /** The pessimistic margin. */
  readonly margin?: number;
  /** The host of this member must get no yes from ok-to-stop. */
  readonly needed?: Role;
}

/** A fault from a public report. */
export interface Case extends Expected {
  readonly name: string;
  /** The address of the report. */
  readonly source: string;
  /** The true cause as the report establishes it, in one plain sentence. */
  readonly cause?: string;
  /** Changes the healthy cluster before Quorate starts. */
  readonly prepare?: (scene: Scene) => Promise<unknown>;
  /** Causes the fault. A function that it returns is called at the end. */
  readonly inject: (scene: Scene) => unknown;
}

/** What each file in `cases` exports. */
export interface Cases {
  readonly secured: Secured;
  readonly cases: readonly Case[];
}

/** Restarts all members with more arguments, and waits until they take connections. */
export const restartWith = async ({ all, operator }: Scene, ...args: string[]): Promise<void> => {
  const { programs, clientPort } = operator.system;
  await Promise.all(all.map((member) => operator.hostOf(member).signal('SIGKILL')));
  for (const member of all)
    for (const command of await programs(member, all))
      operator.hostOf(member).start([...command, ...args], member.folder);
  for (const { name, address } of all) {
    const listens = async (): Promise<unknown> => {
      const socket = connect(clientPort, address);
      await once(socket, 'connect');
      return socket.destroy();
    };
    await eventually(`${name} listens`, listens, 120_000, 500);
  }
};

/** A fault that was chosen without knowing how Quorate looks for causes. Only what its incident says is of interest. */
export interface HeldOutCase
  extends Pick<Case, 'name' | 'source' | 'writes' | 'prepare' | 'inject'>, Required<Pick<Case, 'cause'>> {
  /** What a member logs if the fault is staged. Absent: nothing. */
  readonly logged?: RegExp;
}

/** What each file in `held-out` exports. */
export interface HeldOutCases {
  readonly secured: Secured;
  readonly cases: readonly HeldOutCase[];
}
