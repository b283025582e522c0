/** What a server has committed, as far as its GTIDs tell. */
export interface Committed {
  /** Grows by one with each transaction, alike on a source and its replicas. Null: it has no GTIDs. */
  readonly position: number | null;
  /** For each server that has written any of it: its name in GTIDs, a space, and its last number. Null: some may be missing. */
  readonly origins: readonly string[] | null;
  /** Those entries for what this server has written itself. */
  readonly own: readonly string[];
}

/** @param executed `gtid_executed`, as in `UUID:1-5:7:TAG:1-2,UUID:1`. Null: GTIDs are off */
export const committedInMysql = (executed: string | null, uuid: string): Committed => {
  const last = new Map<string, number>();
  let count = 0;
  for (const set of (executed ?? '').toLowerCase().split(',')) {
    const [server = '', ...parts] = set.trim().split(':');
    let origin = server;
    for (const part of parts) {
      const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(part) ?? [];
      if (from === undefined) origin = `${server}:${part}`;
      else {
        count += Number(to) - Number(from) + 1;
        last.set(origin, Number(to));
      }
    }
  }
  const origins = [...last].map((entry) => entry.join(' '));
  return executed === null
    ? { position: null, origins: null, own: [] }
    : { position: count, origins, own: origins.filter((entry) => entry.startsWith(uuid.toLowerCase())) };
};

export interface MariadbGtids {
  /** `gtid_binlog_state` and `gtid_slave_pos`, as in `0-1-100,0-2-7`: the domain, the server and a number that counts the domain. */
  readonly logged: string;
  readonly replicated: string;
  readonly domain: string;
  readonly serverId: string;
  readonly logsReplicated: boolean;
}

const gtidsIn = (list: string): { domain: string; server: string; number: number }[] =>
  [...list.matchAll(/(\d+)-(\d+)-(\d+)/g)].map(([, domain = '', server = '', number]) => ({
    domain,
    server,
    number: Number(number),
  }));

/** Only its own domain counts for the position: a replica that began with a dump may never have seen an older one. */
export const committedInMariadb = ({
  logged,
  replicated,
  domain,
  serverId,
  logsReplicated,
}: MariadbGtids): Committed => {
  const all = gtidsIn(`${logged},${replicated}`);
  const entryOf = (gtid: (typeof all)[number]): string => `${gtid.domain}-${gtid.server} ${gtid.number}`;
  const numbers = all.flatMap((gtid) => (gtid.domain === domain ? gtid.number : []));
  return {
    position: numbers.length === 0 ? null : Math.max(...numbers),
    origins: logged !== '' && (logsReplicated || replicated === '') ? all.map(entryOf) : null,
    own: gtidsIn(logged).flatMap((gtid) => (gtid.server === serverId ? entryOf(gtid) : [])),
  };
};

/** The entries of a replica's `own` that go beyond the `origins` of its source. */
export const errantOf = (own: readonly string[], origins: readonly string[]): string[] => {
  const had = origins.map((entry) => entry.split(' '));
  return own.filter((entry) => {
    const [origin, last] = entry.split(' ');
    return !had.some(([name, number]) => name === origin && Number(number) >= Number(last));
  });
};
