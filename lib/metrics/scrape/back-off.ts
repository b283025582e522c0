import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import { asRefusalOfCheck, refusalBy } from '#lib/runtime/network/gate/credentials.ts';
import type { Attempts } from '#lib/runtime/network/gate/gate.ts';

import type { HttpClient } from './client.ts';

/**
 * Asks ever more rarely while a target rejects our credentials. In between, its refusal stands, so `up` has no gaps.
 * @param now monotonic
 */
export const withBackOff = (
  client: HttpClient,
  attempts: Attempts,
  access: Access,
  now: () => Ms,
): HttpClient => ({
  get: (request, done) => {
    const { href } = request.url;
    const standing = attempts.standing(href, now());
    if (standing !== null) {
      done({
        ok: true,
        status: standing.status ?? 401,
        contentType: null,
        body: new Uint8Array(),
      });
      return { expire: () => undefined };
    }
    return client.get(request, (result) => {
      const refusal = result.ok ? refusalBy(result.status, `it answered ${result.status}`) : null;
      if (refusal !== null) attempts.refused(href, asRefusalOfCheck(refusal, access), now());
      else if (result.ok) attempts.accepted(href);
      done(result);
    });
  },
  close: () => client.close(),
});
