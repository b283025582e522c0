/** What a server has committed, as far as its GTIDs tell. */
export interface Committed {
  /** Grows by one with each transaction, alike on a source and its replicas. Null: it has no GTIDs. */
  readonly position: number | null;
  /** For each server that has written any of it: its name in GTIDs, a space, and its last number. Null: some may be missing. */
  readonly origins: readonly string[] | null;
  /** Those entries for what this server has written itself. */
  readonly own: readonly string[];
  /** Those entries that are known, even if some are missing. `0-*` is any server of that domain. Null: it keeps no GTIDs. */
  readonly history: readonly string[] | null;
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
    ? { position: null, origins: null, own: [], history: null }
    : {
        position: count,
        origins,
        history: origins,
        own: origins.filter((entry) => entry.startsWith(uuid.toLowerCase())),
      };
};

export interface MariadbGtids {
  /** `gtid_binlog_state` and `gtid_slave_pos`, as in `0-1-100,0-2-7`: the domain, the server and a number that counts the domain. */
  readonly logged: string;
  readonly replicated: string;
  readonly domain: string;
  readonly serverId: string;
  readonly hasLog: boolean;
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
  hasLog,
  logsReplicated,
}: MariadbGtids): Committed => {
  const all = gtidsIn(`${logged},${replicated}`);
  const entryOf = (gtid: (typeof all)[number]): string => `${gtid.domain}-${gtid.server} ${gtid.number}`;
  const numbers = all.flatMap((gtid) => (gtid.domain === domain ? gtid.number : []));
  return {
    position: numbers.length === 0 ? null : Math.max(...numbers),
    origins: logged !== '' && (logsReplicated || replicated === '') ? all.map(entryOf) : null,
    own: gtidsIn(logged).flatMap((gtid) => (gtid.server === serverId ? entryOf(gtid) : [])),
    // Of what it has replicated without logging it, only the last GTID of each domain is left.
    history: hasLog
      ? [...all, ...gtidsIn(logsReplicated ? '' : replicated).map((gtid) => ({ ...gtid, server: '*' }))].map(
          entryOf,
        )
      : null,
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

const entriesIn = (history: readonly string[]): { origin: string; last: number }[] =>
  history.map((entry) => entry.split(' ')).map(([origin = '', last]) => ({ origin, last: Number(last) }));

/** The GTIDs in one `history` that another lacks, such as `0-1-101…`, or `0-2-…` for all of one server. */
export const gtidsBeyond = (own: readonly string[], other: readonly string[]): string[] => {
  const had = entriesIn(other);
  const beyond = entriesIn(own).flatMap(({ origin, last }) => {
    const isOfMariadb = /^\d+-\d+$/.test(origin);
    const names = [origin, origin.replace(/-\d+$/, '-*')];
    const shared = Math.max(0, ...had.flatMap((each) => (names.includes(each.origin) ? each.last : [])));
    if (origin.endsWith('*') || last <= shared) return [];
    return `${origin}${isOfMariadb ? '-' : ':'}${shared === 0 ? '' : shared + 1}…`;
  });
  return [...new Set(beyond)];
};
