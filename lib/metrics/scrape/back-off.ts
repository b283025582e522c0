import type { Ms } from '#lib/model/time.ts';

import type { HttpClient, HttpResult } from './client.ts';

const REFUSALS_BEFORE_PAUSE = 5;
const MAX_PAUSE_MS: Ms = 60_000;

/**
 * Asks less often while a target rejects our credentials, since it may log each attempt or lock the account. In
 * between, its refusal stands, so `up` has no gaps.
 * @param now monotonic
 */
export const withBackOff = (client: HttpClient, now: () => Ms): HttpClient => {
  let refusals = 0;
  let pause: { readonly result: HttpResult; readonly until: Ms } | null = null;
  return {
    get: (request, done) => {
      if (pause !== null && now() < pause.until) {
        done(pause.result);
        return { expire: () => undefined };
      }
      return client.get(request, (result) => {
        refusals = result.ok && (result.status === 401 || result.status === 403) ? refusals + 1 : 0;
        const excess = refusals - REFUSALS_BEFORE_PAUSE;
        if (result.ok && excess >= 0)
          pause = {
            result: { ...result, body: new Uint8Array() },
            until: now() + Math.min(MAX_PAUSE_MS, 2000 * 2 ** excess),
          };
        done(result);
      });
    },
    close: () => client.close(),
  };
};
