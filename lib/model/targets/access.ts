/** Credentials and TLS settings for a server. Contains the values themselves, not file names. */
export interface Access {
  /** The value of the Authorization header. */
  readonly authorization: string | null;
  /** A path gets that header only once it has answered with one of these statuses. Absent: from the start. */
  readonly askedBy?: readonly number[] | undefined;
  readonly tls: TlsAccess | null;
  /** Only for HTTP clients; absent: the defaults of our own requests, which follow no redirects. */
  readonly http?: HttpOptions;
  /** How to log in to Kafka. Absent: by what the node offers. */
  readonly saslMechanism?: SaslMechanism;
  /** The only IP addresses to connect to, for a client that follows what a server advertises. Absent: any. */
  readonly allowedHosts?: readonly string[];
  /** The database to log in to. Absent: the system's default. */
  readonly database?: string;
}

export const SASL_MECHANISMS = ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN', 'OAUTHBEARER'] as const;
export type SaslMechanism = (typeof SASL_MECHANISMS)[number];

/** How an HTTP client sends requests (Prometheus documentation, `<http_config>`). */
export interface HttpOptions {
  readonly followRedirects: boolean;
  readonly headers: Readonly<Record<string, string>>;
  readonly proxy: Proxy | null;
  readonly oauth2: OAuth2 | null;
}

export interface Proxy {
  /** The URL of the proxy, by the scheme of the request; null: a direct connection. */
  readonly http: string | null;
  readonly https: string | null;
  /** Hosts to connect to directly, as in `NO_PROXY`. Null: none, not even this machine. */
  readonly except: string | null;
  readonly headers: Readonly<Record<string, string>>;
}

/** Client credentials for a token (RFC 6749, section 4.4). */
export interface OAuth2 {
  readonly clientId: string;
  readonly clientSecret: string;
  /** Replaces the secret; null: there is one. */
  readonly assertion: Assertion | null;
  readonly tokenUrl: string;
  readonly scopes: readonly string[];
  readonly parameters: Readonly<Record<string, string>>;
  /** For requests to `tokenUrl`. */
  readonly access: Access;
}

/** How to sign a statement of who we are (RFC 7523, section 3.1). */
export interface Assertion {
  /** PEM. */
  readonly key: string;
  readonly keyId: string | null;
  readonly algorithm: 'RS256' | 'RS384' | 'RS512';
  readonly issuer: string;
  readonly audience: string;
  readonly claims: Readonly<Record<string, string>>;
}

/** `tls_config` with PEM contents instead of file names (Prometheus documentation, "Configuration"). */
export interface TlsAccess {
  readonly ca: string | null;
  readonly cert: string | null;
  readonly key: string | null;
  readonly serverName: string | null;
  readonly insecure: boolean;
  readonly minVersion: TlsVersion | null;
  readonly maxVersion: TlsVersion | null;
}

/** As `tls_config` writes them. */
export const TLS_VERSION_NAMES = ['TLS10', 'TLS11', 'TLS12', 'TLS13'] as const;

export type TlsVersion = 'TLSv1' | 'TLSv1.1' | 'TLSv1.2' | 'TLSv1.3';

/** Whether the credentials are a user and a password. */
export const hasPassword = ({ authorization }: Access): boolean => /^basic /i.test(authorization ?? '');

export const OPEN_ACCESS: Access = { authorization: null, tls: null };

/** Converts the TLS settings to options for Node's `tls.connect`. */
export const tlsOptions = ({ tls }: Access) =>
  tls === null
    ? {}
    : {
        ...(tls.ca === null ? {} : { ca: tls.ca }),
        ...(tls.cert === null ? {} : { cert: tls.cert }),
        ...(tls.key === null ? {} : { key: tls.key }),
        ...(tls.serverName === null ? {} : { servername: tls.serverName }),
        ...(tls.minVersion === null ? {} : { minVersion: tls.minVersion }),
        ...(tls.maxVersion === null ? {} : { maxVersion: tls.maxVersion }),
        rejectUnauthorized: !tls.insecure,
      };
