import type { ConfirmChannel } from 'amqplib';

import type { Clock, Ms } from '#lib/model/time.ts';
import { ClientError } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';
import { NotPermitted } from '#lib/systems/service/client-errors.ts';

import { NO_LOGIN, withChannel } from './session.ts';

const QUEUE = 'quorate-write-check';
/** The manual reserves it for the check, so it has no application that could get our messages. */
const OWN_VHOST = 'quorate';

/** On as many nodes as is usual at most, so that the queue doesn't lower the margin. */
const QUORUM = { 'x-queue-type': 'quorum', 'x-quorum-initial-group-size': 5 };
/** Each message pushes out the last one, which needs no permission to read. Up to 0.4.0, every queue was like this. */
const OVERFLOWING = { ...QUORUM, 'x-max-length': 1 };
/** These outrank policies, so whatever a policy expires or pushes out is routed to no queue. */
const ISOLATED = {
  ...QUORUM,
  'x-max-length': 100,
  'x-dead-letter-exchange': '',
  'x-dead-letter-routing-key': 'quorate-discarded',
  'x-dead-letter-strategy': 'at-most-once',
};

const FAILURES = { rejected: 'the message wasn’t confirmed', returned: 'the message reached no queue' };
/** How long the confirmation took, or why there was none. */
type Published = Ms | keyof typeof FAILURES;

/** A message that reaches no queue is returned, and then confirmed. */
const publish = (channel: ConfirmChannel, queue: string, clock: Clock): Promise<Published> =>
  new Promise((resolve) => {
    const began = clock.mono();
    let isRouted = true;
    channel.once('return', () => (isRouted = false));
    channel.sendToQueue(queue, Buffer.from('quorate'), { mandatory: true, persistent: true }, (error) =>
      resolve(error === null ? (isRouted ? clock.mono() - began : 'returned') : 'rejected'),
    );
  });

const writeInOwnVhost = (attempt: Attempt, queue: string): Promise<Published> =>
  withChannel(attempt, OWN_VHOST, async (channel) => {
    const first = await publish(channel, queue, attempt.clock);
    if (typeof first === 'number') return first;
    if (first === 'returned') {
      await channel.assertQueue(queue, { arguments: OVERFLOWING });
      return publish(channel, queue, attempt.clock);
    }
    // With `reject-publish`, a quorum queue takes one message more than its limit.
    if ((await channel.checkQueue(queue)).messageCount <= 1) return first;
    throw new ClientError('denied', `the queue ${queue} is full; exempt it from policies that set overflow`);
  });

const notOurs = (queue: string): ClientError =>
  new ClientError(
    'denied',
    `the queue ${queue} has other arguments or a consumer; set write_check.name to a new queue`,
  );

const hasOtherArguments = (cause: unknown): boolean =>
  cause instanceof NotPermitted && cause.message.includes('inequivalent arg');

const writeBesideOthers = async (attempt: Attempt, vhost: string, queue: string): Promise<Published> => {
  const publishAndPurge = async (channel: ConfirmChannel): Promise<Published> => {
    // This fails for any queue but ours, which must not be purged.
    const { messageCount } = await channel.assertQueue(queue, { arguments: ISOLATED });
    // Under a policy's limit, what an interrupted check has left could keep this message out.
    if (messageCount > 0) await channel.purgeQueue(queue);
    const published = await publish(channel, queue, attempt.clock);
    if (typeof published === 'number') await channel.purgeQueue(queue);
    return published;
  };
  const replace = async (channel: ConfirmChannel): Promise<Published> => {
    const { consumerCount } = await channel.assertQueue(queue, { arguments: OVERFLOWING });
    if (consumerCount > 0) throw notOurs(queue);
    await channel.deleteQueue(queue);
    return publishAndPurge(channel);
  };
  try {
    return await withChannel(attempt, vhost, publishAndPurge).catch((cause: unknown) => {
      if (!hasOtherArguments(cause)) throw cause;
      return withChannel(attempt, vhost, replace);
    });
  } catch (cause) {
    if (hasOtherArguments(cause)) throw notOurs(queue);
    if (cause instanceof NotPermitted && cause.message.includes('access to queue'))
      throw new NotPermitted(`${cause.message}; it needs the permissions configure and read on that queue`);
    throw cause;
  }
};

/** Publishes to a quorum queue, and waits until a majority of its replicas has the message. */
export const write: ClientRequest = async (attempt) => {
  const { access, write: check } = attempt.target;
  if (access.authorization === null) throw new ClientError('denied', NO_LOGIN);
  const [, vhost, queue = QUEUE] = /^(?:(.*)\/)?([^/]+)?$/.exec(check?.name ?? QUEUE) ?? [];
  const published = await (vhost === OWN_VHOST
    ? writeInOwnVhost(attempt, queue)
    : writeBesideOthers(attempt, vhost || '/', queue));
  if (typeof published !== 'number') throw new ClientError('failed', FAILURES[published]);
  // Other queues have their own leaders.
  return { durationMs: published, isPartial: true };
};
