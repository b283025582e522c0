import { z } from 'zod';

import type { SeriesName } from '../clusters/fields.ts';
import { WaitsSchema } from '../clusters/wait.ts';
import type { LimitSeen } from '../risks/limit.ts';
import type { MemberRisk } from '../risks/standing.ts';
import type { Ms } from '../time.ts';
import type { Access } from './access.ts';
import type { HostPort } from './host-port.ts';

/** The names of these checks among the endpoints of a member. */
export const CLIENT_ENDPOINT = 'client';
export const WRITE_ENDPOINT = 'write';

/** How often each member is checked as a client would use it, also while its cluster is calm, and how long that may take. */
export const CLIENT_CHECK = { intervalMs: 5000, calmMs: 10_000, timeoutMs: 3000 } as const;

/** The intervals that users can choose for that check. */
export const READ_INTERVAL = { minMs: CLIENT_CHECK.calmMs, maxMs: 86_400_000 } as const;

/** How often that check also asks for limits, where no other request reaches the server. */
export const CLIENT_REPORT_MS: Ms = 30_000;

/** Keeps the series of its `traffic` apart from those of its report, which comes less often. */
export const CLIENT_TRAFFIC = 'client-traffic';

/** The fields of these names. */
export interface ClientReport {
  readonly limits: readonly LimitSeen[];
  readonly risks?: readonly MemberRisk[];
  readonly [series: SeriesName]: number;
}

/** The optional write check of a cluster. */
export interface WriteCheck {
  readonly intervalMs: Ms;
  readonly timeoutMs: Ms;
  /** Writes that take longer are slow. */
  readonly slowMs: Ms;
  /** Where clients connect, such as a load balancer. Null: to the members. */
  readonly address: HostPort | null;
  readonly access: Access;
  /** Of the key, table or topic. Null: the system's default. */
  readonly name: string | null;
  /** For one's own service. */
  readonly request: { readonly method: string; readonly path: string; readonly body: string | null } | null;
}

/** What one of these checks has shown. */
export const ClientResultSchema = z.object({
  /**
   * - `failed`: the system took the connection, and then refused the request or didn't answer in time.
   * - `unreachable`: there was no connection.
   * - `denied`: the check itself is at fault, by its credentials, permissions or settings.
   */
  outcome: z.enum(['ok', 'failed', 'unreachable', 'denied']),
  /** What was tried. */
  did: z.enum(['connect', 'read', 'write']),
  error: z.string().optional(),
  /** It failed for only some shards or partitions, or it succeeded but doesn't speak for all of them. */
  isPartial: z.boolean().optional(),
  /** The server itself has declined the connection, so our network path works. */
  isTurnedAway: z.boolean().optional(),
  /** The server doesn't accept the credentials, as opposed to a missing permission. */
  isLoginRefused: z.boolean().optional(),
  /** Whether the server acts as the only writer. Absent: it didn't say. */
  isWritable: z.boolean().optional(),
  /** Of the successful request, without connecting and logging in. Absent: as long as the whole check. */
  durationMs: z.number().optional(),
  /** Absent: it wasn't asked for this time, or didn't tell. */
  reported: z.custom<ClientReport>().optional(),
  /** The fields of these names, where no other request reaches the server. */
  traffic: z
    .object({
      waiting: WaitsSchema,
      counters: z.object({ begun: z.number(), done: z.number(), rolledBack: z.number() }).optional(),
      /** By their names. */
      series: z.record(z.string(), z.number()).optional(),
    })
    .optional(),
});
export type ClientResult = Readonly<z.infer<typeof ClientResultSchema>>;

/** Whether a server took the connection and then said nothing, as opposed to an error of its own. */
export const isUnanswered = ({ outcome, error = '' }: ClientResult): boolean =>
  outcome === 'failed' && error.endsWith('no answer in time');
