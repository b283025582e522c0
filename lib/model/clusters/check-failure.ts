/**
 * - `answer`: something other than expected came back, such as a 503 or a TLS error.
 * - `closed`: the connection was accepted and closed, or only new connections fail.
 * - `restarted`: its port was closed, and now takes connections, but nothing answers.
 * - `unreached`: no probe has ever succeeded, and nothing comes back.
 * - `unheard`: a node that should push never has.
 * - `delayed`: it is silent, but this monitor runs too slowly to judge that.
 * - `paused`: it isn't checked, for lack of a working login.
 */
export const CHECK_FAILURE_KINDS = [
  'answer',
  'closed',
  'unreached',
  'unheard',
  'delayed',
  'paused',
  'restarted',
] as const;

/** Why the checks of a node fail, if more is known than that it fell silent. */
export interface CheckFailure {
  readonly kind: (typeof CHECK_FAILURE_KINDS)[number];
  /** The error of the probe, verbatim; empty if the node isn't probed. */
  readonly error: string;
}
