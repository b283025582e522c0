import type { Member } from '#bench/harness/cluster/system.ts';

import type { Scene } from './case.ts';

/** Restarts one member. @param change is called while it is down, and returns the command that starts it */
export const restartOne = async (
  { all, operator }: Scene,
  member: Member,
  change: (command: readonly string[]) => Promise<readonly string[]> | readonly string[],
): Promise<void> => {
  await operator.hostOf(member).signal('SIGKILL');
  for (const command of await operator.system.programs(member, all))
    operator.hostOf(member).start(await change(command), member.folder);
};
