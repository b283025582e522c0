import type { Access } from './access.ts';
import type { Expiries } from './certificate.ts';
import type { HttpCheck } from './http-check.ts';
import type { HostPort } from './host-port.ts';
import type { NodeId, ProbeOutcome } from '../clusters/node.ts';
import type { Ms } from '../time.ts';

/** The result of one probe, with all the evidence. */
export interface ProbeAnswer {
  /** Wall clock. */
  readonly sentAt: Ms;
  readonly at: Ms;
  /** Monotonic time when the response was complete. */
  readonly monoAt: Ms;
  readonly outcome: Exclude<ProbeOutcome, 'slow'>;
  readonly rttMs: number | null;
  /** Null if the outcome is `ok`; otherwise the error, verbatim. */
  readonly error: string | null;
  /** The body of an `ok` response. */
  readonly body: Uint8Array | null;
  /** The HTTP status, if there was a response. */
  readonly status: number | null;
  /** The server's time from the HTTP `Date` header, in whole seconds. Absent if unknown. */
  readonly date?: Ms | undefined;
  /** After a timeout: whether a plain connection was accepted in the meantime. Absent if not tried. */
  readonly accepted?: boolean | undefined;
  /** From the last TLS handshake that succeeded. */
  readonly expiries?: Expiries | undefined;
}

export type ProbeTarget =
  | {
      readonly kind: 'http';
      readonly url: string;
      /** Empty: any from 200 to 299. */
      readonly status: readonly number[];
      readonly check?: HttpCheck;
      /** The path where etcd exchanges a user and a password for a token. */
      readonly tokenPath?: string;
      /** How long a TLS connection is used. Absent: a minute. */
      readonly reconnectMs?: Ms;
      /** JSON body of a POST request; null: GET. */
      readonly body: string | null;
      readonly headers?: Readonly<Record<string, string>>;
      readonly access: Access;
    }
  | {
      readonly kind: 'tcp';
      readonly host: string;
      readonly port: number;
      /** Closes the connection at once. Absent: it is held, so that its end shows a crash. */
      readonly isBrief?: true;
      /** A text to send, whose reply is the response. Absent: the probe only connects. */
      readonly send?: string;
      /** A text to send before, over a connection of its own. The response is both replies. */
      readonly first?: string | undefined;
      /** Closes our side of the connection after the text. Absent: the server closes it after its reply. */
      readonly isLast?: true;
      /** Absent: without TLS. */
      readonly tls?: Access;
    }
  /** Asks a Ceph monitor for its status. */
  | { readonly kind: 'ceph'; readonly host: string; readonly port: number }
  | {
      readonly kind: 'mysql';
      readonly host: string;
      readonly port: number;
      readonly isTls: boolean;
      readonly status: MysqlStatus;
      readonly access: Access;
    }
  | {
      readonly kind: 'kafka';
      readonly host: string;
      readonly port: number;
      readonly isTls: boolean;
      readonly request: KafkaRequest;
      /** Other nodes to ask if this one can't respond for the whole cluster. */
      readonly others: readonly HostPort[];
      readonly access: Access;
    }
  | {
      readonly kind: 'mongodb';
      readonly host: string;
      readonly port: number;
      readonly isTls: boolean;
      readonly command: MongoCommand;
      readonly access: Access;
    }
  | {
      readonly kind: 'serf';
      readonly host: string;
      readonly port: number;
      readonly request: SerfRequest;
      readonly access: Access;
    };

/**
 * What to ask a database server for, over MySQL's protocol: its status in a cluster of this kind, as JSON. `ping`: nothing, so that
 * it only has to respond.
 */
export type MysqlStatus = 'ping' | 'galera' | 'group-replication';
/** Asks a Serf agent for its own entry in the list of members, or for the whole list. */
export type SerfRequest = 'self' | 'members';

/** A command that only reads. Its reply is converted to JSON. */
export type MongoCommand = 'hello' | 'replSetGetConfig' | 'replSetGetStatus';

/**
 * A request over Kafka's protocol, whose response is converted to JSON:
 * - `member`: what a node knows itself, without asking others.
 * - `members`: the controllers and brokers of the cluster.
 * - `partitions`: the partitions of all topics; only brokers know them.
 * - `consumers`: consumer groups, and how far each has read. All brokers are asked.
 * - `elections`: partitions whose new leader wasn't in sync, as the active controller recorded them.
 */
export type KafkaRequest = 'member' | 'members' | 'partitions' | 'consumers' | 'elections';

/** An endpoint that is probed at its own interval. */
export interface ProbeSpec {
  /** Unique. A probe with the same key and target keeps its connection across reloads. */
  readonly key: string;
  readonly node: NodeId;
  /** `liveness` feeds the failure detector, `canary` checks our own network; all others only provide data. */
  readonly endpoint: string;
  /** The adapter endpoint whose rules parse the response; null if it isn't parsed. */
  readonly reads: string | null;
  readonly target: ProbeTarget;
  readonly url: string;
  readonly job: string;
  readonly intervalMs: Ms;
  readonly timeoutMs: Ms;
}
