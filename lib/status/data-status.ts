import type { CanaryStatus } from '#lib/model/alerts/canary.ts';
import type { Ms } from '#lib/model/time.ts';

export interface DataStatus {
  readonly ready: boolean;
  readonly waitingFor: { readonly what: string; readonly done: number; readonly total: number } | null;
  readonly scrapers: { readonly total: number; readonly late: number };
  /** Null: unknown. */
  readonly canary: CanaryStatus | null;
  readonly disk: { readonly freeBytes: number; readonly behindMs: number; readonly error: string | null };
  readonly lastEventId: string;
  /** Journal records that were left out at the start because they were damaged. */
  readonly damagedRecords: number;
  /** The time of the oldest event at the start; null until storage is loaded. */
  readonly recordedSince: Ms | null;
}
