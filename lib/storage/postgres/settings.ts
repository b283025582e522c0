import { messageOf } from '#lib/model/message-of.ts';
import type { TlsAccess } from '#lib/model/targets/access.ts';

/** As in libpq (PostgreSQL documentation, "SSL Support"). */
export const SSL_MODES = ['disable', 'prefer', 'require', 'verify-ca', 'verify-full'] as const;
export const CHANNEL_BINDINGS = ['disable', 'prefer', 'require'] as const;

export interface PostgresHost {
  /** A name, an IP address, or the folder of a Unix socket. */
  readonly host: string;
  readonly port: number;
}

/** How to reach the database. Plain data with secrets: show only `nameOf`. */
export interface PostgresSettings {
  readonly hosts: readonly PostgresHost[];
  readonly database: string;
  readonly user: string;
  readonly password: string | null;
  /** It is read again for each connection, so that the password can be rotated. */
  readonly passwordFile: string | null;
  readonly sslMode: (typeof SSL_MODES)[number];
  /** Absent: `prefer`. */
  readonly channelBinding?: (typeof CHANNEL_BINDINGS)[number] | undefined;
  readonly tls: TlsAccess | null;
  readonly applicationName: string;
  readonly unblockedAddresses: readonly string[];
}

const PREFIX = 'PostgreSQL at ';

export const addressOf = ({ host, port }: PostgresHost): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`;

/** The database in messages. All errors of its connections start with this. */
export const nameOf = ({ hosts, database }: PostgresSettings): string =>
  `${PREFIX}${hosts.map(addressOf).join(',')}/${database}`;

/** Whether an error is from PostgreSQL or the way there, also after it has crossed threads. It is reported already. */
export const isPostgresFailure = (cause: unknown): boolean => messageOf(cause).startsWith(PREFIX);
