import { z } from 'zod';

import type { Reading } from '#lib/config/reading.ts';
import { remoteKeys, serverOf } from '#lib/config/remote-keys.ts';
import type { RemoteServer } from '#lib/config/remote-keys.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';

/** The token determines the site's name, and takes the header that OAuth would need. */
export const hubKeys = z
  .strictObject({ ...remoteKeys, remote_timeout: positive.default(5000) })
  .omit({ name: true, oauth2: true });

/** Where a site reports. */
export type HubConfig = Omit<RemoteServer, 'name'>;

export const hubConfig = (
  keys: z.infer<typeof hubKeys> | null | undefined,
  reading: Reading,
): HubConfig | null => {
  if (keys == null) return null;
  if ((keys.authorization ?? keys.basic_auth ?? keys.bearer_token ?? keys.bearer_token_file) === undefined)
    reading.access.report(
      ['hub'],
      'the site’s token is missing; create it on the hub under Settings ▸ Instances, and name its file in authorization.credentials_file',
    );
  return serverOf(keys, ['hub'], reading);
};
