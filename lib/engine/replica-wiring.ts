import type { Digests } from '#lib/replicas/digests.ts';
import { createComparison } from '#lib/replicas/service/comparison.ts';
import { observeForLeader } from '#lib/replicas/service/observing.ts';
import type { Replica } from '#lib/replicas/service/replica.ts';
import { readReplicas, serveTelemetry } from '#lib/replicas/service/telemetry-reads.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import type { ConfigManager } from '#lib/settings/config-manager.ts';

import { configDigests } from './loaded-digests.ts';
import type { Threads } from './threads.ts';

/** Connects the threads with the other replicas. @param replica undefined: there are none */
export const wireReplica = (replica: Replica | undefined, name: string, manager: () => ConfigManager) => {
  const compare = replica && createComparison(replica, name, systemClock.mono);
  const running = Promise.withResolvers<void>();
  let digests: Digests | null = null;
  return {
    /** The configuration or the discovered targets have changed. */
    outdate: (): void => void (digests = null),
    compare: async (ruleFiles: Digests): Promise<boolean> => {
      await running.promise; // until then, the list of replicas is empty
      digests ??= configDigests(manager().current(), manager().discovered());
      return compare?.({ ...digests, ...ruleFiles }) ?? false;
    },
    readReplicas: (method: string, args: readonly unknown[]) =>
      readReplicas(replica?.others() ?? [], method, args),
    run: (threads: Threads, onChange: () => void, signal: AbortSignal): void => {
      if (replica === undefined) return;
      replica.run({ ...threads.forReplica, onChange }, signal);
      observeForLeader(replica, name, threads.services.observers, signal);
      const { telemetry } = threads.services;
      const wake = (): Promise<void> => telemetry.prepared().catch(() => undefined); // its host reports a failed start
      serveTelemetry(replica, { isUnused: threads.isTelemetryUnused, wake, read: telemetry.readOwn }, signal);
      running.resolve();
    },
  };
};
