import type { NodeId, ProbeOutcome } from '../clusters/node.ts';
import type { Ms } from '../time.ts';
import type { Access } from './access.ts';
import type { Expiries } from './certificate.ts';
import type { HostPort } from './host-port.ts';
import type { HttpCheck } from './http-check.ts';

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
  | WireTarget;

/** A request over a system's own protocol. Its prober converts the response to JSON. */
export interface WireTarget<Request extends string = string> {
  readonly kind: 'wire';
  /** Its name in `systems/service/probers.ts`. */
  readonly protocol: string;
  readonly request: Request;
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  /** Other nodes to ask if this one can't respond for the whole cluster. */
  readonly others: readonly HostPort[];
  readonly access: Access;
}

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
