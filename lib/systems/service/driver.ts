import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';
import type { LoginPauseOptions } from '#lib/probes/login-pause.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';

/** The requests that check a system as its clients use it. `clients` in its description says which it has. */
export interface SystemClient {
  readonly read?: ClientRequest;
  readonly write?: ClientRequest;
}

/** A protocol other than HTTP and plain text. Several systems may share one. */
export interface WireProtocol {
  /** A system names only requests that the prober of its protocol knows. */
  readonly createProber: (target: WireTarget<never>, options: ProberOptions) => Prober;
  /** Its servers speak first, so it is only ever sent to one that has. */
  readonly greets?: true;
  /** Its servers answer HTTP, with this text. */
  readonly httpHint?: string;
  /** Its usual ports. There it is tried first, because its servers log a request in any other protocol. */
  readonly ports?: readonly number[];
  /** Its library takes a while to load, so it is tried last on an unknown server. */
  readonly loadsLibrary?: true;
  /**
   * How refused logins are slowed down. Absent: a request without credentials stands in for them.
   * - `never`: it has no login, or its prober sees to that.
   * - A function: it has no request without a login, so nothing is sent in between. The function recognizes refusals.
   */
  readonly loginPause?: 'never' | LoginPauseOptions['refusalIn'];
  /** Whether the prober of a request remembers how far it has read, and itself turns to other members. */
  readonly isRoaming?: (request: string) => boolean;
}
