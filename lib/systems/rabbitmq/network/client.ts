import type { ConfirmChannel } from 'amqplib';

import { ClientError, connect } from '#lib/probes/client-attempt.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';
import { unlessTurnedAway } from '#lib/systems/service/client-errors.ts';
import type { SystemClient } from '#lib/systems/service/clients.ts';
import { readOrConnect } from '#lib/systems/service/read-or-connect.ts';

import { usesTls, withChannel } from './session.ts';

const QUEUE = 'quorate-write-check';
const NO_LOGIN = 'RabbitMQ needs a login; set basic_auth';
/** One message, on as many nodes as is usual at most, so that the queue doesn't lower the margin. */
const ARGUMENTS = { 'x-queue-type': 'quorum', 'x-max-length': 1, 'x-quorum-initial-group-size': 5 };

/** A node doesn't log a client that leaves before its first byte. */
const connectOnly: ClientRequest = async (attempt) => {
  await connect({ ...attempt, target: { ...attempt.target, isTls: usesTls(attempt.target) } });
  return { did: 'connect' };
};

/** Opens a virtual host and a channel. Anything more would need permissions on an exchange or a queue. */
const read: ClientRequest = async (attempt) =>
  attempt.target.access.authorization === null
    ? { ...(await connectOnly(attempt)), error: NO_LOGIN }
    : withChannel(attempt, '/', async () => ({}));

/** @returns whether the queue exists. A message that reaches none is returned, and then confirmed. */
const publish = (channel: ConfirmChannel, queue: string): Promise<boolean> =>
  new Promise((resolve, reject) => {
    let isRouted = true;
    channel.once('return', () => (isRouted = false));
    channel.sendToQueue(queue, Buffer.from('quorate'), { mandatory: true, persistent: true }, (error) =>
      error === null ? resolve(isRouted) : reject(new ClientError('failed', 'the message wasn’t confirmed')),
    );
  });

/** Publishes to a quorum queue, and waits until a majority of its replicas has the message. */
const write: ClientRequest = async (attempt) => {
  const { target, clock } = attempt;
  if (target.access.authorization === null) throw new ClientError('denied', NO_LOGIN);
  const [, vhost, queue = QUEUE] = /^(?:(.*)\/)?([^/]+)?$/.exec(target.write?.name ?? QUEUE) ?? [];
  return withChannel(attempt, vhost || '/', async (channel) => {
    let began = clock.mono();
    if (!(await publish(channel, queue))) {
      await channel.assertQueue(queue, { durable: true, arguments: ARGUMENTS });
      began = clock.mono();
      if (!(await publish(channel, queue))) throw new ClientError('failed', 'the message reached no queue');
    }
    // Other queues have their own leaders.
    return { durationMs: clock.mono() - began, isPartial: true };
  });
};

export const client: SystemClient = {
  read: unlessTurnedAway(readOrConnect(read, connectOnly, false)),
  write: unlessTurnedAway(write),
};
