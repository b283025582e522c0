import { z } from 'zod';

import type { AccessReader, Path } from '#lib/config/access.ts';
import { httpKeys, httpOptionsOf } from '#lib/config/http-keys.ts';
import type { HttpKeys } from '#lib/config/http-keys.ts';
import type { Reading } from '#lib/config/reading.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';

import type { DiscoveryConfig } from '../discovery.ts';
import { DISCOVERY_KINDS } from '../registry.ts';
import type { DiscoveryKey } from '../registry.ts';
import { discoveryFault } from './faults.ts';

const entry = (kind: (typeof DISCOVERY_KINDS)[number]) =>
  z.strictObject({ ...kind.shape, ...(kind.hasAccess ? httpKeys : {}) });
/** Only the settings of the HTTP client are used here. Discovery parses the entries again itself. */
type List = z.ZodOptional<z.ZodArray<z.ZodObject<typeof httpKeys>>>;

/** The list of each discovery mechanism, such as `http_sd_configs`. */
export const discoveryKeys = Object.fromEntries(
  DISCOVERY_KINDS.map((kind) => [kind.key, z.array(entry(kind)).optional()]),
) as Record<DiscoveryKey, List>; // `fromEntries` forgets the names

export const httpAccess = (from: HttpKeys, at: Path, access: AccessReader): Access => ({
  ...access.read(from, at),
  http: httpOptionsOf(from, at, access),
});

/** The entries of all `*_sd_configs` of a block. */
export const discoveriesOf = (
  block: z.infer<z.ZodObject<typeof discoveryKeys>>,
  at: Path,
  areAddresses: boolean,
  { access, writtenAt, warnings, places }: Reading,
): DiscoveryConfig[] =>
  DISCOVERY_KINDS.flatMap(({ key, hasAccess }) =>
    (block[key] ?? []).map((entry, i) => {
      const path = [...at, key, i];
      const fault = discoveryFault(key, writtenAt(path));
      if (fault !== null) warnings.push({ ...places(path, fault), failsCheck: true });
      return {
        key,
        settings: writtenAt(path),
        folder: access.folder,
        access: hasAccess ? httpAccess(entry, path, access) : OPEN_ACCESS,
        areAddresses,
      };
    }),
  );
