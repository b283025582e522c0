import { hostOf, parseHostPort, portOf, toHostPort } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import { classify, messageOf } from '#lib/probes/probe-result.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';
import { createSessionProber } from '#lib/probes/session-probe.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { createKafkaReader } from '../requests.ts';
import type { KafkaRequest } from '../requests.ts';
import { causesOf, connectKafka } from './connection.ts';

type KafkaTarget = WireTarget<KafkaRequest>;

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

const describe = (error: unknown) => {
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

/** One node that doesn't respond mustn't use up the time of a request to several. */
const OTHERS_MS: Ms = 2500;

/** Closes connections when it is aborted. */
type Stop = AbortController;

/**
 * The brokers last listed, by a cluster's first address. Probers end with each change of the active controller, and
 * controllers don't know the addresses of brokers.
 */
const lastBrokers = new Map<HostPort, readonly HostPort[]>();

const addressAt = (host: string, port: number): HostPort =>
  toHostPort(`${host.includes(':') ? `[${host}]` : host}:${port}`);

/**
 * Connects to the node itself, or for a request about the whole cluster to any broker. Controllers respond to those
 * only if the cluster's known addresses are all controllers.
 */
const createConnecting = (target: KafkaTarget, connector: Connector) => {
  const own = addressAt(target.host, target.port);
  const [seed = own] = target.others;
  let addresses: readonly HostPort[] = [
    ...new Set([seed, ...(lastBrokers.get(seed) ?? []), ...target.others, own]),
  ];
  /** Where this node listens if it is also a broker like the seed. */
  const beside = addressAt(target.host, portOf(seed, target.port));

  const placeOf = (address: HostPort) => ({
    ...target,
    host: hostOf(address),
    port: portOf(address, target.port),
  });
  const connect = async (address: HostPort, { signal }: Stop) => {
    const { library, connection } = await connectKafka(placeOf(address), connector, signal);
    const reader = createKafkaReader(library, connection, target.isTls, async (other) => {
      const place = placeOf(toHostPort(other));
      return (await connectKafka(place, connector, signal, OTHERS_MS)).connection;
    });
    return { connection, reader };
  };
  /** Null unless a broker of this very cluster runs beside the controller. */
  const connectBeside = async (stop: Stop) => {
    const found = await connect(beside, stop);
    return (await found.reader.controllers()).includes(own) ? found : null;
  };
  return {
    connect: async (stop: Stop): Promise<Awaited<ReturnType<typeof connect>>> => {
      if (target.request === 'member') return connect(own, stop);
      let failure: unknown = null;
      let controller: Awaited<ReturnType<typeof connect>> | null = null;
      for (const address of addresses) {
        const found = await connect(address, stop).catch((error: unknown) => void (failure = error));
        const brokers = (await found?.reader.brokers()) ?? null;
        if (found === undefined) continue;
        if (brokers !== null) {
          const listed = brokers.flatMap((each) => {
            const parsed = parseHostPort(each);
            return parsed.ok ? [parsed.address] : [];
          });
          lastBrokers.set(seed, listed);
          addresses = [...new Set([address, ...listed, ...addresses])];
          controller?.connection.close(() => undefined);
          return found;
        }
        if (controller === null) controller = found;
        else found.connection.close(() => undefined);
      }
      if (failure === null && controller !== null) return controller;
      controller?.connection.close(() => undefined);
      const last = addresses.includes(beside) ? null : await connectBeside(stop).catch(() => null);
      if (last === null) throw failure;
      return last;
    },
    /** The first address didn't respond in time. */
    skip: () => {
      addresses = [...addresses.slice(1), ...addresses.slice(0, 1)];
    },
  };
};

/** Sends requests over Kafka's own protocol, through a library that is loaded when the first node accepts connections. */
export const createKafkaProber = (target: KafkaTarget, options: ProberOptions): Prober => {
  const connecting = createConnecting(target, options.connector);
  return createSessionProber(
    target,
    {
      open: async (stop) => {
        const { connection, reader } = await connecting.connect(stop);
        return {
          read: () => reader.read(target.request),
          onClose: (closed) => void connection.on('close', closed),
        };
      },
      describe,
      onTimeout: connecting.skip,
    },
    options,
  );
};
