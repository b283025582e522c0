import { rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

import type { Operator } from '#bench/harness/cluster/operator.ts';
import type { SecuredSystem } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';

/** Something that operators do. Quorate is restarted in the middle, and the cluster is whole at the end. */
export interface Operation {
  readonly name: string;
  /** It is left out for systems without this. */
  readonly needs?: keyof SecuredSystem;
  readonly run: (operator: Operator) => Promise<void>;
}

const interrupt = async (operator: Operator): Promise<void> => {
  await operator.settle();
  await operator.restartQuorate();
  await operator.settle();
};

const add = async (operator: Operator, member: Member): Promise<void> => {
  await operator.change(async () => operator.system.membership?.add(member, operator.members));
  operator.members = [...operator.members, member];
  rmSync(member.folder, { recursive: true, force: true });
  await operator.start(member);
  await operator.change(async () =>
    operator.system.membership?.admit?.(member, operator.members.slice(0, -1)),
  );
};

const remove = async (operator: Operator, member: Member): Promise<void> => {
  operator.members = operator.members.filter((each) => each !== member);
  await operator.change(async () => operator.system.membership?.remove(member, operator.members));
  await operator.kill(member);
};

const restartAll = async (operator: Operator, between: () => Promise<unknown>): Promise<void> => {
  for (const member of operator.members) await operator.kill(member);
  await between();
  await operator.restart(operator.members);
};

export const OPERATIONS: readonly Operation[] = [
  {
    name: 'replace the seed',
    needs: 'membership',
    run: async (operator) => {
      for (const seed of operator.all.slice(0, 1)) {
        await operator.kill(seed);
        await remove(operator, seed);
        await interrupt(operator);
        await add(operator, seed);
      }
    },
  },
  ...Object.entries({ grow: add, shrink: remove }).map(([name, step]): Operation => ({
    name,
    needs: 'membership',
    run: async (operator) => {
      for (const spare of operator.all.slice(-1)) await step(operator, spare);
      await operator.restartQuorate();
      await pause(operator.system.failoverMs ?? 0);
      await operator.settle();
      // Quorate may not have seen that the member still worked when it left.
      if (step === remove) await operator.acceptSize();
    },
  })),
  {
    name: 'restore',
    needs: 'restore',
    run: async (operator) => {
      await operator.system.restore?.(operator.members, (work) =>
        restartAll(operator, () => work().then(() => operator.restartQuorate())),
      );
      await interrupt(operator);
    },
  },
];
