import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

import { YEAR_MS } from './operator.ts';
import type { Operator } from './operator.ts';
import type { SecuredSystem } from './secured-system.ts';
import type { Member } from './system.ts';

/** Something that operators do. Quorate is restarted in the middle, and the cluster is whole at the end. */
export interface Operation {
  readonly name: string;
  /** It is left out for systems without this. */
  readonly needs?: keyof SecuredSystem;
  /** @throws Error if Quorate has promised too much */
  readonly run: (operator: Operator) => Promise<void>;
}

const EXPIRES_MS = 30_000;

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
  for (const member of operator.members) await operator.start(member);
};

const renew = async (operator: Operator, validMs: number): Promise<void> => {
  const { reloadCertificate } = operator.system;
  if (reloadCertificate === undefined) return restartAll(operator, async () => operator.issue(validMs));
  operator.issue(validMs);
  return operator.change(() => Promise.all(operator.members.map(reloadCertificate)));
};

const stopOneByOne = async (operator: Operator): Promise<void> => {
  const stopped: Member[] = [];
  let promised = 0;
  for (const member of operator.members) {
    promised = Math.max(promised, stopped.length + (operator.verdicts.at(-1)?.margin ?? 0));
    await operator.kill(member);
    stopped.push(member);
    await pause(operator.system.failoverMs ?? 0);
    if (!(await operator.settle())) break;
  }
  await interrupt(operator);
  for (const member of stopped) await operator.start(member);
  if (stopped.length <= promised)
    throw new Error(`it promised to tolerate ${promised} failures, but ${stopped.length} stopped the writes`);
};

export const OPERATIONS: readonly Operation[] = [
  { name: 'stop one by one', run: stopOneByOne },
  {
    name: 'rolling restart',
    run: async (operator) => {
      for (const [i, member] of operator.members.entries()) {
        await operator.kill(member);
        if (i === 1) await interrupt(operator);
        await operator.start(member);
        await operator.awaitHealthy();
      }
    },
  },
  {
    name: 'rotate the password',
    needs: 'setPassword',
    run: async (operator) => {
      const password = randomUUID();
      await operator.change(async () => operator.system.setPassword?.(password, operator.members));
      await interrupt(operator);
      await operator.storePassword(password);
    },
  },
  {
    name: 'expire the certificate',
    run: async (operator) => {
      await renew(operator, EXPIRES_MS);
      await pause(EXPIRES_MS + 1000);
      await interrupt(operator);
      await renew(operator, YEAR_MS);
    },
  },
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
