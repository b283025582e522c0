import { z } from 'zod';

import { reachable } from '#lib/accounts/settings.ts';

const INVALID = 'isn’t the address of a replica; write for example http://10.0.0.2:9320';

export const replicaUrl = z
  .url({ protocol: /^https?$/, error: INVALID })
  .describe(
    'Where the other replicas reach this one. `QUORATE_REPLICA_URL` replaces it. Default: the listening address',
  );

/**
 * The origin that this replica tells the others. A sub-path isn't needed between them.
 * @throws Error if the environment has an invalid one
 */
export const ownReplicaUrl = (configured: string | undefined, listen: string): string => {
  // Kubernetes puts a pod's address into the variable, and can't add the brackets that IPv6 needs.
  const given = process.env.QUORATE_REPLICA_URL?.replace(
    /(?<=\/\/)[\da-f]*:[\da-f:]*:[\da-f]*(?=:\d+$)/,
    '[$&]',
  );
  const url = given || (configured ?? reachable(listen));
  if (!replicaUrl.safeParse(url).success) throw new Error(`QUORATE_REPLICA_URL ${INVALID}`);
  return new URL(url).origin;
};
