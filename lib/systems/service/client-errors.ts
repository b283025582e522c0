import { ClientError } from '#lib/probes/client-attempt.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';

/** The server has accepted the login, but doesn't allow the request. */
export class NotPermitted extends ClientError {
  constructor(text: string) {
    super('denied', text);
  }
}

/** The server takes no new client, whoever that is. */
export class TurnedAway extends Error {}

/** Makes `TurnedAway` a result, which shows that our network path works. */
export const unlessTurnedAway =
  (request: ClientRequest): ClientRequest =>
  (attempt) =>
    request(attempt).catch((cause: unknown) => {
      if (!(cause instanceof TurnedAway)) throw cause;
      return { outcome: 'unreachable', isTurnedAway: true, error: cause.message };
    });
