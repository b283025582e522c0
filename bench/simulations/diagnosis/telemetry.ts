import { Random } from '#bench/harness/random.ts';
import type { LogSymptom, RequestOutcome, Symptom } from '#lib/model/clusters/symptom.ts';

import { isPaused, works } from './cluster.ts';
import type { Cluster, Process } from './cluster.ts';

/**
 * What traces and logs say about a member of a cluster, some of it wrongly.
 * @param reaches whether a process can send anything to the monitor
 */
export type Telemetry = (
  process: Process,
  silentSeconds: number,
  reaches: (process: Process) => boolean,
) => Symptom[];

const outcomeFor = (cluster: Cluster, caller: Process, process: Process): RequestOutcome => {
  const isBlocked =
    cluster.blocked.has(`${caller.id} ${process.id}`) || cluster.blocked.has(`${process.id} ${caller.id}`);
  if (!process.machine.isUp || isBlocked) return 'timeout';
  if (process.state === 'dead') return 'refused';
  if (isPaused(cluster, process)) return 'timeout';
  return process.errorShare > 0.4 ? 'failed' : 'answered';
};

const loggedBy = (process: Process): LogSymptom | null => {
  if (process.machine.isDiskFull) return 'no-space';
  if (process.machine.hasKilledForMemory && process.state === 'dead') return 'out-of-memory';
  return process.group === 0 && works(process) && process.leader === null ? 'election' : null;
};

const MISLEADING = ['no-space', 'out-of-memory', 'crash', 'timeout', 'refused', 'failed'] as const;

/**
 * Half of the clusters send traces and logs. In a third of these, one member is talked ill of all the time: another
 * process on its host crashes, or a caller's own network fails.
 */
export const telemetryOf = (cluster: Cluster, seed: number): Telemetry => {
  const random = new Random(seed);
  if (random.chance(0.5)) return () => [];
  const logsCrashes = random.chance(0.6);
  const misled = random.chance(0.33) ? random.pick(cluster.processes) : null;
  const lie = random.pick(MISLEADING);
  return (process, silentSeconds, reaches) => {
    const about = { node: process.id, quote: '', at: cluster.now * 1000 };
    if (process === misled)
      return lie === 'no-space' || lie === 'out-of-memory' || lie === 'crash'
        ? [{ ...about, kind: 'log', value: lie, observer: process.id }]
        : [{ ...about, kind: 'requests', value: lie, observer: 'shop' }];
    const caller = cluster.processes.find((each) => each !== process && works(each) && reaches(each));
    const outcome = caller === undefined ? 'answered' : outcomeFor(cluster, caller, process);
    const ownLine = loggedBy(process) ?? (process.state === 'dead' && logsCrashes ? 'crash' : null);
    const line = process.machine.isUp && reaches(process) ? ownLine : null;
    return [
      ...(caller === undefined || (outcome === 'answered' && silentSeconds < 5)
        ? []
        : [{ ...about, kind: 'requests', value: outcome, observer: caller.id } as const]),
      ...(line === null ? [] : [{ ...about, kind: 'log', value: line, observer: process.id } as const]),
    ];
  };
};
