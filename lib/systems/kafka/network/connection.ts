import { once } from 'node:events';
import { isIP } from 'node:net';

import type { Connection, SASLMechanismValue } from '@platformatic/kafka';

import { tlsOptions } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import { classify, messageOf } from '#lib/probes/probe-result.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

export type KafkaLibrary = typeof import('@platformatic/kafka');

export interface KafkaPlace {
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  readonly access: Access;
}

/** A connection to a Kafka node, with the library that encodes its requests. */
export interface KafkaConnection {
  readonly library: KafkaLibrary;
  readonly connection: Connection;
}

/** By default, the caller has its own, shorter deadlines. */
const TIMEOUT_MS: Ms = 30_000;
/** In order of preference. */
const PASSWORD_MECHANISMS: readonly SASLMechanismValue[] = ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN'];

let loaded: KafkaLibrary | null = null;

/** The library needs 60 MB of memory, so it is loaded only if something accepts connections at the address. */
const load = async (
  { host, port }: KafkaPlace,
  connector: Connector,
  signal: AbortSignal,
): Promise<KafkaLibrary> => {
  if (loaded !== null) return loaded;
  const socket = connector.tcp(host, port);
  try {
    await once(socket, 'connect', { signal });
  } finally {
    socket.destroy();
  }
  return (loaded ??= await import('@platformatic/kafka'));
};

const saslOf = (authorization: string | null, mechanism: SASLMechanismValue) => {
  const [scheme = '', credentials = ''] = (authorization ?? '').split(' ');
  if (scheme === '') return {};
  if (scheme.toLowerCase() !== 'basic')
    return { sasl: { mechanism: 'OAUTHBEARER' as const, token: credentials } };
  const [, username = '', password = ''] =
    /^([^:]*):([^]*)$/.exec(Buffer.from(credentials, 'base64').toString()) ?? [];
  return { sasl: { mechanism, username, password } };
};

/** An error and its causes, outermost first. */
const causesOf = (error: unknown): readonly object[] =>
  typeof error === 'object' && error !== null
    ? [error, ...causesOf('cause' in error ? error.cause : null)]
    : [];

/** The SASL mechanisms that a node offered when it rejected ours. */
const offeredIn = (error: unknown): readonly string[] => {
  for (const cause of causesOf(error)) {
    const response = 'response' in cause ? cause.response : null;
    if (typeof response !== 'object' || response === null || !('mechanisms' in response)) continue;
    const { mechanisms } = response;
    if (Array.isArray(mechanisms)) return mechanisms.filter((each) => typeof each === 'string');
  }
  return [];
};

/**
 * Connects to a Kafka node. Basic credentials are sent by SCRAM if the node offers it, otherwise as PLAIN.
 * @param timeoutMs for the connection and for each request
 */
export const connectKafka = async (
  place: KafkaPlace,
  connector: Connector,
  signal: AbortSignal,
  timeoutMs: Ms = TIMEOUT_MS,
): Promise<KafkaConnection> => {
  const library = await load(place, connector, signal);
  const connect = async (mechanism: SASLMechanismValue): Promise<KafkaConnection> => {
    const address = await connector.resolve(place.host, place.port, signal);
    const tls = { ...tlsOptions(place.access) };
    const connection = new library.Connection('quorate', {
      connectTimeout: timeoutMs,
      requestTimeout: timeoutMs,
      ...saslOf(place.access.authorization, mechanism),
      ...(place.isTls ? { tls: isIP(place.host) === 0 ? { servername: place.host, ...tls } : tls } : {}),
    });
    connection.on('error', () => undefined); // requests in flight fail with it
    const abort = (): void => void connection.socket.destroy();
    signal.throwIfAborted();
    const connecting = connection.connect(address, place.port);
    signal.addEventListener('abort', abort);
    connector.watch(connection.socket, address);
    await connecting;
    connector.certificates.note(place.host, place.port, place.access, connection.socket);
    return { library, connection };
  };
  const [preferred = 'PLAIN'] = PASSWORD_MECHANISMS;
  try {
    return await connect(preferred);
  } catch (error) {
    const offered = offeredIn(error);
    const other = PASSWORD_MECHANISMS.find((each) => offered.includes(each));
    if (other === undefined) throw error;
    return connect(other);
  }
};

/** Status of a response that rejects our credentials. */
const UNAUTHORIZED = 401;

/** Codes of the library's own errors; all others are those of Node. */
const LIBRARY_CODE = /^PLT_KFK_/;

/** A node's own words for a refusal. The library only names the request. */
const reasonIn = (cause: object): string[] => {
  const response = 'response' in cause ? cause.response : null;
  const reason =
    typeof response === 'object' && response !== null && 'errorMessage' in response
      ? response.errorMessage
      : null;
  return typeof reason === 'string' && reason !== '' ? [reason] : [];
};

/** What an error of the library means for a probe. */
export const describeError = (error: unknown) => {
  const causes = causesOf(error);
  const system = causes.findLast((cause) => 'code' in cause && !LIBRARY_CODE.test(String(cause.code)));
  const rejects = causes.some((cause) => 'code' in cause && cause.code === 'PLT_KFK_AUTHENTICATION');
  const responds = causes.some(
    (cause) => 'code' in cause && /RESPONSE|USER|PROTOCOL/.test(String(cause.code)),
  );
  return {
    outcome:
      rejects || (responds && system === undefined) ? ('http-status' as const) : classify(system ?? error),
    error: causes.flatMap(reasonIn)[0] ?? messageOf(causes.at(-1) ?? error),
    status: rejects ? UNAUTHORIZED : null,
  };
};
