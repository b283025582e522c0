import type { Ms } from '../time.ts';

/** Metrics from the exporter of a machine. Null: not available. */
export interface MachineReading {
  /** Matches the `host` of nodes. */
  readonly host: string;
  /** What the machine calls itself. */
  readonly nodename?: string | undefined;
  /** Time since boot. */
  readonly uptimeMs: Ms | null;
  /** CPU utilization across all processors over the last two minutes, 0–1. */
  readonly cpuShare: number | null;
  /** Whether the kernel has killed a process in the last five minutes because the machine ran out of memory. */
  readonly hasKilledForMemory: boolean | null;
}
