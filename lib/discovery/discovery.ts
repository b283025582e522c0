import type { Resolver } from 'node:dns/promises';

import { z } from 'zod';

import type { Access } from '#lib/model/targets/access.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

/** Targets with the same labels, before relabeling. */
export interface DiscoveredGroup {
  readonly targets: readonly string[];
  readonly labels: Labels;
}

/** One entry of a `*_sd_configs` list. Plain data. */
export interface DiscoveryConfig {
  /** The name of the list. */
  readonly key: string;
  /** The entry as written. */
  readonly settings: unknown;
  /** Relative file names start here. */
  readonly folder: string;
  readonly access: Access;
  /** Whether targets must be addresses already, because no relabeling follows. */
  readonly areAddresses: boolean;
}

export interface DiscoveryContext {
  /** Relative file names start here. */
  readonly folder: string;
  readonly access: Access;
  readonly areAddresses: boolean;
  readonly connector: Connector;
  readonly resolver: Pick<Resolver, 'resolve4' | 'resolve6' | 'resolveSrv' | 'resolveMx' | 'resolveNs'>;
  /** The groups from before the start. They stand in for the parts that can't be read. */
  readonly cached: readonly DiscoveredGroup[];
  /** Replaces all groups of this entry. @param errors parts that couldn't be read */
  readonly found: (groups: readonly DiscoveredGroup[], errors?: readonly string[]) => void;
  /** Nothing could be read: the previous groups stay. */
  readonly failed: (error: string) => void;
  readonly signal: AbortSignal;
}

/** A way to find targets. */
export interface DiscoveryKind<Key extends string = string> {
  readonly key: Key;
  /** The keys of an entry, without those for credentials and TLS. */
  readonly shape: z.ZodRawShape;
  /** Whether entries may also have credentials and TLS settings. */
  readonly hasAccess: boolean;
  /** Whether it only reads files. Their targets are known before monitoring begins. */
  readonly isLocal?: true;
  /** Reads targets, and follows their changes until the signal aborts. */
  readonly follow: (settings: unknown, context: DiscoveryContext) => void;
}

/** Gives `follow` the parsed settings. */
export const discoveryKind = <Key extends `${string}_sd_configs`, Shape extends z.ZodRawShape>(
  kind: Omit<DiscoveryKind<Key>, 'shape' | 'follow'> & {
    readonly shape: Shape;
    readonly follow: (settings: z.infer<z.ZodObject<Shape>>, context: DiscoveryContext) => void;
  },
): DiscoveryKind<Key> => {
  const schema = z.object(kind.shape);
  return { ...kind, follow: (settings, context) => kind.follow(schema.parse(settings), context) };
};
