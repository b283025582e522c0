import type { Rules } from '#lib/consensus/readings/rules.ts';

/** The asynchronous replication that a server receives. See the fields with the same names. */
export interface Channels {
  readonly sources: readonly string[];
  readonly runningSources: readonly string[];
  readonly sourceError: string | null;
  readonly mayHaveSources: boolean;
  readonly lastError: string | null;
}

export const NO_CHANNELS: Channels = {
  sources: [],
  runningSources: [],
  sourceError: null,
  mayHaveSources: false,
  lastError: null,
};

/** A row by the names of its columns. */
export type NamedRow = Readonly<Record<string, string>>;

export interface Dialect {
  /** Lists all channels, except those of Group Replication. */
  readonly query: string;
  readonly privilege: string;
}

/** @param version `@@version` */
export const dialectOf = (version: string): Dialect => {
  if (version.includes('MariaDB')) return { query: 'SHOW ALL SLAVES STATUS', privilege: 'SLAVE MONITOR' };
  const hasOldNames = /^(?:5\.|8\.0\.(?:1?\d|2[01])\b)/.test(version);
  return { query: `SHOW ${hasOldNames ? 'SLAVE' : 'REPLICA'} STATUS`, privilege: 'REPLICATION CLIENT' };
};

const nameOf = (row: NamedRow): string => (row.Channel_Name ?? row.Connection_name) || 'default';

const isRunning = (row: NamedRow): boolean =>
  ['IO', 'SQL'].every(
    (thread) => (row[`Replica_${thread}_Running`] ?? row[`Slave_${thread}_Running`]) === 'Yes',
  );

/** Only the number, because panels show it. */
const errorOf = (row: NamedRow): string => {
  const number = Number(row.Last_SQL_Errno) || Number(row.Last_IO_Errno);
  return `the channel “${nameOf(row)}” ${number > 0 ? `has error ${number}` : 'isn’t running'}`;
};

/** The first error of some channels, without the count of attempts; null: they have none. It may quote the application's data. */
export const errorTextOf = (rows: readonly NamedRow[]): string | null =>
  rows
    .flatMap((row) => row.Last_SQL_Error || row.Last_IO_Error || [])[0]
    ?.replace(/This was attempt .*?attempts\. /, '') ?? null;

/** Converts the rows of a dialect's query. */
export const channelsOf = (rows: readonly NamedRow[]): Channels => ({
  sources: rows.map(nameOf),
  runningSources: rows.filter(isRunning).map(nameOf),
  sourceError:
    rows
      .filter((row) => !isRunning(row))
      .map(errorOf)
      .join(', ') || null,
  mayHaveSources: false,
  lastError: errorTextOf(rows),
});

/** For a server that may have channels, but doesn't list them for our user. */
export const hiddenChannels = ({ privilege }: Dialect): Channels => ({
  ...NO_CHANNELS,
  sourceError: `Quorate’s user needs the privilege ${privilege} to tell whether this cluster is a standby`,
  mayHaveSources: true,
});

export const mayReplicate = ({ sources, mayHaveSources }: Channels): boolean =>
  sources.length > 0 || mayHaveSources;

/** For a status that has `Channels` under the key `channels`. */
export const channelRules: Rules = {
  sources: { strings: 'channels.sources[*]' },
  runningSources: [{ strings: 'channels.runningSources[*]' }, { derive: () => [] }],
  sourceError: { json: 'channels.sourceError' },
  mayHaveSources: { json: 'channels.mayHaveSources' },
  lastError: { json: 'channels.lastError' },
};
