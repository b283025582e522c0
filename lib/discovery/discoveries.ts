import { Resolver } from 'node:dns/promises';

import { messageOf } from '#lib/model/message-of.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import type { DiscoveredGroup, DiscoveryConfig, DiscoveryContext } from './discovery.ts';
import { DISCOVERY_KINDS } from './registry.ts';
import type { TargetCache } from './target-cache.ts';

interface Followed {
  readonly config: DiscoveryConfig;
  readonly stop: AbortController;
  readonly first: Promise<void>;
  groups: readonly DiscoveredGroup[];
  errors: readonly string[];
}

export interface DiscoveriesOptions {
  readonly connector: Connector;
  readonly resolver?: DiscoveryContext['resolver'];
  readonly cache?: TargetCache | undefined;
  /** Called when groups or errors have changed, but not for what `configure` waits for. */
  readonly onChange: () => void;
  readonly signal: AbortSignal;
}

/** The targets of a large Kubernetes cluster change many times a second. */
const SAVE_MS = 5000;

const keyOf = (entry: DiscoveryConfig): string => JSON.stringify(entry);

/** Follows all discovery mechanisms of a configuration. */
export const createDiscoveries = (options: DiscoveriesOptions) => {
  const { connector, resolver = new Resolver(), cache, onChange, signal } = options;
  let followed = new Map<string, Followed>();
  let saving: NodeJS.Timeout | null = null;
  const save = (): void => {
    if (saving === null) return;
    clearTimeout(saving);
    saving = null;
    cache?.save([...followed.values()]);
  };
  signal.addEventListener('abort', save, { once: true });

  const follow = (config: DiscoveryConfig): Followed => {
    const { key, settings, folder, access, areAddresses } = config;
    const stop = new AbortController();
    const { promise: first, resolve: begun } = Promise.withResolvers<void>();
    const entry: Followed = { config, stop, first, groups: cache?.groupsOf(config) ?? [], errors: [] };
    let hasBegun = false;
    const set = (groups: readonly DiscoveredGroup[], errors: readonly string[]): void => {
      const isSame = JSON.stringify([entry.groups, entry.errors]) === JSON.stringify([groups, errors]);
      Object.assign(entry, { groups, errors });
      if (!isSame && !signal.aborted) saving ??= setTimeout(save, SAVE_MS).unref();
      if (hasBegun && !isSame) onChange();
      hasBegun = true;
      begun();
    };
    const failed = (error: string): void => set(entry.groups, [error]);
    const kind = DISCOVERY_KINDS.find((each) => each.key === key);
    if (kind?.isLocal !== true) {
      hasBegun = true;
      begun();
    }
    try {
      kind?.follow(settings, {
        folder,
        access,
        areAddresses,
        connector,
        resolver,
        cached: entry.groups,
        found: (groups, errors = []) => set(groups, errors),
        failed,
        signal: AbortSignal.any([stop.signal, signal]),
      });
    } catch (cause) {
      failed(messageOf(cause));
    }
    return entry;
  };

  return {
    /** Starts what is new, and stops what is no longer configured. Resolves when target files were read once. */
    configure: async (entries: readonly DiscoveryConfig[]): Promise<void> => {
      const before = followed;
      followed = new Map(entries.map((entry) => [keyOf(entry), before.get(keyOf(entry)) ?? follow(entry)]));
      for (const [key, { stop }] of before) if (!followed.has(key)) stop.abort();
      await Promise.all(followed.values().map(({ first }) => first));
    },
    /** The groups of an entry; the cached ones until it was read for the first time. */
    groupsOf: (entry: DiscoveryConfig): readonly DiscoveredGroup[] =>
      followed.get(keyOf(entry))?.groups ?? [],
    /** What can't be read at the moment. */
    errorsOf: (entry: DiscoveryConfig): readonly string[] => followed.get(keyOf(entry))?.errors ?? [],
  };
};
