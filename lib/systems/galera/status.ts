import type { Ms } from '#lib/model/time.ts';

import { STATE_NAMES } from './states.ts';

/** What a node of a Galera cluster reports, for the rules in `galera.ts`. */
export interface GaleraStatus {
  /** Where clients reach it, as the cluster lists it; null: not known. */
  readonly address: string | null;
  readonly name: string | null;
  readonly clusterId: string | null;
  readonly isPrimary: boolean;
  /** In the server's own words, such as `Synced` or `Donor/Desynced`. */
  readonly state: string;
  /** The variables that `states.ts` lists. */
  readonly states: Readonly<Record<string, string>>;
  /** The number of the primary component's view. */
  readonly view: string | null;
  readonly size: number | null;
  readonly weight: number;
  /** All members of its component; null: the server doesn't know their addresses. */
  readonly members: readonly string[] | null;
  readonly position: string | null;
  readonly alarms: readonly string[];
}

/** Pairs of names and values, as MariaDB and MySQL return them. */
export type Variables = ReadonlyMap<string, string>;

/** What to ask a server. Neither needs any privileges. */
export const STATUS_QUERY = "SHOW GLOBAL STATUS LIKE 'wsrep\\_%'";
const SETTINGS = ['wsrep_node_name', 'wsrep_provider_options', ...STATE_NAMES];
export const SETTINGS_QUERY = `SHOW GLOBAL VARIABLES WHERE Variable_name IN ('${SETTINGS.join("', '")}')`;

/** Shorter pauses are usual when a node is a little slower than the others. */
const PAUSED_SHARE = 0.5;
const WINDOW_MS: Ms = 5000;
const MAX_SAMPLES = 60;

/** Whether replication was paused for most of the last few seconds. */
const createFlowControl = () => {
  let samples: { readonly at: Ms; readonly pausedMs: Ms }[] = [];
  return (at: Ms, pausedMs: Ms): boolean => {
    samples = [...samples.slice(-MAX_SAMPLES), { at, pausedMs }];
    const before = samples.findLast((each) => at - each.at >= WINDOW_MS);
    return before !== undefined && (pausedMs - before.pausedMs) / (at - before.at) >= PAUSED_SHARE;
  };
};

const NO_ID = /^[0-]*$/;
const UNKNOWN_ADDRESS = 'AUTO';
/** A server whose settings name no port listens here, but lists its port as 0. */
const DEFAULT_PORT = 3306;

/** Converts the results of both queries to one server over time. @throws if it isn't a node of a Galera cluster */
export const createStatusReader = () => {
  const isPaused = createFlowControl();
  return (variables: Variables, now: Ms): GaleraStatus => {
    const valueOf = (name: string): string => variables.get(`wsrep_${name}`) ?? '';
    if (valueOf('provider_name') === '') throw new Error('this server doesn’t belong to a Galera cluster');
    // Arbitrators are listed without an address.
    const listed = valueOf('incoming_addresses')
      .split(',')
      .map((address) => address.replace(/:0$/, `:${DEFAULT_PORT}`));
    const own = listed[Number(valueOf('local_index'))] ?? '';
    const members = listed.filter((address) => address !== '');
    const isPrimary = valueOf('cluster_status') === 'Primary';
    const id = valueOf('cluster_state_uuid');
    const size = Number(valueOf('cluster_size'));
    // After a state transfer, MariaDB may keep the list of an earlier view, in which its index means another server.
    const isOutdated = isPrimary && listed.length !== size;
    const isKnown = members.length > 0 && !members.includes(UNKNOWN_ADDRESS) && !isOutdated;
    const weight = /pc\.weight = (\d+)/.exec(valueOf('provider_options'))?.[1];
    const pausedMs = Number(valueOf('flow_control_paused_ns')) / 1e6;
    return {
      address: isKnown && own !== '' ? own : null,
      name: variables.get('wsrep_node_name') ?? null,
      clusterId: NO_ID.test(id) ? null : id,
      isPrimary,
      state: isPrimary ? valueOf('local_state_comment') : valueOf('cluster_status'),
      states: Object.fromEntries([...variables].filter(([name]) => STATE_NAMES.includes(name))),
      view: isPrimary ? valueOf('cluster_conf_id') : null,
      size: size > 0 ? size : null,
      weight: weight === undefined ? 1 : Number(weight),
      members: isKnown ? members : null,
      position: valueOf('last_committed'),
      alarms: [
        ...(isPrimary && valueOf('ready') === 'OFF' ? ['not ready'] : []),
        ...(isPaused(now, pausedMs) ? ['flow control'] : []),
      ],
    };
  };
};
