import type { UrlSettings } from '#lib/model/targets/target-url.ts';
import type { Ms } from '#lib/model/time.ts';

import type { AddedTarget } from './added-target.ts';
import type { MissingAccess } from '#lib/model/targets/missing-access.ts';

/** A way to monitor an address. */
export interface MonitoringOption extends UrlSettings {
  readonly kind: AddedTarget['kind'];
  /** The name that the cluster must have; absent: any. */
  readonly name?: string;
  readonly path: string;
  /** Facts for the user, such as versions, counts or times. Not a sentence. */
  readonly what: string;
  /** Why the check fails just now. */
  readonly failure?: string;
  readonly members: readonly { readonly node: string; readonly address: string }[];
}

export interface AddressReport {
  readonly address: string;
  readonly scheme: 'http' | 'https';
  readonly found: readonly MonitoringOption[];
  /** The HTTP status of the address itself; null if it didn't respond. */
  readonly status: number | null;
  /** Why nothing was found, or nothing but its port, or not the system that it was recognized as. */
  readonly error: string | null;
  /** The id of the system that answers there, or that its URL names, but that can't be read. */
  readonly recognized?: string | undefined;
  /** Its URL let the certificate go unverified, so it can only be monitored with `insecureSkipVerify`. */
  readonly isUnverified?: true;
  readonly missing?: MissingAccess | undefined;
  /** A TCP check can take a login there. */
  readonly isMysql?: true;
  readonly elapsedMs: Ms;
}
