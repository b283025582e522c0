import { once } from 'node:events';

import type { Adapter, Endpoint, MemberAccess } from '#lib/consensus/readings/adapter.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { greeterOf } from '#lib/probes/greetings/greeter.ts';
import { greetingIn } from '#lib/probes/greetings/greeting.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { perServer } from '#lib/runtime/network/per-server.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';
import { PROTOCOLS } from '#lib/systems/service/registry.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';

import type { RequestEndpoint } from './query-seed.ts';

/** How to talk to an address. */
export interface Spoken {
  /** As `protocolOf` calls it, or `ssh`; null: it isn't known. */
  readonly protocol: string | null;
  /** Why nothing can be detected there; null: systems may be tried. */
  readonly error: string | null;
  /** False if it has accepted no connection. */
  readonly isOpen: boolean;
  /** It turns our address away, as the error says. */
  readonly isBanned?: true;
}

const CONNECT_MS: Ms = 3000;

/** The request for an unknown server. */
const ANY: Endpoint = { protocol: 'any', request: 'ping', parse: 'none', intervalMs: 0, timeoutMs: 2000 };

/** The protocol of an endpoint; null: it is at another port. */
const protocolOf = (endpoint: Endpoint): string | null => {
  if (endpoint.port !== undefined) return null;
  if ('protocol' in endpoint) return endpoint.protocol;
  return 'path' in endpoint ? 'http' : 'login' in endpoint ? 'redis' : 'text';
};

const protocolIn = (reply: Buffer): string | null => {
  const text = reply.toString('latin1');
  if (text.startsWith('HTTP/'))
    return (
      Object.entries(PROTOCOLS).find(([, { httpHint }]) => httpHint && text.includes(httpHint))?.[0] ?? 'http'
    );
  // The settings with which HTTP/2 begins. A port of etcd may speak only that.
  if (reply[0] === 0 && reply[3] === 4 && reply.subarray(4, 9).every((byte) => byte === 0)) return 'http';
  if (/^-[A-Z]+ /.test(text)) return 'redis';
  // PgBouncer answers with an error of PostgreSQL's protocol.
  if (text.startsWith('E') && text.includes('SFATAL\0')) return 'postgresql';
  const greeted = greetingIn(reply)?.protocol ?? 'other';
  return greeted === 'other' ? null : greeted;
};

/** Whether a server agrees to HTTP/2 in its TLS handshake. Those of gRPC close any other connection without a word. */
const agreesToHttp2 = async (
  { address, access }: Pick<MemberAccess, 'address' | 'access'>,
  connector: Connector,
): Promise<boolean> => {
  const socket = connector.tcp(hostOf(address), portOf(address, 443), access, undefined, ['h2']);
  try {
    await once(
      socket.on('error', () => undefined),
      'secureConnect',
      { signal: AbortSignal.timeout(CONNECT_MS) },
    );
    return 'alpnProtocol' in socket && socket.alpnProtocol === 'h2';
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
};

/** The protocols whose servers log each request in another one. */
const TOUCHY = Object.keys(PROTOCOLS).filter((protocol) => PROTOCOLS[protocol]?.ports !== undefined);

/** What a server has spoken last. The dialog asks again after each change of the credentials. */
const lastSpokenAt = perServer((_connector, _host: string, _port: number): { protocol: string | null } => ({
  protocol: null,
}));

/** The first of these protocols that the server speaks. */
const firstSpoken = async (
  protocols: readonly string[],
  request: RequestEndpoint,
): Promise<string | null> => {
  for (const protocol of protocols) {
    const answer = await request({ ...ANY, protocol }, {});
    if (answer === null || answer.outcome === 'tls' || understoodBy(protocol, answer) !== null)
      return protocol;
  }
  return null;
};

/** Detects the protocol of a server that waits for the client. */
const askForProtocol = async (
  { scheme, address, access }: Pick<MemberAccess, 'scheme' | 'address' | 'access'>,
  request: RequestEndpoint,
  connector: Connector,
  last: string | null,
): Promise<Spoken> => {
  const likely = TOUCHY.filter(
    (protocol) => protocol === last || PROTOCOLS[protocol]?.ports?.includes(portOf(address, 0)),
  );
  const usual = await firstSpoken(likely, request);
  if (usual !== null) return { protocol: usual, error: null, isOpen: true };
  const { outcome, body = null, error = null } = (await request(ANY, {})) ?? {};
  if (body !== null) return { protocol: protocolIn(Buffer.from(body)), error: null, isOpen: true };
  if (outcome !== 'reset')
    return { protocol: null, error, isOpen: outcome !== 'refused' && outcome !== 'unreachable' };
  // Servers of binary protocols close the connection.
  const protocol = await firstSpoken(
    TOUCHY.filter((each) => !likely.includes(each)),
    request,
  );
  const isHttp2 =
    protocol === null && scheme === 'https' && (await agreesToHttp2({ address, access }, connector));
  return { protocol: isHttp2 ? 'http' : protocol, error: null, isOpen: true };
};

/**
 * Finds out how to talk to an address, without being taken for an attacker: it lets the server speak first, and else
 * sends one request that is harmless in every protocol. Never throws.
 * @param isAnew ignores what is known of its greeting
 * @param named the protocol that the user has named: no request is sent, and a server that greets in another is an error
 */
export const detectProtocol = async (
  { scheme, address, access }: Pick<MemberAccess, 'scheme' | 'address' | 'access'>,
  request: RequestEndpoint,
  connector: Connector,
  isAnew = false,
  named?: string,
): Promise<Spoken> => {
  const [host, port] = [hostOf(address), portOf(address, scheme === 'https' ? 443 : 80)];
  const greeter = greeterOf(connector, host, port);
  // Another look would be a failed login, and the real one shows just as well whether MySQL is still there.
  const canLogIn = greeter.protocol === 'mysql' && access.authorization !== null;
  if ((isAnew && !canLogIn) || greeter.protocol === undefined) {
    const signal = AbortSignal.timeout(CONNECT_MS);
    try {
      const { protocol = null, ban = null } = (await greeter.learn(signal)) ?? {};
      if (ban !== null) return { protocol, error: withPlace(address, ban), isOpen: true, isBanned: true };
    } catch (cause) {
      const error = signal.aborted ? `no connection to ${address}` : withPlace(address, messageOf(cause));
      return { protocol: null, error, isOpen: false };
    }
  }
  const { protocol = 'none' } = greeter;
  if (protocol === 'ssh')
    return { protocol, error: `${address} is an SSH server; check the port`, isOpen: true };
  if (named !== undefined && protocol !== named && protocol !== 'none')
    return { protocol: null, error: `${address} doesn’t speak ${named}; check the port`, isOpen: true };
  if (named !== undefined) return { protocol: named, error: null, isOpen: true };
  if (PROTOCOLS[protocol]?.greets === true) return { protocol, error: null, isOpen: true };
  const last = lastSpokenAt(connector, host, port);
  const spoken = await askForProtocol({ scheme, address, access }, request, connector, last.protocol);
  last.protocol = spoken.protocol;
  return spoken;
};

export const unknownProtocolError = (address: HostPort): string =>
  `${address} speaks no protocol that Quorate knows; check the port, and whether it uses TLS`;

/** Whether `detectProtocol` would have recognized it, because its servers greet or answer every request. */
const isRecognizable = (protocol: string): boolean =>
  protocol === 'http' || PROTOCOLS[protocol]?.greets === true;

/** The systems that may run at an address. @param protocol null: `detectProtocol` has recognized none */
export const systemsSpeaking = <System extends Adapter>(
  protocol: string | null,
  systems: readonly System[],
): System[] =>
  systems.filter(({ endpoints }) =>
    Object.values(endpoints)
      .map(protocolOf)
      .some((each) => (protocol === null ? each !== null && !isRecognizable(each) : each === protocol)),
  );

/** The protocol that an answer shows. Any reply to a text is a response, also that of a server which has just started. */
const understoodBy = (
  sent: string,
  { outcome, status, body }: Pick<ProbeAnswer, 'outcome' | 'status' | 'body'>,
): string | null => {
  if (outcome !== 'ok' && status === null) return null;
  if (sent !== 'text' && sent !== 'redis') return sent;
  const reply = Buffer.from(body ?? []);
  return protocolIn(reply) ?? (/^[\t\n\r -~]+$/.test(reply.toString('latin1')) ? sent : null);
};

/**
 * Sends no other protocol to an address once it has understood one.
 * @param known is updated by the answers
 */
export const inOneProtocol =
  (request: RequestEndpoint, known: { protocol: string | null }): RequestEndpoint =>
  (endpoint, fields) => {
    const protocol = protocolOf(endpoint);
    if (protocol === null) return request(endpoint, fields);
    if (protocol !== (known.protocol ?? protocol)) return null;
    return (
      request(endpoint, fields)?.then((answer) => {
        known.protocol ??= understoodBy(protocol, answer);
        return answer;
      }) ?? null
    );
  };
