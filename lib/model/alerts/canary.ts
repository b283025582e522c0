import type { Ms } from '../time.ts';

/** The stages that the canary passes, in order. */
export const CANARY_STAGES = ['scrape', 'store', 'rule', 'route', 'outbox', 'delivery'] as const;
export type CanaryStage = (typeof CANARY_STAGES)[number];

/** Whether a value that is scraped every minute still ends up in a delivered notification. */
export interface CanaryStatus {
  /** When this status was taken. */
  readonly at: Ms;
  /** Null: none has been delivered since the start. */
  readonly deliveredAt: Ms | null;
  /** The first stage that it hasn't passed in time; null: none. */
  readonly stuck: CanaryStage | null;
}
