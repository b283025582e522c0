import { ClientError } from '#lib/probes/client-attempt.ts';

import { channelsOf, dialectOf, hiddenChannels, mayReplicate, NO_CHANNELS } from '../channels.ts';
import type { Channels, NamedRow } from '../channels.ts';
import type { MysqlConnection } from './connection.ts';
import { unlessRefused } from './gated.ts';

/** Whether a server shows signs of replication from elsewhere, as far as any user can see. */
type HasSigns = () => boolean | Promise<boolean>;

/** Reads a server's channels. It counts and may log each denied query, so that is repeated only if there are signs of any. */
export const createChannelReader = async ({
  rows,
  namedRows,
}: MysqlConnection): Promise<(hasSigns: HasSigns) => Promise<Channels>> => {
  const [[version = ''] = []] = await rows('SELECT @@version');
  const dialect = dialectOf(version);
  let isDenied = false;
  return async (hasSigns) => {
    if (isDenied && !(await hasSigns())) return NO_CHANNELS;
    const wasDenied = isDenied;
    const listed = await unlessRefused<readonly NamedRow[] | null>(namedRows(dialect.query), null);
    isDenied = listed === null;
    if (listed !== null) return channelsOf(listed);
    return wasDenied || (await hasSigns()) ? hiddenChannels(dialect) : NO_CHANNELS;
  };
};

/**
 * For a server with such signs. No write is planned for a standby, but the status may be outdated or unreadable.
 * @throws ClientError unless it is known to have no channel
 */
export const assertNoChannels = async (connection: MysqlConnection): Promise<void> => {
  const channels = await (await createChannelReader(connection))(() => true);
  if (!mayReplicate(channels)) return;
  const denial = channels.mayHaveSources ? channels.sourceError : null;
  throw new ClientError('denied', denial ?? 'Quorate doesn’t write to a standby');
};
