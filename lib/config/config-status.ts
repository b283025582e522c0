import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

/** A heartbeat job that accepts pushes. */
export interface PushJob {
  readonly name: string;
  /** SHA-256 of the token that senders must use, in hexadecimal. Null if it has none. */
  readonly tokenHash: string | null;
  /** Who may push without a token, besides this machine: addresses and CIDRs. */
  readonly trusted: readonly string[] | 'everybody';
}

/** What the API can read of the configuration. */
export interface ConfigStatus extends LoadStatus {
  /** False while there is nothing to monitor, as on the first start. */
  readonly configured: boolean;
  readonly externalUrl: string | null;
  readonly pushJobs: readonly PushJob[];
  readonly trustedProxies: readonly string[];
  readonly allowedOrigins: readonly string[];
  /** Whether their pages may read the data of embeds without a token. */
  readonly allowUnsigned: boolean;
  /** Where the Alertmanagers take alerts. */
  readonly alertmanagers: readonly string[];
  /** Sorted. */
  readonly scrapeJobs: readonly string[];
  /** The name of the store in `read_from.metrics`. */
  readonly metricStore: string | null;
  /** What limits the stored samples. */
  readonly retention: Readonly<Record<'samplesMs' | 'maxBytes' | 'maxPercentage', number | null>> & {
    readonly thinnedMs: readonly number[];
  };
  readonly listen: string;
  readonly dataFolder: string;
}

/** How the last reading of the file went. */
export interface LoadStatus {
  readonly loadedAt: Ms;
  readonly error: Text | null;
  /** When the newest file was rejected; null: it is in effect. */
  readonly rejectedAt: Ms | null;
  readonly file: string | null;
  readonly warnings: readonly string[];
}
