import type { Ms } from '../time.ts';
import type { Access } from './access.ts';
import type { WriteCheck } from './client-check.ts';
import type { DnsCheck } from './dns-check.ts';
import type { Expectations } from './expectations.ts';
import type { HostPort } from './host-port.ts';

/** What a probe sends, and where. */
export type ProbeTarget = ProtocolTarget & CheckOptions;

/** What a check of any protocol may have. */
export interface CheckOptions {
  /** Uses only the addresses of this IP version. Absent: any. */
  readonly ipVersion?: 4 | 6;
  readonly expects?: Expectations;
}

/** What a check sends instead of a plain GET. */
export interface HttpRequest {
  readonly method?: string | undefined;
  readonly body?: string | undefined;
  readonly contentType?: string | undefined;
  readonly host?: string | undefined;
  readonly userAgent?: string | undefined;
}

type ProtocolTarget =
  | {
      readonly kind: 'http';
      readonly url: string;
      /** Empty: any from 200 to 299. */
      readonly status: readonly number[];
      readonly request?: HttpRequest;
      /** The path where etcd exchanges a user and a password for a token. */
      readonly tokenPath?: string;
      /** The longest response. Absent: 4 MiB. */
      readonly maxBytes?: number;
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
      /** A text to send, whose reply is the response. Absent: the probe only connects. */
      readonly send?: string;
      /** The credentials with which that text begins, and how many characters they take. */
      readonly login?: { readonly authorization: string; readonly length: number };
      /** A text to send before, over a connection of its own. The response is both replies. */
      readonly first?: string | undefined;
      /** Closes our side of the connection after the text. Absent: the server closes it after its reply. */
      readonly isLast?: true;
      /** For a probe that only connects: the login with which it answers the greeting of MySQL. */
      readonly mysql?: Access;
      /** Absent: without TLS. */
      readonly tls?: Access;
    }
  | HandshakeTarget
  | GrpcTarget
  | DnsTarget
  | ClientTarget
  | WireTarget;

/** A TLS handshake, and nothing else. */
export interface HandshakeTarget {
  readonly kind: 'tls';
  readonly host: string;
  readonly port: number;
  /** The server begins in plain text, and has to be asked for TLS. */
  readonly starttls: boolean;
  readonly access: Access;
}

/** A call of the standard gRPC health service. */
export interface GrpcTarget {
  readonly kind: 'grpc';
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  /** Empty: the whole server. */
  readonly service: string;
  /** Its HTTP headers are the metadata of the call. */
  readonly access: Access;
}

/** A query to a DNS server. */
export interface DnsTarget {
  readonly kind: 'dns';
  readonly host: string;
  readonly port: number;
  readonly check: DnsCheck;
}

/** A request over a system's own protocol. Its prober converts the response to JSON. */
export interface WireTarget<Request extends string = string> {
  readonly kind: 'wire';
  /** Its name in `systems/service/registry.ts`. */
  readonly protocol: string;
  readonly request: Request;
  /** For an inspection: what to run, in the server's language. The response has one result for each. */
  readonly statements?: readonly string[];
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  /** Other nodes to ask if this one can't respond for the whole cluster. */
  readonly others: readonly HostPort[];
  /** The topics that the margin leaves out. `*` stands for any text. */
  readonly exemptTopics?: readonly string[];
  readonly access: Access;
}

/** What a client of a system does, over new connections. Its prober answers with a `ClientResult`. */
export interface ClientTarget {
  readonly kind: 'client';
  /** Its name in `systems/service/registry.ts`. */
  readonly system: string;
  readonly host: string;
  readonly port: number;
  /** Whether the member at this address is known to lead. Absent: false. */
  readonly isLeader?: boolean;
  /** Only the leader takes writes, and it may be at any of the addresses. */
  readonly seeksLeader?: true;
  /** As in `Clients` of its system. */
  readonly storesNothing?: true;
  /** Where a client would turn next. */
  readonly others: readonly HostPort[];
  readonly isTls: boolean;
  readonly access: Access;
  /** Absent: the system's default, if it has databases. */
  readonly database?: string;
  /** Null: it only reads. */
  readonly write: WriteCheck | null;
  /** Sent over a new connection if the system has no read, or doesn't allow ours. */
  readonly fallback: ProbeTarget | null;
}

/** Whether a probe only connects. */
export const isPortCheck = (target: ProbeTarget): boolean =>
  target.kind === 'tcp' && target.send === undefined;
