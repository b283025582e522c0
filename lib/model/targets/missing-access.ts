/**
 * - `certificate`: one of the client.
 * - `encryption`: it takes the login only with TLS.
 * - `tls`: the handshake fails for another reason than trust, such as the name in its certificate.
 */
export const MISSING = ['ca', 'certificate', 'login', 'encryption', 'tls', 'privilege', 'database'] as const;

/** What an address wants before it can be read, and how it said so. */
export interface MissingAccess {
  readonly what: (typeof MISSING)[number];
  readonly reason: string;
  /** The id of the system in whose protocol it said so, if that is known. */
  readonly system?: string;
}

/** The text that a sign matches is the reason. */
const SIGNS: readonly (readonly [MissingAccess['what'], RegExp])[] = [
  ['ca', /self.signed certificate[a-z ]*|unable to (?:verify|get)[a-z ]*certificate/],
  ['certificate', /alert (?:certificate required|bad certificate|unknown ca|handshake failure)/],
  ['certificate', /connection requires a valid client certificate/],
  ['tls', /Hostname\/IP does not match.*|certificate (?:has expired|is not yet valid)/],
  ['tls', /alert protocol version|unsupported protocol|no protocols available/],
  ['encryption', /it accepts this login only with TLS|Connections using insecure transport.*|SSL required/],
  [
    'login',
    /^(?:NOAUTH|WRONGPASS|NOPERM) .{0,100}|etcdserver: (?:user name|auth|invalid auth|permission).*|^HTTP 40[13]$/,
  ],
  ['login', /Access denied for user .{0,100}|Invalid authentication token|^Authentication required/],
  ['login', /(?<=needs valid credentials \()\w+/],
  ['privilege', /^.* lacks (?:a privilege|privileges).*|\w+ command denied to user .*|it denies \w+ on .*/],
  ['privilege', /permission denied for database .*|no pg_hba\.conf entry .*|pg_hba\.conf rejects .*/],
  ['database', /database ".*" does not exist|PgBouncer says: no such database.*/],
];

const missingIn = (error: string): MissingAccess | undefined =>
  SIGNS.flatMap(([what, sign]) => (sign.exec(error) ?? []).map((reason) => ({ what, reason })))[0];

/** The first thing that these errors of requests to an address ask for. */
export const missingAccess = (errors: readonly string[]): MissingAccess | undefined =>
  errors.flatMap((error) => missingIn(error) ?? [])[0];
