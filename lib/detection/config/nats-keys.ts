import { z } from 'zod';

import { accessKeys } from '#lib/config/access.ts';
import type { AccessReader, Path } from '#lib/config/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { takesSetting } from '#lib/systems/registry.ts';

import type { DatabaseLogin } from '../monitor-config.ts';
import { checkSetting } from './own-settings.ts';

const settings = z.strictObject({
  basic_auth: accessKeys.basic_auth,
  authorization: accessKeys.authorization,
  tls_config: accessKeys.tls_config,
});

export const natsKeys = settings
  .optional()
  .describe('For `nats`: the [login for its client port](../systems/nats.md#credentials).');

/** Reports to `reader` what couldn't act. @param monitoring the access to the monitoring port */
export const natsLoginOf = (
  keys: z.infer<typeof settings> | undefined,
  system: string,
  { tls }: Access,
  at: Path,
  reader: AccessReader,
): DatabaseLogin | undefined => {
  if (keys !== undefined) {
    checkSetting('nats', system, at, reader);
    return { access: reader.read(keys, at) };
  }
  if (!takesSetting(system, 'nats') || tls === null) return undefined;
  // Both ports have the same certificate. Any credentials are those of a proxy.
  return { access: { authorization: null, tls: { ...tls, cert: null, key: null } } };
};
