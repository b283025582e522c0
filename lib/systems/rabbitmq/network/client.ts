import { connect } from '#lib/probes/client-attempt.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';
import { unlessTurnedAway } from '#lib/systems/service/client-errors.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';
import { readOrConnect } from '#lib/systems/service/read-or-connect.ts';

import { NO_LOGIN, usesTls, withChannel } from './session.ts';
import { write } from './write-check.ts';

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

export const client: SystemClient = {
  read: unlessTurnedAway(readOrConnect(read, connectOnly, false)),
  write: unlessTurnedAway(write),
};
