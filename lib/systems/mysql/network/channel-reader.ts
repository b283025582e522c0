import { codeOf } from '#lib/model/code-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { ClientError } from '#lib/probes/client-attempt.ts';

import { channelsOf, dialectOf, hiddenChannels, mayReplicate, NO_CHANNELS } from '../channels.ts';
import type { Channels } from '../channels.ts';
import type { MysqlConnection } from './connection.ts';

const RETRY_MS: Ms = 30_000;

/** Whether a server shows signs of replication from elsewhere, as far as any user can see. */
type HasSigns = () => boolean | Promise<boolean>;

/** Reads a server's channels. It counts and may log each denied query, so that is repeated only if there are signs of any. */
export const createChannelReader = async (
  { rows, namedRows, logInAgain }: MysqlConnection,
  clock: Clock,
): Promise<(hasSigns: HasSigns) => Promise<Channels>> => {
  const [[version = ''] = []] = await rows('SELECT @@version');
  const dialect = dialectOf(version);
  let deniedAt: Ms | null = null;
  return async (hasSigns) => {
    if (deniedAt !== null) {
      if (!(await hasSigns())) return NO_CHANNELS;
      if (clock.mono() - deniedAt < RETRY_MS) return hiddenChannels(dialect);
      deniedAt = null;
      // A session keeps the global privileges that its user had at the login.
      await logInAgain();
    }
    try {
      return channelsOf(await namedRows(dialect.query));
    } catch (cause) {
      if (codeOf(cause) !== 'ER_SPECIFIC_ACCESS_DENIED_ERROR') throw cause;
      deniedAt = clock.mono();
      return (await hasSigns()) ? hiddenChannels(dialect) : NO_CHANNELS;
    }
  };
};

/**
 * For a server with such signs. No write is planned for a standby, but the status may be outdated or unreadable.
 * @throws ClientError unless it is known to have no channel
 */
export const assertNoChannels = async (connection: MysqlConnection, clock: Clock): Promise<void> => {
  const channels = await (await createChannelReader(connection, clock))(() => true);
  if (!mayReplicate(channels)) return;
  const denial = channels.mayHaveSources ? channels.sourceError : null;
  throw new ClientError('denied', denial ?? 'Quorate doesn’t write to a standby');
};
