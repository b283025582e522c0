import type { Socket } from 'node:net';

import type { ProbeTarget } from '#lib/model/targets/probe.ts';
import { createExchangeProber, createSuccession } from '#lib/probes/exchange-probe.ts';
import { createHttpProber } from '#lib/probes/http-probe.ts';
import { withBackOff, withConditions, withHandshakes } from '#lib/probes/probe-layers.ts';
import type { TlsPlace } from '#lib/probes/probe-layers.ts';
import { classify, Landing, messageOf } from '#lib/probes/probe-result.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';
import { createTokenProber } from '#lib/probes/token-probe.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';

import { PING, readPong } from '../ceph/ping.ts';
import { createKafkaProber } from '../kafka/network/probe.ts';
import { createMongoProber } from '../mongodb/network/probe.ts';
import { createMysqlProber } from '../mysql/network/probe.ts';
import { createSerfProber } from '../serf/network/probe.ts';

export type { Flight, Prober, ProberOptions } from '#lib/probes/probe-result.ts';

const createTcpProber = (target: Extract<ProbeTarget, { kind: 'tcp' }>, options: ProberOptions): Prober => {
  const where = `${target.host}:${target.port}`;
  let held: Socket | null = null;
  let inFlight = 0;
  let closed = false;
  const hold = (socket: Socket): void => {
    held = socket;
    socket.resume();
    socket.on('error', () => undefined); // 'close' follows and handles it
    socket.once('close', () => {
      if (held !== socket) return;
      held = null;
      if (inFlight === 0 && !closed) options.onReset();
    });
  };
  return {
    probe: (_fresh, done) => {
      inFlight += 1;
      const landing = new Landing(options.clock, (answer) => {
        inFlight -= 1;
        done(answer);
      });
      const socket = options.connector.tcp(target.host, target.port);
      socket.once('error', (error) => landing.land(classify(error), withPlace(where, messageOf(error))));
      socket.once('connect', () => {
        landing.land('ok', null);
        if (held === null && !closed && target.isBrief !== true) hold(socket);
        else socket.destroy();
      });
      return {
        expire: () => {
          const text = `no connection to ${where} after ${landing.elapsedText()}`;
          landing.land('timeout', text, { accepted: false });
          if (held !== socket) socket.destroy();
        },
      };
    },
    close: () => {
      closed = true;
      held?.destroy();
    },
  };
};

const createProtocolProber = (target: ProbeTarget, options: ProberOptions): Prober => {
  if (target.kind === 'http') {
    const { tokenPath, access, check, url } = target;
    if (tokenPath !== undefined && access.authorization?.startsWith('Basic ') === true)
      return createTokenProber(target, tokenPath, options);
    const prober = createHttpProber(target, options);
    return check === undefined ? prober : withConditions(prober, url, check);
  }
  if (target.kind === 'kafka') return createKafkaProber(target, options);
  if (target.kind === 'mysql') return createMysqlProber(target, options);
  if (target.kind === 'mongodb') return createMongoProber(target, options);
  if (target.kind === 'serf') return createSerfProber(target, options);
  if (target.kind === 'ceph')
    return createExchangeProber(target, { send: PING, readReply: readPong }, options);
  const { send, first, isLast } = target;
  if (send === undefined) return createTcpProber(target, options);
  const prober = createExchangeProber(target, { send, isLast }, options);
  return first === undefined
    ? prober
    : createSuccession(createExchangeProber(target, { send: first }, options), prober);
};

const tlsPlaceOf = (target: ProbeTarget): TlsPlace | null => {
  if (target.kind === 'tcp') return target.tls === undefined ? null : { ...target, access: target.tls };
  // Kafka's other sessions remember how far they have read.
  if (target.kind === 'kafka' && target.request !== 'member') return null;
  if (target.kind !== 'http') return 'isTls' in target && target.isTls ? target : null;
  if (!target.url.startsWith('https:')) return null;
  const { hostname: host, port } = new URL(target.url);
  return { host, port: Number(port || 443), access: target.access, reconnectMs: target.reconnectMs };
};

const mayLogIn = (target: ProbeTarget): boolean =>
  'access' in target ? target.access.authorization !== null : 'send' in target;

/** Creates the prober of an endpoint. The caller handles timeouts: one timer wheel serves all probes. */
export const createProber = (target: ProbeTarget, options: ProberOptions): Prober => {
  const prober = mayLogIn(target)
    ? withBackOff((own) => createProtocolProber(target, own), options)
    : createProtocolProber(target, options);
  const place = tlsPlaceOf(target);
  return place === null ? prober : withHandshakes(prober, place, options);
};
