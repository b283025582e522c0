import { requestTo } from '#lib/consensus/readings/adapter.ts';
import type { MemberAccess } from '#lib/consensus/readings/adapter.ts';
import { queueFor } from '#lib/consensus/readings/endpoints.ts';
import { unasked } from '#lib/model/targets/withheld-credentials.ts';
import type { Clock } from '#lib/model/time.ts';
import { greeterOf } from '#lib/probes/greetings/greeter.ts';
import { wrongPortError } from '#lib/probes/greetings/wrong-port.ts';
import { repeatedFailure } from '#lib/probes/probe-result.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { probeOnce } from '#lib/systems/service/probe-once.ts';
import { createQueuedProber } from '#lib/systems/service/probers.ts';
import { socketOf } from '#lib/systems/service/socket-of.ts';
import { protocolOf } from '#lib/systems/service/registry.ts';

import type { RequestEndpoint } from './query-seed.ts';

/** The cluster whose queue the requests join, and whether its system is known. Null: a user waits for the result. */
type Sharing = { readonly cluster: string; readonly isKnown: boolean } | null;

/** A busy member takes a while to check a password. */
const LOGIN_MS = 2000;

const requestOnce =
  (member: MemberAccess, connector: Connector, clock: Clock, sharing: Sharing): RequestEndpoint =>
  (endpoint, known) => {
    const sent = requestTo(member, endpoint, known);
    if (sent === null) return null;
    // Vault would write each denial to its audit log.
    if (endpoint.needsLogin === true && member.access.authorization === null) return null;
    const { url, target } = sent;
    const mayLogIn = 'tokenPath' in endpoint && member.access.authorization !== null;
    const timeoutMs = endpoint.timeoutMs + (mayLogIn ? LOGIN_MS : 0);
    const { host, port } = socketOf(target);
    const wrongPort = wrongPortError(
      greeterOf(connector, host, port),
      'protocol' in endpoint ? endpoint.protocol : '',
    );
    if (wrongPort !== null)
      return Promise.resolve(repeatedFailure(clock, `${host}:${port}: ${wrongPort}`, null));
    if (sharing === null) return probeOnce(target, timeoutMs, { clock, connector });
    const queue = queueFor(member, 'other');
    // A server may wait forever for the rest of a request in another protocol. One that has greeted may delay its refusal.
    const isUnderstood =
      'path' in endpoint ||
      ('protocol' in endpoint && (endpoint.protocol === 'any' || protocolOf(target)?.greets === true));
    const closesAtTimeout = !sharing.isKnown && (!isUnderstood || endpoint.port !== undefined);
    return probeOnce(target, timeoutMs, { clock, connector }, (_target, options) =>
      createQueuedProber(
        target,
        { url, timeoutMs, queue },
        { ...options, closesAtTimeout, caller: sharing, isVital: true },
      ),
    );
  };

/** How Redis asks for a login. */
const ASKS_BY_TEXT = /^-(?:NOAUTH|NOPERM) /m;

/**
 * Sends each request as a separate probe, with the configured credentials. If they are withheld, a text has its login
 * only after the server has asked for one: any other server might log it as a bad request.
 */
export const requestByProbe = (
  member: MemberAccess,
  connector: Connector,
  clock: Clock,
  sharing: Sharing = null,
): RequestEndpoint => {
  const request = requestOnce(member, connector, clock, sharing);
  const withoutLogin = requestOnce({ ...member, access: unasked(member.access) }, connector, clock, sharing);
  return (endpoint, known) =>
    'login' in endpoint && member.access.askedBy !== undefined
      ? (withoutLogin(endpoint, known)?.then((answer) =>
          ASKS_BY_TEXT.test(Buffer.from(answer.body ?? []).toString())
            ? (request(endpoint, known) ?? answer)
            : answer,
        ) ?? null)
      : request(endpoint, known);
};
