import { ZodError } from 'zod';

import { ExpectedError } from '#lib/model/expected-error.ts';
import { ClientError } from '#lib/probes/client-attempt.ts';
import type { LoginPauseOptions } from '#lib/probes/login-pause.ts';
import { classify, messageOf } from '#lib/probes/probe-result.ts';
import type { SessionKind } from '#lib/probes/session-probe.ts';

/** The server is alive, but doesn't give its status. */
export class StatusRefused extends ExpectedError {}

/** As HTTP would say it. */
const LOGIN_REFUSED = 401;

/** What an error of `status-session.ts` means. */
export const describe: SessionKind['describe'] = (cause) => {
  const error = messageOf(cause);
  if (cause instanceof StatusRefused) return { outcome: 'ok', error, status: null, isRejection: true };
  if (cause instanceof ZodError) {
    const where = cause.issues[0]?.path.join('.') || 'form';
    return { outcome: 'ok', error: `its status has an unexpected ${where}`, status: null, isRejection: true };
  }
  if (!(cause instanceof ClientError)) return { outcome: classify(cause), error, status: null };
  if (cause.outcome !== 'denied') return { outcome: 'reset', error, status: null };
  return error.includes('support SSL')
    ? { outcome: 'tls', error, status: null }
    : { outcome: 'http-status', error, status: LOGIN_REFUSED };
};

/** PostgreSQL logs each refused login and each failed handshake. A renewed certificate must be noticed soon. */
export const refusalIn: LoginPauseOptions['refusalIn'] = ({ outcome, status, error }) => {
  if (status === LOGIN_REFUSED) return { kind: 'login', error: error ?? outcome };
  return outcome === 'tls' ? { kind: 'passing', error: error ?? outcome } : null;
};
