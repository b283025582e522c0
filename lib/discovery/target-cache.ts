import { hash } from 'node:crypto';
import path from 'node:path';

import { z } from 'zod';

import { readJsonFile, writeJsonFile } from '#lib/runtime/json-file.ts';
import { writeFailed } from '#lib/runtime/troubles.ts';

import type { DiscoveredGroup, DiscoveryConfig } from './discovery.ts';

/** The last targets of each discovery, for a start while their source is away. */
export interface TargetCache {
  groupsOf(entry: DiscoveryConfig): readonly DiscoveredGroup[];
  /** Replaces the whole cache. A failure is reported, not thrown. */
  save(
    all: readonly { readonly config: DiscoveryConfig; readonly groups: readonly DiscoveredGroup[] }[],
  ): void;
}

const groupSchema = z.object({ targets: z.array(z.string()), labels: z.record(z.string(), z.string()) });
const cacheSchema = z.array(z.object({ id: z.string(), groups: z.array(groupSchema) }));

/** Settings may contain secrets. Tokens from files are left out, because they are rotated. */
const idOf = ({ key, settings, areAddresses }: DiscoveryConfig): string =>
  hash('sha256', JSON.stringify([key, settings, areAddresses]));

export const openTargetCache = (folder: string): TargetCache => {
  const file = path.join(folder, 'discovered.json');
  let cached: readonly { id: string; groups: readonly DiscoveredGroup[] }[] =
    readJsonFile(file, cacheSchema) ?? [];
  return {
    groupsOf: (entry) => {
      const wanted = idOf(entry);
      return cached.find(({ id }) => id === wanted)?.groups ?? [];
    },
    save: (all) => {
      if (all.length + cached.length === 0) return;
      cached = all.map(({ config, groups }) => ({ id: idOf(config), groups }));
      try {
        writeJsonFile(file, cached);
      } catch (cause) {
        writeFailed(file, cause);
      }
    },
  };
};
