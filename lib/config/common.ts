import type { Labels } from '#lib/model/series/labels.ts';

/** The settings that several features need. */
export interface CommonConfig {
  /** Null if no file was given, as on the first start. */
  readonly file: string | null;
  readonly externalLabels: Labels;
  /** IP addresses and CIDRs that are blocked by default but may be reached anyway. */
  readonly unblockedAddresses: readonly string[];
  readonly self: {
    readonly externalUrl: string | null;
    readonly name: string | null;
    readonly replicaUrl?: string;
  };
}
