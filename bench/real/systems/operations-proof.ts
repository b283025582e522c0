import { rmSync } from 'node:fs';

import { missingFor, versionOf } from '#bench/harness/cluster/cluster.ts';
import { Operator } from '#bench/harness/cluster/operator.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import { judge } from '#bench/harness/cluster/write-judge.ts';
import { createHosts } from '#bench/harness/hosts.ts';
import { messageOf } from '#lib/model/message-of.ts';

import type { Operation } from './operations.ts';

export const OPERATIONS_HEAD = ['system', 'operation', 'right', 'no claim', 'wrong', 'problems'];

/**
 * Operates a secured cluster while its own client writes, and judges each verdict of Quorate by those writes.
 * @param onRow gets the cells under `OPERATIONS_HEAD` after each operation
 * @returns whether all was right
 */
export const proveOperations = async (
  secured: Secured,
  operations: readonly Operation[],
  isBuilt: boolean,
  onRow: (cells: string[]) => void,
): Promise<boolean> => {
  const secrets = createSecrets();
  const system = secured(secrets);
  if (missingFor(system).length > 0) {
    rmSync(secrets.folder, { recursive: true });
    onRow([system.id, 'skipped', '', '', '', `needs ${missingFor(system).join(', ')}`]);
    return true;
  }
  const operator = new Operator(system, await createHosts(system.size + 1), secrets, isBuilt);
  let isRight = true;
  try {
    await operator.begin();
    await operator.restartQuorate();
    await operator.awaitHealthy();
    for (const { name, needs, run } of operations) {
      if (needs !== undefined && system[needs] === undefined) continue;
      const before = operator.verdicts.length;
      const problems = new Set<string>();
      for (const step of [() => run(operator), () => operator.awaitHealthy()])
        await step().catch((cause: unknown) => problems.add(messageOf(cause)));
      const {
        right = [],
        open = [],
        wrong = [],
      } = Object.groupBy(operator.verdicts.slice(before), (verdict) =>
        judge(verdict, operator.writes, operator.changes),
      );
      for (const { sentence } of wrong) problems.add(`"${sentence}"`);
      if (problems.size > 0) await operator.acceptSize();
      isRight &&= problems.size === 0;
      const counts = [right, open, wrong].map(({ length }) => String(length));
      onRow([`${system.id} ${versionOf(system)}`, name, ...counts, [...problems].join('; ')]);
    }
  } finally {
    await operator.end();
  }
  return isRight;
};
