import { once } from 'node:events';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

import type { API } from '@platformatic/kafka';

import type { ClientReport, ClientResult } from '#lib/model/targets/client-check.ts';
import { ClientError, failureOf, LoginRefused, TooLarge } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';
import { reportIfDue } from '#lib/probes/client-report.ts';
import { runStep } from '#lib/probes/queued-attempt.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

import { listBrokers } from '../brokers.ts';
import { WRITE_TOPIC } from '../kafka.ts';
import { diskLimitsOf } from '../log-directories.ts';
import type { Library } from '../partitions.ts';
import { callOver, METADATA_API } from '../requests.ts';
import { connectKafka, describeError, UNAUTHORIZED } from './connection.ts';

const UNKNOWN_TOPIC = 3;
const TOPIC_EXISTS = 36;
const ACKS_ALL = -1;
const MAX_REPLICAS = 3;
const CREATED_POLL_MS = 100;
const OF_THE_CHECK = /AUTHORIZATION|INVALID_(?:TOPIC|TIMESTAMP|RECORD)|POLICY|UNSUPPORTED|TOO_LARGE/;
/** Kafka deletes only whole segments. */
const SETTINGS = { 'cleanup.policy': 'delete', 'retention.ms': '3600000', 'segment.ms': '3600000' };

const nameOf = (library: Library, code: number): string =>
  library.protocolErrorsCodesById[code] ?? `error ${code}`;

const refusalOf = (library: Library, code: number): ClientError =>
  new ClientError(OF_THE_CHECK.test(nameOf(library, code)) ? 'denied' : 'failed', nameOf(library, code));

/** Connects to a broker. One without connections left still completes the TCP handshake, so it must also answer. */
const open = async (attempt: Attempt) => {
  const { target, connector, clock, caller, signal, keepOpen } = attempt;
  let socket: Socket | undefined;
  let isUnreached = true;
  keepOpen?.(() => (socket?.connecting === false ? { isUnreached, progress: socket.bytesRead } : null));
  const options = { connector, clock, caller, onSocket: (opened: Socket) => void (socket = opened) };
  const timeout = (signal.aborted ? Promise.resolve() : once(signal, 'abort')).then(() =>
    Promise.reject(signal.reason),
  );
  try {
    const { library, connection } = await Promise.race([connectKafka(target, options, signal), timeout]);
    const call = <A extends unknown[], T>(api: API<A, T>, ...request: A): Promise<T> =>
      Promise.race([callOver(library, connection)(api, ...request), timeout]);
    const { apiKeys } = await call(library.apiVersionsV3.api, 'quorate', '1');
    isUnreached = false;
    return { library, call, apiKeys, isBroker: apiKeys.some(({ apiKey }) => apiKey === METADATA_API) };
  } catch (cause) {
    if (cause instanceof TooLarge) throw cause;
    if (signal.aborted) throw new ClientError('unreachable', 'no connection in time');
    const { outcome, error, status } = describeError(cause);
    // `connectKafka` has counted the refusal, and holds the next login back.
    if (status === UNAUTHORIZED) throw new LoginRefused(error, 'passing');
    throw new ClientError(outcome === 'tls' || outcome === 'http-status' ? 'denied' : 'unreachable', error);
  }
};
type Broker = Awaited<ReturnType<typeof open>>;

const describeTopic = async ({ library, call }: Broker, name: string) => {
  const { brokers, topics } = await call(library.metadataV12.api, [name], false);
  const { errorCode = UNKNOWN_TOPIC, partitions = [] } = topics[0] ?? {};
  if (errorCode !== 0 && errorCode !== UNKNOWN_TOPIC) throw refusalOf(library, errorCode);
  return { brokers, partitions: partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex) };
};

/** With a partition for each broker. `min.insync.replicas` stays the cluster's default, as for other topics. */
const createTopic = async (broker: Broker, name: string, { target }: Attempt, signal: AbortSignal) => {
  const { library, call, apiKeys } = broker;
  const count = (await listBrokers(library, call, apiKeys)).brokers.length;
  const topic = {
    name,
    numPartitions: count,
    replicationFactor: Math.min(MAX_REPLICAS, count),
    assignments: [],
    configs: Object.entries(SETTINGS).map(([key, value]) => ({ name: key, value })),
  };
  const { topics } = await call(library.createTopicsV7.api, [topic], target.write?.timeoutMs ?? 0, false);
  const code = topics[0]?.errorCode ?? 0;
  if (code !== 0 && code !== TOPIC_EXISTS) throw refusalOf(library, code);
  for (;;) {
    await sleep(CREATED_POLL_MS, null, { signal });
    const found = await describeTopic(broker, name);
    if (found.partitions.length > 0) return found;
  }
};

const findTopic = async (attempt: Attempt, name: string) => {
  const found = await runStep(attempt, 'lookup', async (step) => {
    const broker = await open(step);
    if (!broker.isBroker)
      throw new ClientError('denied', 'it is a controller; give a broker in seeds or write_check.address');
    return describeTopic(broker, name);
  });
  if (found.partitions.length > 0) return found;
  const create = async (step: Attempt) => createTopic(await open(step), name, step, attempt.signal);
  return runStep(attempt, 'create', create).catch((cause: unknown) => {
    // Other topics may well take writes.
    throw new ClientError(
      'denied',
      `the topic ${name} can’t be created: ${failureOf(cause, attempt.signal).error}`,
    );
  });
};

type Written = Pick<ClientResult, 'outcome' | 'error' | 'durationMs'>;

/** Appends a record to each partition that a broker leads. */
const produce = async (
  attempt: Attempt,
  topic: string,
  partitions: readonly number[],
): Promise<Written[]> => {
  const { target, clock, signal } = attempt;
  const { library, call } = await open(attempt);
  const value = Buffer.from('quorate');
  const records = partitions.map((partition) => ({ topic, partition, key: value, value }));
  const began = clock.mono();
  const response = await call(library.produceV11.api, ACKS_ALL, target.write?.timeoutMs ?? 0, records);
  const responses = typeof response === 'object' ? response.responses : [];
  return partitions.map((partition) => {
    const code =
      responses[0]?.partitionResponses.find(({ index }) => index === partition)?.errorCode ?? UNKNOWN_TOPIC;
    return code === 0
      ? { outcome: 'ok', durationMs: clock.mono() - began }
      : failureOf(refusalOf(library, code), signal);
  });
};

const write: ClientRequest = async (attempt) => {
  const topic = attempt.target.write?.name ?? WRITE_TOPIC;
  const { brokers, partitions } = await findTopic(attempt, topic);
  const byLeader = Array.from(
    Map.groupBy(partitions, ({ leaderId }) => leaderId),
    async ([id, led]): Promise<Written[]> => {
      const indexes = led.map(({ partitionIndex }) => partitionIndex);
      const leader = brokers.find(({ nodeId }) => nodeId === id);
      if (leader === undefined) return [{ outcome: 'failed', error: `${topic}-${indexes[0]} has no leader` }];
      const { host, port } = leader;
      const results = await runStep(
        { ...attempt, target: { ...attempt.target, host, port } },
        'write',
        (step) => produce(step, topic, indexes),
      ).catch((cause: unknown): Written[] => [failureOf(cause, attempt.signal)]);
      return results.map((each) =>
        each.outcome === 'ok' ? each : { ...each, error: `broker ${id} at ${host}:${port}: ${each.error}` },
      );
    },
  );
  const results = (await Promise.all(byLeader)).flat();
  const failure =
    results.find(({ outcome }) => outcome === 'failed') ?? results.find(({ outcome }) => outcome !== 'ok');
  if (failure !== undefined)
    return { ...failure, isPartial: results.some(({ outcome }) => outcome === 'ok') };
  const covered = new Set(partitions.flatMap(({ isrNodes }) => isrNodes));
  return {
    durationMs: Math.max(...results.map(({ durationMs = 0 }) => durationMs)),
    isPartial: brokers.some(({ nodeId }) => !covered.has(nodeId)),
  };
};

/** Only this check has a connection to the broker of a node that is also a controller. */
const read: ClientRequest = async (attempt) => {
  const began = attempt.clock.mono();
  const { library, call, isBroker } = await open(attempt);
  const ask = async (last: ClientReport | null) => ({
    limits: isBroker ? await diskLimitsOf(library, call, last?.limits ?? []) : [],
  });
  return { did: 'connect', ...(await reportIfDue(attempt, began, ask)) };
};

export const client: SystemClient = { read, write };
