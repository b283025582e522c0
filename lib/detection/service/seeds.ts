import { z } from 'zod';

import { knowsContacts, listsMembers } from '#lib/consensus/readings/adapter.ts';
import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import { groupMeant } from '#lib/consensus/readings/eligible-statements.ts';
import { MAX_LISTED } from '#lib/consensus/readings/rules.ts';
import type { Found } from '#lib/detection/plan.ts';
import { hostPort } from '#lib/model/targets/host-port-schema.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';
import { etcd } from '#lib/systems/etcd/etcd.ts';
import { systemOf } from '#lib/systems/registry.ts';

import type { NodesConfig } from '../config/config.ts';
import type { ClusterConfig } from '../monitor-config.ts';
import { askSeed } from './ask-seed.ts';
import type { AskOptions, SystemSearch } from './ask-seed.ts';
import { createMemberAddresses } from './member-addresses.ts';
import type { MemberAddresses } from './member-addresses.ts';
import { withKnown, withUnlisted } from './member-lists.ts';
import { createNeighbors } from './neighbors.ts';
import type { Neighbors } from './neighbors.ts';
import type { SeedAnswer } from './query-seed.ts';

export const foundShape = z.object({
  system: z.string().nullable(),
  members: z
    .array(
      z.object({
        id: z.string(),
        otherId: z.string().nullable(),
        name: z.string().nullable(),
        address: hostPort.nullable(),
        isProven: z.literal(true).optional(),
      }),
    )
    .max(MAX_LISTED)
    .readonly()
    .nullable(),
  errors: z.record(z.string(), z.string()),
  disowned: z.array(z.string()).max(MAX_LISTED).readonly().optional(),
});

/** Discovers what the configuration leaves open: the system if it is `auto`, and the members that seeds list. */
export interface Seeds {
  /** Starts discovery for a configuration, and forgets clusters that are no longer in it. */
  sync(config: NodesConfig): void;
  /** Ends the pauses of searches that have found no system. */
  retry(): void;
  /** Whether every cluster that needs discovery was contacted once. */
  isReady(): boolean;
  /**
   * Updates the members of a cluster from its own member list.
   * @param missing the addresses of members that stay although they aren't listed
   * @param dropped the ids of members to forget, unless they are listed
   * @returns whether there is something new to save
   */
  follow(
    cluster: string,
    members: readonly MemberSeen[],
    missing?: readonly string[],
    dropped?: readonly string[],
  ): boolean;
  /** Drops the members at these addresses, until they join again. */
  disown(cluster: string, addresses: readonly string[]): void;
  /** Discovered systems and members survive our own restart. */
  restore(saved: Readonly<Record<string, string>>): void;
  save(clusters?: readonly string[]): Readonly<Record<string, string>>;
  /** What is known of some clusters. */
  found(clusters: readonly string[]): Record<string, Found>;
  /** Takes what an observer has found of a cluster that only it reaches. @returns whether there is something new to save */
  adopt(cluster: string, found: Found): boolean;
  close(): void;
}

const foundIn = (text: string): Found | null => {
  try {
    return foundShape.parse(JSON.parse(text));
  } catch {
    return null; // written by an older version, or too long: the seeds are contacted anyway
  }
};

const RETRY_MS = 2000;
const MAX_RETRY_MS = 300_000;
/** How often members are asked where one is that they weren't connected to. */
const CONTACTS_MS = 10_000;
/** How long an answer of the seeds is trusted, unless the members confirm it at their own addresses. */
const RECHECK_MS = 30_000;
const EXPLORE_MS = 2000;
const SAVED = 'seeds ';

interface Open {
  readonly cluster: ClusterConfig;
  readonly key: string;
  found: Found | null;
  readonly addresses: MemberAddresses;
  /** Only if its members list just their neighbors. */
  neighbors: Neighbors | null;
  isExploring: boolean;
  /** What its seeds last gave as the id of the cluster. */
  groupId: string | null;
  /** While the system is unknown, by address. */
  readonly searches: Map<HostPort, SystemSearch>;
  /** How the last contact failed, and how long the next one waits. */
  lastSearch: { readonly outcome: string; readonly retryMs: Ms } | null;
  wasContacted: boolean;
  /** When the members last agreed on a list. */
  followedAt: Ms;
  isSaved: boolean;
  /** Cancels the next contact. */
  cancel: (() => void) | null;
  closed: boolean;
}

/** The members to monitor, from a cluster's member list. */
const listed = (
  { found, addresses }: Open,
  adapter: Adapter | null,
  members: readonly MemberSeen[],
  dropped: readonly string[] = [],
): NonNullable<Found['members']> => {
  const now = addresses.of(members, found?.members ?? []);
  const gone =
    found?.members?.filter(
      ({ id }) => !dropped.includes(id) && members.every((member) => member.id !== id),
    ) ?? [];
  return adapter?.forgets !== true || gone.length === 0
    ? now
    : [...now, ...gone].sort((a, b) => (a.id < b.id ? -1 : 1));
};

/**
 * Whether a list has only members that we know, but by their other ids. Another endpoint may have returned it, without their
 * names, and before their ports were known.
 */
const isSameByOtherIds = (known: NonNullable<Found['members']>, members: readonly MemberSeen[]): boolean =>
  members.length === known.length &&
  members.every(({ id }) => known.some((member) => member.otherId === id && member.id !== id));

/** Whether other members may soon know where a member is. */
const lacksContact = ({ found }: Open, adapter: Adapter): boolean =>
  knowsContacts(adapter) && (found?.members ?? []).some(({ address }) => address === null);

const isOpen = (cluster: ClusterConfig): boolean => cluster.seeds.length > 0 || cluster.system === 'auto';

type Good = Extract<SeedAnswer, { ok: true }>;
const groupOf = ({ fields }: Good): string | null =>
  typeof fields.groupId === 'string' ? fields.groupId : null;

export interface SeedsOptions extends AskOptions {
  /** What is known of a cluster has changed; null: nothing is known. */
  readonly onFound: (cluster: string, found: Found | null) => void;
  /** A seed belongs to another cluster than the others, or a member advertises an invalid address. */
  readonly onForeignMember: (cluster: string, address: string, error: string) => void;
  /** For simulations: how to wait. It returns a function that cancels the work. */
  readonly after?: (ms: Ms, work: () => void) => () => void;
}

const afterTimeout = (ms: Ms, work: () => void): (() => void) => {
  const timer = setTimeout(work, ms);
  return () => clearTimeout(timer);
};

/** An etcd without a gateway is asked for its members again and again, but not whether it is another system. */
const systemIn = ({ cluster, found }: Open): Adapter | null =>
  systemOf(cluster.system) ?? (found?.system === etcd.id && found.members === null ? etcd : null);

const isDisowned = ({ found }: Open, address: string): boolean => found?.disowned?.includes(address) === true;

/** Where to ask for a cluster. If all of its seeds were given up, its members stand in. */
const addressesOf = (entry: Open): readonly HostPort[] => {
  const { seeds, members } = entry.cluster;
  if (seeds.length === 0) return members.map((member) => member.address);
  const own = seeds.filter((seed) => !isDisowned(entry, seed));
  return own.length > 0 ? own : (entry.found?.members ?? []).flatMap(({ address }) => address ?? []);
};

/** Keeps the addresses that were given up, until a member has them again. */
const withDisowned = ({ disowned: given, ...found }: Found, before: Found | null): Found => {
  const taken = new Set(found.members?.flatMap(({ address, otherId }) => [address, otherId]));
  const disowned = (given ?? before?.disowned ?? []).filter((address) => !taken.has(address));
  return disowned.length === 0 ? found : { ...found, disowned: disowned.slice(-MAX_LISTED) };
};

const without = (found: Found, addresses: readonly string[]): Found => {
  const { leaving = [], staying = [] } = Object.groupBy(found.members ?? [], ({ address }) =>
    addresses.includes(address ?? '') ? 'leaving' : 'staying',
  );
  // Where servers go by their addresses, that is a second one, which may be a seed.
  const others = leaving.flatMap(({ id, address, otherId }) => (id === address ? (otherId ?? []) : []));
  return {
    ...found,
    members: staying,
    disowned: [...new Set([...(found.disowned ?? []), ...addresses, ...others])],
  };
};

const askAll = (options: SeedsOptions, entry: Open): Promise<(readonly [HostPort, SeedAnswer])[]> => {
  const { cluster, searches } = entry;
  return Promise.all(
    addressesOf(entry).map(async (address) => {
      const search = searches.get(address) ?? { protocol: null, isOpen: false };
      searches.set(address, search);
      return [address, await askSeed(options, cluster, address, systemIn(entry) ?? search)] as const;
    }),
  );
};

/**
 * When to contact the addresses again after a failure. Each search for a system sends dozens of requests, so it comes
 * ever later while the same addresses give the same errors.
 */
const retryMsOf = (entry: Open): Ms => {
  const { searches, found } = entry;
  const open = [...searches].flatMap(([address, { isOpen }]) => (isOpen ? address : []));
  // Errors have times and sizes in them.
  const outcome = JSON.stringify([open, found?.system, found?.errors]).replaceAll(
    /[\d.]+ (?:s|bytes)\b/g,
    '',
  );
  const isSame = open.length > 0 && systemIn(entry) === null && outcome === entry.lastSearch?.outcome;
  const retryMs = isSame ? Math.min(MAX_RETRY_MS, 2 * (entry.lastSearch?.retryMs ?? 0)) : RETRY_MS;
  entry.lastSearch = { outcome, retryMs };
  return retryMs;
};

/**
 * Notes where to probe the member that answered at a seed. The seed may be a load balancer, so the member's own address
 * is better if it answers there too.
 * @returns whether the seed has to stand in for that address
 */
const locate = async (
  options: SeedsOptions,
  { cluster, addresses }: Open,
  seed: HostPort,
  answer: Good,
): Promise<boolean> => {
  const { self, adapter } = answer;
  if (self === null || cluster.seeds.length === 0) return false;
  const member = answer.members?.find(({ id }) => id === self);
  const own = member === undefined ? null : addresses.alternative(member, seed);
  const there = own === null ? null : await askSeed(options, cluster, own, adapter);
  const isThere =
    own !== null && there?.ok === true && there.self === self && groupOf(there) === groupOf(answer);
  addresses.answered(self, isThere ? own : seed, member);
  return own !== null && !isThere;
};

/** Whether an edit leaves the way to a cluster as it is, so that its members stay known. */
const isSameCluster = (a: ClusterConfig, b: ClusterConfig | undefined): boolean =>
  a.system === b?.system && a.seeds.some((seed) => b.seeds.includes(seed));

/** To add an address as a seed takes back that it was given up. */
const withNewSeeds = (found: Found, before: ClusterConfig, next: ClusterConfig | undefined): Found => {
  const added = new Set<string>(next?.seeds.filter((seed) => !before.seeds.includes(seed)));
  return withDisowned({ ...found, disowned: found.disowned?.filter((address) => !added.has(address)) }, null);
};

/** @returns whether it wasn't saved before */
const markSaved = (entry: Open): boolean => {
  const isNew = !entry.isSaved;
  entry.isSaved = true;
  return isNew;
};

export const createSeeds = (options: SeedsOptions): Seeds => {
  const { clock, onFound, onForeignMember, after = afterTimeout } = options;
  const open = new Map<string, Open>();
  let saved = new Map<string, Found>();

  const put = (entry: Open, next: Found): void => {
    const found = withDisowned(next, entry.found);
    const isOther = JSON.stringify(found) !== JSON.stringify(entry.found);
    entry.found = found;
    entry.isSaved &&= !isOther;
    if (isOther) onFound(entry.cluster.name, found);
  };

  const retry = (entry: Open, ms: Ms): void => {
    entry.cancel = after(ms, () => begin(entry));
  };
  const isFollowed = ({ followedAt }: Open): boolean => clock.mono() - followedAt < RECHECK_MS;
  /** Goes back to the seeds when the members stop listing each other: they may all have moved. */
  const standBy = (entry: Open): void => {
    entry.cancel = after(CONTACTS_MS, () => (isFollowed(entry) ? standBy(entry) : begin(entry)));
  };

  /** Contacts a cluster's addresses, and retries on failure. An exception becomes the error of each address. */
  const begin = (entry: Open): void =>
    void contact(entry).catch((cause: unknown) => {
      entry.wasContacted = true;
      if (entry.closed) return;
      const { system } = entry.cluster;
      const errors = Object.fromEntries(addressesOf(entry).map((address) => [address, messageOf(cause)]));
      put(entry, { system: systemOf(system)?.id ?? null, members: entry.found?.members ?? null, errors });
      retry(entry, RETRY_MS);
    });

  /** Tries the addresses that members list as their neighbors, unless that is under way. */
  const explore = async (entry: Open, adapter: Adapter, lists: readonly MemberSeen[]): Promise<void> => {
    if (entry.isExploring) return;
    const { cluster } = entry;
    entry.neighbors ??= createNeighbors(
      cluster.seeds,
      (address) => askSeed(options, cluster, address, adapter),
      clock,
    );
    entry.isExploring = true;
    const before = entry.found?.members ?? null;
    const members = await entry.neighbors.explore(lists, before, entry.groupId, entry.found?.disowned);
    entry.isExploring = false;
    // Members may have been dropped or restored meanwhile.
    if (!entry.closed && (entry.found?.members ?? null) === before)
      put(entry, { system: adapter.id, members, errors: {} });
  };

  const contact = async (entry: Open): Promise<void> => {
    const { cluster } = entry;
    entry.cancel = null;
    // What was given up may have been restored meanwhile.
    const replies = (await askAll(options, entry)).filter(([address]) => !isDisowned(entry, address));
    if (entry.closed) return;
    const errors = Object.fromEntries(
      replies.flatMap(([address, answer]) => (answer.ok ? [] : [[address, answer.error] as const])),
    );
    const good = replies.flatMap(([address, answer]) => (answer.ok ? [{ address, answer }] : []));
    const meant = groupMeant(
      good.flatMap(({ answer }) => groupOf(answer) ?? []),
      null,
    );
    const own = good.filter(({ answer }) => groupOf(answer) === meant);
    const adapter = own[0]?.answer.adapter;
    if (adapter?.listsNeighbors === true && cluster.seeds.length > 0) {
      entry.groupId = meant;
      entry.lastSearch = null;
      const lists = own.flatMap(({ answer }) => answer.members ?? []);
      // The first verdict doesn't wait for addresses that were only guessed.
      const exploring = explore(entry, adapter, lists);
      await Promise.race([exploring, new Promise<void>((resolve) => after(EXPLORE_MS, resolve))]);
      entry.wasContacted = true;
      if (!entry.closed) entry.cancel = after(RECHECK_MS, () => standBy(entry));
      return;
    }
    const standIns = await Promise.all(
      own.map(({ address, answer }) => locate(options, entry, address, answer)),
    );
    if (entry.closed) return;
    entry.wasContacted = true;
    const best = (own.find(({ answer }) => answer.members !== null) ?? own[0])?.answer;
    const isComplete =
      best !== undefined &&
      (cluster.seeds.length === 0 || best.members !== null || !listsMembers(best.adapter));
    if (isComplete) {
      entry.lastSearch = null;
      for (const { address, answer } of good)
        if (groupOf(answer) !== meant && entry.followedAt === -Infinity)
          onForeignMember(
            cluster.name,
            address,
            `it is of group ${groupOf(answer)}, the others are of ${meant}`,
          );
      if (!isFollowed(entry) || lacksContact(entry, best.adapter))
        put(entry, {
          system: best.adapter.id,
          members:
            best.members === null || cluster.seeds.length === 0
              ? null
              : withKnown(listed(entry, best.adapter, best.members), entry.found?.members ?? []),
          errors: {},
        });
      if (lacksContact(entry, best.adapter)) retry(entry, CONTACTS_MS);
      else if (standIns.includes(true)) retry(entry, RECHECK_MS);
      else if (entry.found?.members != null) entry.cancel = after(RECHECK_MS, () => standBy(entry));
    } else {
      if (entry.found?.members == null) {
        // An address that is too busy to answer still runs the same system.
        const system = best?.adapter.id ?? systemIn(entry)?.id ?? entry.found?.system ?? null;
        put(entry, { system, members: null, errors });
      }
      retry(entry, retryMsOf(entry));
    }
  };

  const forget = (name: string, entry: Open): void => {
    entry.closed = true;
    entry.cancel?.();
    open.delete(name);
  };

  return {
    sync: (config) => {
      const wanted = new Map(config.clusters.filter(isOpen).map((cluster) => [cluster.name, cluster]));
      for (const [name, entry] of open)
        if (JSON.stringify(wanted.get(name)) !== entry.key) {
          forget(name, entry);
          if (entry.found !== null && isSameCluster(entry.cluster, wanted.get(name)))
            saved.set(name, withNewSeeds(entry.found, entry.cluster, wanted.get(name)));
          else saved.delete(name);
          onFound(name, null);
        }
      for (const [name, cluster] of wanted) {
        if (open.has(name)) continue;
        const entry: Open = {
          cluster,
          key: JSON.stringify(cluster),
          found: saved.get(name) ?? null,
          addresses: createMemberAddresses(cluster.scheme, (member, error) =>
            onForeignMember(name, member, error),
          ),
          neighbors: null,
          isExploring: false,
          groupId: null,
          searches: new Map(),
          lastSearch: null,
          wasContacted: cluster.via !== undefined,
          followedAt: -Infinity,
          isSaved: false,
          cancel: null,
          closed: false,
        };
        open.set(name, entry);
        if (entry.found !== null) onFound(name, entry.found);
        if (cluster.via === undefined) begin(entry);
      }
    },
    retry: () => {
      for (const entry of open.values()) {
        if (entry.cancel === null || (entry.lastSearch?.retryMs ?? 0) <= RETRY_MS) continue;
        entry.cancel();
        entry.lastSearch = null;
        entry.searches.clear();
        begin(entry);
      }
    },
    isReady: () => [...open.values()].every((entry) => entry.wasContacted),
    follow: (name, members, missing = [], dropped = []) => {
      const entry = open.get(name);
      if (entry?.found?.members == null || entry.cluster.via !== undefined) return false;
      entry.followedAt = clock.mono();
      const known = entry.found.members;
      const adapter = systemOf(entry.found.system ?? '');
      if (adapter?.listsNeighbors === true) {
        if (dropped.length === 0) void explore(entry, adapter, members);
        else put(entry, { ...entry.found, members: known.filter(({ id }) => !dropped.includes(id)) });
        return markSaved(entry);
      }
      const isMissing = ({ address }: (typeof known)[number]): boolean => missing.includes(address ?? '');
      if (
        isSameByOtherIds(
          known.filter((member) => !isMissing(member)),
          members,
        )
      )
        return false;
      put(entry, {
        ...entry.found,
        members: withUnlisted(listed(entry, adapter, members, dropped), known, isMissing),
      });
      return markSaved(entry);
    },
    disown: (name, addresses) => {
      const entry = open.get(name);
      if (entry?.found?.members != null) put(entry, without(entry.found, addresses));
    },
    restore: (texts) => {
      saved = new Map(
        Object.entries(texts).flatMap(([key, text]) => {
          const found = key.startsWith(SAVED) ? foundIn(text) : null;
          return found === null ? [] : [[key.slice(SAVED.length), found] as const];
        }),
      );
      for (const [name, entry] of open) {
        const known = saved.get(name);
        entry.isSaved = false;
        if (known === undefined) continue;
        const { found } = entry;
        // What a seed has said since our start may be about another cluster.
        const isMisled = entry.cluster.seeds.some((seed) => known.disowned?.includes(seed) === true);
        if (isMisled) entry.groupId = null;
        put(
          entry,
          found?.members == null || isMisled
            ? known
            : without(
                { ...found, members: withKnown(found.members, known.members ?? []) },
                known.disowned ?? [],
              ),
        );
      }
    },
    found: (names) =>
      Object.fromEntries(
        [...open].flatMap(([name, { found }]) =>
          found !== null && names.includes(name) ? [[name, found]] : [],
        ),
      ),
    adopt: (name, found) => {
      const entry = open.get(name);
      if (entry === undefined || (found.members === null && entry.found?.members != null)) return false;
      put(entry, found);
      return markSaved(entry) && found.members !== null;
    },
    save: (names) =>
      Object.fromEntries(
        [...open].flatMap(([name, { found }]) =>
          found?.members == null || names?.includes(name) === false
            ? []
            : [[`${SAVED}${name}`, JSON.stringify(found)]],
        ),
      ),
    close: () => {
      for (const [name, entry] of open) forget(name, entry);
    },
  };
};
