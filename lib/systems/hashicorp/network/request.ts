import { accessFor, isAsked, unasked } from '#lib/model/targets/withheld-credentials.ts';
import type { CredentialKind } from '#lib/model/targets/withheld-credentials.ts';
import { hasAsked, noteAsked } from '#lib/probes/asked-probe.ts';
import { requestHttp } from '#lib/probes/client-attempt.ts';

/** HTTP requests that get only the expected credentials. Others are for a proxy, and are sent once that has asked for them. */
export const requestExpecting =
  (expected: readonly CredentialKind[] | undefined): typeof requestHttp =>
  async (attempt, request) => {
    const { host, port } = attempt.target;
    const access = accessFor(expected, attempt.target.access);
    const url = `${host}:${port}${request.path}`;
    if (!hasAsked(url, access)) {
      const response = await requestHttp(attempt, request, unasked(access).authorization);
      if (!isAsked(access, response.status)) return response;
      noteAsked(url, access);
    }
    return requestHttp(attempt, request);
  };
