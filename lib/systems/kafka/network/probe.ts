import type { Socket } from 'node:net';

import { hostOf, parseHostPort, portOf, toHostPort } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';
import { createSessionProber } from '#lib/probes/session-probe.ts';
import type { Session, SessionKind } from '#lib/probes/session-probe.ts';
import type { WireProtocol } from '#lib/systems/service/driver.ts';

import { createKafkaReader } from '../requests.ts';
import type { KafkaRequest, Voter } from '../requests.ts';
import { openAwaitedChannel, openPlainChannel } from './channel.ts';
import { describeError } from './connection.ts';
import { createRelayedRead, Unheard, withRelay } from './relay.ts';

type KafkaTarget = WireTarget<KafkaRequest>;

/** One node that doesn't respond mustn't use up the time of a request to several. */
const OTHERS_MS: Ms = 2500;

const isOfOneNode = (request: string): boolean => request === 'member' || request === 'settings';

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
 * Connects to a given node, or for a request about the whole cluster to any broker. Controllers respond to those
 * only if the cluster's known addresses are all controllers.
 */
const createConnecting = (
  target: KafkaTarget,
  given: ProberOptions,
  onSocket: (socket: Socket) => void = () => undefined,
) => {
  const options = { ...given, onSocket };
  const open = isOfOneNode(target.request) ? openPlainChannel : openAwaitedChannel;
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
    const { library, connection, call } = await open(placeOf(address), options, signal);
    const reader = createKafkaReader(library, call, target, (other) =>
      open(placeOf(toHostPort(other)), options, signal, OTHERS_MS),
    );
    return { connection, reader, address };
  };
  /** Null unless a broker of this very cluster runs beside the controller. */
  const connectBeside = async (stop: Stop) => {
    const found = await connect(beside, stop);
    return (await found.reader.controllers()).includes(own) ? found : null;
  };
  return {
    own,
    connectTo: connect,
    connect: async (stop: Stop): Promise<Awaited<ReturnType<typeof connect>>> => {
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
    /** The first address didn't respond in time. A relayed heartbeat takes turns only among the known brokers. */
    skip: () => {
      const count =
        target.request === 'member'
          ? new Set([seed, ...(lastBrokers.get(seed) ?? addresses)]).size
          : addresses.length;
      addresses = [...addresses.slice(1, count), ...addresses.slice(0, 1), ...addresses.slice(count)];
    },
  };
};

/** Asks a broker about the controller at the target's address: its own broker, if it has both roles. */
const createRelayedProber = (target: KafkaTarget, options: ProberOptions): Prober => {
  const { own, connect, connectTo, skip } = createConnecting(target, options);
  /** Kept, since brokers can't tell without an active controller. */
  let voter: Voter | null = null;
  const open = async (stop: Stop): Promise<Session> => {
    if (voter === null) {
      const { reader, connection } = await connect(stop);
      voter = await reader.voterAt(own);
      connection.close(() => undefined);
    }
    if (voter === null) throw new Error('no broker lists it as a controller');
    const { id, broker } = voter;
    const { reader, connection, address } = await (broker === null
      ? connect(stop)
      : connectTo(toHostPort(broker), stop));
    return {
      read: createRelayedRead(
        () => reader.voter(id, address),
        () => reader.read('member'),
        broker !== null,
        options.clock,
      ),
      onClose: (closed) => void connection.on('close', closed),
    };
  };
  const describe: SessionKind['describe'] = (error) => {
    const found = describeError(error);
    // Only the refusal of its own broker proves that it has stopped.
    return voter?.broker === null
      ? { ...found, outcome: 'unreachable', isRejection: error instanceof Unheard }
      : found;
  };
  const onReset = (): void => void (voter?.broker != null && options.onReset());
  // It names no socket, so that it ends at a timeout, and turns to another broker.
  const kind: SessionKind = { open, describe, onTimeout: skip };
  return createSessionProber(target, kind, { ...options, onReset });
};

/** When any controller last answered us itself, by a cluster's first address. */
const controllerHeardAt = new Map<HostPort | undefined, Ms>();
const CONTROLLERS_SILENT_MS: Ms = 1500;

/** Sends requests over Kafka's own protocol, through a library that is loaded when the first node accepts connections. */
export const createKafkaProber = (target: KafkaTarget, options: ProberOptions): Prober => {
  const {
    request,
    others: [seed],
  } = target;
  const { clock } = options;
  let onSocket: ((socket: Socket) => void) | undefined;
  const { own, connect, connectTo, skip } = createConnecting(target, options, (socket) => onSocket?.(socket));
  let isBroker = false;
  const open: SessionKind['open'] = async (stop, given) => {
    onSocket = given;
    const { connection, reader } = await (isOfOneNode(request) ? connectTo(own, stop) : connect(stop));
    return {
      read: async () => {
        const response = await reader.read(request);
        isBroker = 'role' in response && response.role === 'broker';
        if ('role' in response && !isBroker) controllerHeardAt.set(seed, clock.mono());
        return response;
      },
      onClose: (closed) => void connection.on('close', closed),
    };
  };
  const direct = createSessionProber(target, { open, describe: describeError, onTimeout: skip }, options);
  if (request !== 'member' || seed === undefined) return direct;
  const isNeeded = (): boolean =>
    !isBroker && clock.mono() - (controllerHeardAt.get(seed) ?? -Infinity) > CONTROLLERS_SILENT_MS;
  return withRelay(direct, createRelayedProber(target, options), isNeeded, clock);
};

export const kafkaProtocol: WireProtocol = {
  createProber: createKafkaProber,
  loadsLibrary: true,
  // It pauses by itself, at each node that it turns to.
  loginPause: 'never',
  isRoaming: (request) => !isOfOneNode(request),
};
